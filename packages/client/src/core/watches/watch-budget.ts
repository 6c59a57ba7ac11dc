/** A queue whose content can be fetched again. */
interface Evictable {
  /** Drops the newest content, at least this much if it has that much. */
  evict(bytes: number): void;
}

interface Entry {
  readonly queue: Evictable;
  readonly bytes: number;
  /** The position in its size class. */
  at: number;
}

/** Limits the queued changes of several watches together. */
export class WatchBudget {
  readonly #bytesMax: number;
  /** The queues that are not empty. */
  readonly #entries = new Map<Evictable, Entry>();
  /** The same, by the binary logarithm of their size, so that an eviction needs no search. */
  readonly #classes: (Entry[] | undefined)[] = [];
  #bytes = 0;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  /** Call this when the size of a queue has changed. */
  record(queue: Evictable, bytes: number): void {
    const old = this.#entries.get(queue);
    if (old !== undefined) this.#remove(old);
    if (bytes === 0) return;
    const entries = this.#classOf(bytes);
    const entry = { queue, bytes, at: entries.length };
    entries.push(entry);
    this.#entries.set(queue, entry);
    this.#bytes += bytes;
  }

  /**
   * Evicts from queues that are at least half as large as the largest, so that an unread watch
   * cannot crowd out the others.
   */
  enforce(): void {
    while (this.#bytes > this.#bytesMax) {
      const largest = this.#classes.findLast((entries) => entries?.[0] !== undefined);
      largest?.[0]?.queue.evict(this.#bytes - this.#bytesMax);
    }
  }

  #remove(entry: Entry): void {
    const entries = this.#classOf(entry.bytes);
    const last = entries.pop() as Entry;
    last.at = entry.at;
    if (last !== entry) entries[entry.at] = last;
    this.#entries.delete(entry.queue);
    this.#bytes -= entry.bytes;
  }

  #classOf(bytes: number): Entry[] {
    const sizeClass = Math.floor(Math.log2(bytes));
    this.#classes[sizeClass] ??= [];
    return this.#classes[sizeClass];
  }
}
