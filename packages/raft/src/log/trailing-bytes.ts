import type { LogIndex } from "@holdfast/base";

interface Mark {
  readonly index: LogIndex;
  /** Bytes appended up to and including `index`. */
  readonly total: number;
}

/** Number of marks within the smallest limit. */
const MARKS_PER_LIMIT = 32;

/**
 * Finds the last entry before the newest `n` bytes of the log. Counts only entries appended since
 * the process started.
 */
export class TrailingBytes {
  /** Bytes between two marks, which is the precision of the result. */
  readonly #stepBytes: number;
  #marks: Mark[] = [];
  #total = 0;

  /** `smallestBytesMax` is the smallest value that {@link beyond} will receive. */
  constructor(smallestBytesMax: number) {
    this.#stepBytes = smallestBytesMax / MARKS_PER_LIMIT;
  }

  appended(index: LogIndex, bytes: number): void {
    this.#total += bytes;
    const last = this.#marks.at(-1);
    if (last === undefined || this.#total - last.total >= this.#stepBytes) {
      this.#marks.push({ index, total: this.#total });
    }
  }

  /**
   * Call this when entries from `from` on were truncated. The total is then up to one step too low.
   */
  truncated(from: LogIndex): void {
    while ((this.#marks.at(-1)?.index ?? 0) >= from) this.#marks.pop();
    this.#total = this.#marks.at(-1)?.total ?? 0;
  }

  compacted(upTo: LogIndex): void {
    const firstKept = this.#marks.findIndex(({ index }) => index > upTo);
    if (firstKept !== 0) this.#marks = firstKept < 0 ? [] : this.#marks.slice(firstKept);
  }

  /** Call this when a snapshot replaces the log. */
  reset(): void {
    this.#marks = [];
    this.#total = 0;
  }

  /** The last entry that is more than `bytesMax` before the end of the log; 0 if there is none. */
  beyond(bytesMax: number): LogIndex {
    const at = this.#marks.findLastIndex(({ total }) => this.#total - total > bytesMax);
    return this.#marks[at]?.index ?? 0;
  }
}
