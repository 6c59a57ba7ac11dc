/**
 * Limits the bytes of large messages that all connections together transfer in one event-loop
 * iteration. Otherwise each connection would transfer megabytes for as long as the operating system
 * takes or supplies them.
 */
export class TransferBudget {
  readonly #bytesMax: number;
  readonly #waiting = new Set<() => void>();
  #bytes = 0;
  #isScheduled = false;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  get isUsedUp(): boolean {
    return this.#bytes >= this.#bytesMax;
  }

  add(bytes: number): void {
    this.#bytes += bytes;
    this.#schedule();
  }

  /** Calls `resume` in a later iteration, after those that have waited longer. */
  wait(resume: () => void): void {
    this.#waiting.add(resume);
    this.#schedule();
  }

  #schedule(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    setImmediate(() => this.#nextIteration());
  }

  #nextIteration(): void {
    this.#isScheduled = false;
    this.#bytes = 0;
    // A resumed socket reads later, and then at least one chunk.
    let turns = this.#bytesMax / CHUNK_BYTES;
    for (const resume of this.#waiting) {
      if (this.isUsedUp || turns-- <= 0) return this.#schedule();
      this.#waiting.delete(resume);
      resume();
    }
  }
}

/** Node.js reads a socket in chunks of this size. */
const CHUNK_BYTES = 64 * 1024;
