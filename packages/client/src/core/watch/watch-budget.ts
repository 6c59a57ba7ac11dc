/** A queue whose content can be fetched again. */
interface Evictable {
  /** Drops the newest content, at least this much if it has that much. */
  evict(bytes: number): void;
}

/** Limits the queued changes of several watches together. */
export class WatchBudget {
  readonly #bytesMax: number;
  /** The queues that are not empty, with their sizes. */
  readonly #sizes = new Map<Evictable, number>();
  #bytes = 0;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  /** Call this when the size of a queue has changed. */
  record(queue: Evictable, bytes: number): void {
    this.#bytes += bytes - (this.#sizes.get(queue) ?? 0);
    if (bytes === 0) this.#sizes.delete(queue);
    else this.#sizes.set(queue, bytes);
  }

  /** Evicts from the largest queues, so that an unread watch cannot crowd out the others. */
  enforce(): void {
    while (this.#bytes > this.#bytesMax) {
      const [largest] = [...this.#sizes].reduce((a, b) => (b[1] > a[1] ? b : a));
      largest.evict(this.#bytes - this.#bytesMax);
    }
  }
}
