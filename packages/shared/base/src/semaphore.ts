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
    if (this.#running >= this.#jobsMax) {
      // A job that ends passes its slot on to the next one, so that no later job can take it.
      await new Promise<void>((enter) => this.#waiting.push(enter));
    } else {
      this.#running++;
    }
    try {
      return await job();
    } finally {
      const next = this.#waiting.shift();
      if (next === undefined) this.#running--;
      else next();
    }
  }
}
