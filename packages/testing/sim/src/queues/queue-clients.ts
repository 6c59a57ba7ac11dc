import { HoldfastError, type Millis } from "@holdfast/base";
import type { DeadJob, Holdfast } from "@holdfast/client/core";
import { connectClient, type Workload } from "../clients/workload.ts";
import type { Dice } from "../dice.ts";
import { JobChecker, type SeenJob } from "../invariants/job-checker.ts";
import { ProcessTime } from "../machine/process-time.ts";
import { ensure, Violation } from "../violation.ts";
import { briskJob, drawJob, JOB_KEYS, type JobPlan, QUEUES, type QueueName } from "./job-plan.ts";
import { SupervisedWorker } from "./supervised-worker.ts";

const CALL_MS: Millis = 3_000;
const LAST_CALL_MS: Millis = 60_000;
const RETRY_MS: Millis = 500;
/** The mean time between two adds to a queue. It grows over time, so long runs stay cheap. */
const ADD_MS: Millis = 700;
const SLOWER_AFTER_ROUNDS = 30;
const RUSH_JOBS = 80;
/** Each poison job stops the workers of its queue for several TTLs. */
const POISON_JOBS_MAX = 3;

/** SDK producers and workers of two queues. They run only if the plan has `queueWorkers`. */
export class QueueClients {
  readonly checker: JobChecker;
  readonly #workload: Workload;
  readonly #dice: Dice;
  readonly #workers: SupervisedWorker[] = [];
  #producers: Promise<unknown> | undefined;
  #isStopped = false;

  constructor(workload: Workload, dice: Dice, clockDrift: number) {
    this.#workload = workload;
    this.#dice = dice;
    this.checker = new JobChecker(clockDrift);
  }

  get isStarted(): boolean {
    return this.#producers !== undefined;
  }

  start(): void {
    const { plan, failed } = this.#workload;
    if (!plan.queueWorkers) return;
    for (const queue of QUEUES)
      for (let count = 0; count < plan.queueWorkers; count++)
        this.#workers.push(new SupervisedWorker(this.#workload, this.#dice, this.checker, queue));
    this.#producers = Promise.all(QUEUES.map((queue) => this.#produce(queue))).catch(failed);
  }

  /** Adds no new jobs, and leaves the workers in peace. */
  stop(): void {
    this.#isStopped = true;
    for (const worker of this.#workers) worker.stopFaults();
  }

  /** Waits until only dead jobs are left, and closes the workers. */
  async drain(withinMs: Millis): Promise<void> {
    const { timeline } = this.#workload;
    this.stop();
    await this.#producers;
    const client = this.#connect(LAST_CALL_MS);
    for (const queue of QUEUES) {
      for (let [least, since] = [Number.POSITIVE_INFINITY, 0]; ; await timeline.pause(RETRY_MS)) {
        const status = await this.#insist(() => client.queue(queue).status());
        const open = status.ready + status.delayed + status.running;
        if (open === 0) break;
        if (open < least) [least, since] = [open, timeline.now];
        const explain = () => `jobs do not end: ${JSON.stringify(status)}`;
        ensure(timeline.now < since + withinMs, "I79", explain);
      }
    }
    await Promise.all([client.close(), ...this.#workers.map((worker) => worker.close())]);
  }

  /** Checks what has committed. Call this after {@link drain}. */
  async check(): Promise<void> {
    const client = this.#connect(LAST_CALL_MS);
    const { entries } = await this.#insist(() => client.range({ prefix: JOB_KEYS.all }));
    const dead: DeadJob[] = [];
    for (const queue of QUEUES)
      dead.push(...(await this.#insist(() => Array.fromAsync(client.queue(queue).dead()))));
    this.checker.check(entries, dead);
    if (dead.some(({ payload }) => (payload as JobPlan).behavior === "poison"))
      this.#workload.marks.hit("poison job dead");
    await client.close();
  }

  #connect(timeoutMs: Millis): Holdfast {
    const time = new ProcessTime(this.#workload.timeline);
    return connectClient(this.#workload, this.#dice, time, timeoutMs);
  }

  async #produce(queue: QueueName): Promise<void> {
    const [dice, { jobs }] = [this.#dice, this.checker];
    const client = this.#connect(CALL_MS);
    if (dice.chance(0.3)) {
      const limit = dice.between(1, 3);
      await this.#insist(() => client.queue(queue).setConcurrency(limit));
      this.checker.limits.set(queue, limit);
    }
    const rushRound = dice.below(SLOWER_AFTER_ROUNDS / 2);
    for (let round = 0; !this.#isStopped; round++) {
      const earlier = dice.pick(jobs.filter(({ plan }) => plan.queue === queue && plan.id));
      if (earlier !== undefined && dice.chance(0.1)) await this.#addAgain(client, earlier);
      // The ordinary jobs after a rush are prefetched too, and stall each other.
      const [brisk, ordinary] = round === rushRound ? [RUSH_JOBS, 8] : [0, dice.pick([1, 1, 1, 4])];
      const add = (_: unknown, at: number): Promise<void> =>
        this.#addNew(
          client,
          at < brisk ? briskJob(jobs.length, queue) : drawJob(dice, jobs.length, queue),
        );
      await Promise.all(Array.from({ length: brisk + ordinary }, add));
      const slowdown = Math.max(1, round / SLOWER_AFTER_ROUNDS);
      await this.#workload.timeline.pause(dice.exponential(ADD_MS * slowdown));
    }
    await client.close();
  }

  /** Only a job with an id may be added again after an unknown outcome. */
  async #addNew(client: Holdfast, drawn: JobPlan): Promise<void> {
    const { timeline } = this.#workload;
    const { jobs } = this.checker;
    const poisonJobs = jobs.filter((job) => job.plan.behavior === "poison").length;
    const isExcess = drawn.behavior === "poison" && poisonJobs >= POISON_JOBS_MAX;
    const plan: JobPlan = isExcess ? { ...drawn, behavior: "sound" } : drawn;
    const job = this.checker.adding(plan, timeline.now);
    const add = async (): Promise<void> => {
      await this.#add(client, plan);
      job.acknowledgedAt = timeline.now;
    };
    await (plan.id === undefined ? add().catch((error) => this.#note(error)) : this.#insist(add));
  }

  async #addAgain(client: Holdfast, job: SeenJob): Promise<void> {
    if (await this.#insist(() => this.#add(client, job.plan))) job.wasAddedTwice = true;
    else this.#workload.marks.hit("duplicate job suppressed");
  }

  /** Returns whether the job is new. */
  async #add(client: Holdfast, plan: JobPlan): Promise<boolean> {
    const { queue, number, id, group, delayMs } = plan;
    const settings = { id, group, delayMs };
    this.#workload.note("a job is added", number, `${queue} ${JSON.stringify(settings)}`);
    if (queue === "mail") return (await client.queue(queue).add(plan, settings)).isNew;
    const added = await client.transaction((tx) => {
      tx.put(`${JOB_KEYS.added}${number}`, "");
      return tx.queue(client.queue(queue)).add(plan, settings);
    });
    return added.isNew;
  }

  /** Repeats a call until it succeeds. The phase that waits for it has the time limit. */
  async #insist<Result>(call: () => Promise<Result>): Promise<Result> {
    for (; ; await this.#workload.timeline.pause(RETRY_MS)) {
      try {
        return await call();
      } catch (error) {
        this.#note(error);
      }
    }
  }

  #note(error: unknown): void {
    if (!(error instanceof HoldfastError) || error instanceof Violation) throw error;
    this.#workload.note("a call for a queue failed", 0, error.message);
  }
}
