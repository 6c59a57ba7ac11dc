// The guarantees of queues that only a calm cluster can show: order, and bounds in time.

import { HoldfastError, type Millis } from "@holdfast/base";
import type { Job, WorkerOptions } from "@holdfast/client/core";
import type { SimulatedCluster } from "../simulated-cluster.ts";
import { ensure } from "../violation.ts";
import { WorkerProcess } from "./worker-process.ts";

/** An election or a slow message may spoil a trial, so it has to succeed once in this many. */
const TRIES = 4;
const POLL_MS: Millis = 50;
const WAIT_MS: Millis = 60_000;
const DELAY_MS: Millis = 1_500;
const LATE_MS: Millis = 100;
/** A worker prefetches after about 15 short jobs. */
const PREFETCH_JOBS = 45;
const TTL_SECONDS = 5;
/** The leader looks for expired leases at intervals, and allows for the drift of clocks. */
const EXPIRY_LATE_MS: Millis = 1_000;

interface Start {
  readonly payload: unknown;
  readonly attempt: number;
  readonly at: Millis;
}

const never = (): Promise<void> => new Promise(() => undefined);

/** A queue of its own, with a producer. */
class Trial {
  readonly starts: Start[] = [];
  readonly #cluster: SimulatedCluster;
  readonly #name: string;
  readonly #processes: WorkerProcess[] = [];
  readonly queue: ReturnType<WorkerProcess["client"]["queue"]>;

  constructor(cluster: SimulatedCluster, name: string) {
    this.#cluster = cluster;
    this.#name = name;
    this.queue = this.#process().client.queue(name);
  }

  get now(): Millis {
    return this.#cluster.timeline.now;
  }

  /** The bounds of a time as a node's clock measures it, with a commit and a delivery after it. */
  around(ms: Millis, lateMs: Millis): { readonly least: Millis; readonly most: Millis } {
    const { network, writeMs, clockDrift } = this.#cluster.plan;
    const travelMs = 10 * (network.latencyMs + (network.distanceMs ?? 0) + writeMs);
    return { least: ms / (1 + clockDrift), most: ms / (1 - clockDrift) + lateMs + travelMs };
  }

  work(handle: (job: Job) => unknown, options: WorkerOptions = {}) {
    const process = this.#process();
    const worker = process.client.queue(this.#name).work(
      (job) => {
        this.starts.push({ payload: job.payload, attempt: job.attempt, at: this.now });
        return handle(job);
      },
      { ttlSeconds: TTL_SECONDS, onError: () => undefined, ...options },
    );
    return { process, worker };
  }

  /** Waits for the `nth` start, counted from 1. */
  async start(nth: number, invariant: string): Promise<Start> {
    for (const end = this.now + WAIT_MS; ; await this.#cluster.timeline.pause(POLL_MS)) {
      const start = this.starts[nth - 1];
      if (start !== undefined) return start;
      ensure(this.now < end, invariant, () => `only ${JSON.stringify(this.starts)} have started`);
    }
  }

  end(): void {
    for (const process of this.#processes) process.kill();
  }

  #process(): WorkerProcess {
    const { clients } = this.#cluster;
    const process = new WorkerProcess(clients.workload, this.#cluster.stream("queue trials"));
    this.#processes.push(process);
    return process;
  }
}

/** Jobs start in order, and a group whose job hangs holds up only itself. */
async function order(trial: Trial): Promise<void> {
  for (const [payload, group] of [[0, "slow"], [1, "slow"], [2], [3, "fast"], [4]] as const)
    await trial.queue.add(payload, { group });
  trial.work(({ payload }) => payload === 0 && never(), { concurrency: 2 });
  await trial.start(4, "I77");
  const payloads = trial.starts.map(({ payload }) => payload).join();
  ensure(payloads === "0,2,3,4", "I75", () => `jobs have started in the order ${payloads}`);
}

/** A worker that has prefetched jobs gives them up, without an attempt, when one of them hangs. */
async function prefetch(trial: Trial): Promise<void> {
  const payloads = Array.from({ length: PREFETCH_JOBS }, (_, at) => at);
  const hanging = PREFETCH_JOBS - 10;
  await Promise.all(payloads.map((payload) => trial.queue.add(payload)));
  trial.work(({ payload }) => payload === hanging && never());
  await trial.start(hanging + 1, "I75");
  trial.work(() => undefined);
  await trial.start(PREFETCH_JOBS, "I77");
  const firstRuns = trial.starts.flatMap(({ payload, attempt }) => (attempt === 1 ? payload : []));
  const isOnce = new Set(firstRuns).size === PREFETCH_JOBS;
  ensure(isOnce, "I76", () => `prefetched jobs have started as ${JSON.stringify(trial.starts)}`);
}

/** A delay and a backoff end on time. */
async function delays(trial: Trial): Promise<void> {
  const fail = (): Promise<void> => Promise.reject(new Error("it fails"));
  trial.work(({ payload }) => payload === "delayed" && fail(), { backoffMs: DELAY_MS });
  await trial.queue.add("first");
  await trial.start(1, "I75");
  const calledAt = trial.now;
  await trial.queue.add("delayed", { delayMs: DELAY_MS });
  const addedAt = trial.now;
  const { least, most } = trial.around(DELAY_MS, LATE_MS);
  const { at } = await trial.start(2, "I80");
  const isOnTime = at >= calledAt + least && at <= addedAt + most;
  ensure(isOnTime, "I80", () => `a delay of ${DELAY_MS} ms has taken ${at - calledAt} ms`);
  const backoffMs = (await trial.start(3, "I78")).at - at;
  const isBackoff = backoffMs >= least && backoffMs <= 2 * most;
  ensure(isBackoff, "I78", () => `a backoff of ${DELAY_MS} ms has taken ${backoffMs} ms`);
}

/** The job of a closed worker returns without an attempt, that of a dead one within the TTL. */
async function returns(trial: Trial): Promise<void> {
  const { worker } = trial.work(never);
  await trial.queue.add("job");
  await trial.start(1, "I75");
  await worker.close({ timeoutMs: 100 });
  const { process } = trial.work(never);
  const { attempt } = await trial.start(2, "I79");
  ensure(attempt === 1, "I79", () => "close has counted an attempt");
  process.kill();
  const killedAt = trial.now;
  trial.work(() => undefined);
  const waitedMs = (await trial.start(3, "I79")).at - killedAt;
  const { most } = trial.around(TTL_SECONDS * 1000, EXPIRY_LATE_MS);
  ensure(waitedMs <= most, "I79", () => `a dead worker's job has returned after ${waitedMs} ms`);
}

export async function runQueueTrials(cluster: SimulatedCluster): Promise<void> {
  for (const run of [order, prefetch, delays, returns]) await requireSuccess(cluster, run);
}

async function requireSuccess(cluster: SimulatedCluster, run: typeof order): Promise<void> {
  for (let tries = 1; ; tries++) {
    const trial = new Trial(cluster, `${run.name}-${tries}`);
    try {
      return await run(trial);
    } catch (error) {
      if (!(error instanceof HoldfastError) || tries === TRIES) throw error;
    } finally {
      trial.end();
    }
  }
}
