import type { Millis } from "@holdfast/base";
import type { Job, Namespace, Worker } from "@holdfast/client/core";
import type { Workload } from "../clients/workload.ts";
import type { Dice } from "../dice.ts";
import type { JobChecker, SeenRun } from "../invariants/job-checker.ts";
import { Violation } from "../violation.ts";
import { ATTEMPTS_MAX, JOB_KEYS, type JobPlan, type QueueName } from "./job-plan.ts";
import { WorkerProcess } from "./worker-process.ts";

const TTL_SECONDS = 3;
/** Only `mail` has this timeout. So a job of `orders` that its worker forgets stays running. */
const TIMEOUT_MS: Millis = 4_000;
const FAULT_MS: Millis = 12_000;
const RESTART_MS: Millis = 500;

const SCHEMA = {
  "~standard": {
    version: 1,
    vendor: "sim",
    validate: (value: unknown) =>
      (value as JobPlan).behavior === "invalid"
        ? { issues: [{ message: "the job is invalid" }] }
        : { value: value as JobPlan },
  },
} as const;

/**
 * One worker in a process of its own, which a supervisor restarts. It is paused, killed and closed
 * at random. Its handlers ignore their signal, so only the fence stops them.
 */
export class SupervisedWorker {
  readonly #workload: Workload;
  readonly #dice: Dice;
  readonly #checker: JobChecker;
  readonly #queue: QueueName;
  #life: { process: WorkerProcess; worker: Worker; runs: Set<SeenRun> } | undefined;
  #hasFaults = true;
  #isClosed = false;

  constructor(workload: Workload, dice: Dice, checker: JobChecker, queue: QueueName) {
    this.#workload = workload;
    this.#dice = dice;
    this.#checker = checker;
    this.#queue = queue;
    this.#start();
    this.#disturb().catch(workload.failed);
  }

  /** Poison jobs still kill the process. */
  stopFaults(): void {
    this.#hasFaults = false;
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#life?.process.client.close();
  }

  #start(): void {
    if (this.#isClosed) return;
    const process = new WorkerProcess(this.#workload, this.#dice);
    const runs = new Set<SeenRun>();
    const handle = async (job: Job<JobPlan, Namespace>): Promise<void> => {
      if (process.time.hasEnded) return;
      const run = this.#checker.started(job, this.#workload.timeline.now);
      runs.add(run);
      await this.#handle(job, process).finally(() => runs.delete(run));
      run.hasReturned = true;
    };
    const worker = process.client.queue(this.#queue, SCHEMA).work(handle, {
      concurrency: this.#dice.pick([1, 4, 4, 16]),
      attemptsMax: ATTEMPTS_MAX,
      backoffMs: 200,
      ttlSeconds: TTL_SECONDS,
      timeoutMs: this.#queue === "mail" ? TIMEOUT_MS : undefined,
      onError: (error, job) => {
        if (error instanceof Violation) this.#workload.failed(error);
        this.#workload.note("a worker reports", 0, `${job?.id} ${job?.attempt}: ${error}`);
      },
    });
    this.#life = { process, worker, runs };
  }

  async #handle(job: Job<JobPlan, Namespace>, process: WorkerProcess): Promise<void> {
    const { number, behavior } = job.payload;
    const { attempt, token } = job;
    this.#workload.note("a job starts", number, `${behavior}, attempt ${attempt}, token ${token}`);
    if (behavior === "poison") {
      await process.sleep(this.#dice.exponential(50));
      if (!job.signal.aborted) this.#poison(process);
      throw new Error("the poison has come too late");
    }
    if (behavior !== "brisk") await this.#toil(job, process);
    if (this.#queue === "orders")
      await job.finish((tx) => void tx.add(`${JOB_KEYS.finished}${number}`, 1));
  }

  /** Writes before and after its work, so that the store shows when the claim was valid. */
  async #toil(job: Job<JobPlan, Namespace>, process: WorkerProcess): Promise<void> {
    const { number, behavior } = job.payload;
    const write = (nth: number): Promise<unknown> => {
      this.#mayStall(process, 0.01);
      return job.store.put(`${JOB_KEYS.written}${number}/${job.token}/${nth}`, `${job.attempt}`);
    };
    await write(0);
    const hangs = behavior === "hanging" && job.attempt === 1;
    await process.sleep(hangs ? 3 * TIMEOUT_MS : this.#dice.exponential(150));
    if (hangs && job.signal.aborted) this.#workload.marks.hit("job timed out");
    if (behavior === "failing" || (behavior === "flaky" && job.attempt === 1))
      throw new Error(`job ${number} fails`);
    await write(1);
    this.#mayStall(process, 0.04);
  }

  #mayStall(process: WorkerProcess, probability: number): void {
    if (!this.#hasFaults || !this.#dice.chance(probability)) return;
    this.#workload.marks.hit("worker's write delayed");
    process.stall(this.#dice.between(1, 3) * TTL_SECONDS * 1000);
  }

  #poison(process: WorkerProcess): void {
    if (this.#life?.process !== process) return;
    const { runs } = this.#life;
    for (const run of runs) run.wasPoisoned = true;
    if (runs.size > 1) this.#workload.marks.hit("job killed beside a poison job");
    this.#kill();
  }

  #kill(): void {
    this.#workload.note("a worker's process ends", 0, this.#queue);
    this.#life?.process.kill();
    this.#life = undefined;
    this.#workload.timeline.after(this.#dice.exponential(RESTART_MS), () => this.#start());
  }

  async #disturb(): Promise<void> {
    const { timeline, marks, failed } = this.#workload;
    for (;;) {
      await timeline.pause(this.#dice.exponential(FAULT_MS));
      if (!this.#hasFaults) return;
      const life = this.#life;
      if (life === undefined || life.process.time.isPaused) continue;
      const fault = this.#dice.pick(["paused", "killed", "closed"] as const);
      marks.hit(`worker ${fault}`);
      if (fault === "killed") this.#kill();
      else if (fault === "paused") life.process.time.pause(this.#dice.logarithmic(500, 10_000));
      else
        life.worker
          .close({ timeoutMs: this.#dice.pick([0, 100, 2_000]) })
          .then(() => this.#life === life && this.#kill(), failed);
    }
  }
}
