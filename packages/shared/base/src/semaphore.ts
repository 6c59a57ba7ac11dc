/**
 * Limits the number of concurrent jobs. Further jobs wait in order; the caller must limit how many
 * wait.
 */
export class Semaphore {
  readonly #jobsMax: number;
  readonly #waiting: (() => void)[] = [];
  #running = 0;

  constructor(jobsMax: number) {
    this.#jobsMax = jobsMax;
  }

  get waiting(): number {
    return this.#waiting.length;
  }

  get isIdle(): boolean {
    return this.#running === 0;
  }

  async run<Result>(job: () => Promise<Result>): Promise<Result> {
    const waiting = this.acquire();
    if (waiting !== undefined) await waiting;
    try {
      return await job();
    } finally {
      this.release();
    }
  }

  /** Takes a slot until {@link release}. Returns a promise only if none is free. */
  acquire(): Promise<void> | undefined {
    if (this.#running >= this.#jobsMax) return new Promise((enter) => this.#waiting.push(enter));
    this.#running++;
    return undefined;
  }

  /** Hands the slot directly to the next waiter, so that no later job can take it. */
  release(): void {
    const next = this.#waiting.shift();
    if (next === undefined) this.#running--;
    else next();
  }
}
