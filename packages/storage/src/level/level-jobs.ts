import { Semaphore } from "@holdfast/base";

/**
 * Limits the jobs of a node's LevelDB engines in libuv's thread pool, so that WAL writes never
 * wait for them (decision 26).
 */
export class LevelJobs {
  /** A compaction keeps its thread for a long time, so the engines compact one at a time. */
  readonly compactions: Semaphore = new Semaphore(1);
  readonly #jobsMax: number;
  readonly #all: Semaphore;

  constructor(jobsMax: number) {
    this.#jobsMax = jobsMax;
    this.#all = new Semaphore(jobsMax);
  }

  /**
   * Returns the gate for one engine. Its surplus jobs wait in its own queue, where they
   * delay no other engine.
   */
  createGate(jobsLeftFree = 0): Pick<Semaphore, "run"> {
    const own = new Semaphore(Math.max(1, this.#jobsMax - jobsLeftFree));
    return { run: (job) => own.run(() => this.#all.run(job)) };
  }
}
