import type { Millis } from "@holdfast/base";

/** A shorter read never counts as a wait for the disk, in ms. */
const NOTABLE_MS: Millis = 0.5;

/**
 * Adds up the time that synchronous reads have waited for the disk. A busy machine also delays
 * reads of cached files, but the thread pool would not help those (decision 84).
 */
export class DiskWaits {
  waitedMs: Millis = 0;
  #diskReads = diskReads();

  timed<Result>(read: () => Result): Result {
    const start = performance.now();
    const result = read();
    const tookMs = performance.now() - start;
    if (tookMs < NOTABLE_MS) return result;
    const before = this.#diskReads;
    this.#diskReads = diskReads();
    if (this.#diskReads > before) this.waitedMs += tookMs;
    return result;
  }
}

/** Rises when any thread of this process reads from a disk instead of the system's cache. */
function diskReads(): number {
  const { fsRead, majorPageFault } = process.resourceUsage();
  return fsRead + majorPageFault;
}
