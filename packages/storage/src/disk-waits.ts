import type { Millis } from "@holdfast/base";
import { diskReadCount } from "@holdfast/base/node";

/** A shorter read never counts as a wait for the disk, in ms. */
const NOTABLE_MS: Millis = 0.5;

/**
 * Accumulates the time that synchronous reads have waited for the disk. A busy machine also delays
 * cached reads, but the thread pool would not help those (decision 84).
 */
export class DiskWaits {
  waitedMs: Millis = 0;
  #diskReads = diskReadCount();

  timed<Result>(read: () => Result): Result {
    const start = performance.now();
    const result = read();
    const tookMs = performance.now() - start;
    if (tookMs < NOTABLE_MS) return result;
    const before = this.#diskReads;
    this.#diskReads = diskReadCount();
    // Without the counter, every slow read counts.
    if (before === undefined || this.#diskReads !== before) this.waitedMs += tookMs;
    return result;
  }
}
