import type { Clock, Millis } from "@holdfast/protocol/runtime";
import type { ReportedChange } from "./watch-transport.ts";

/**
 * A watch is busy when it receives more than this within `BUSY_WINDOW_MS`. It is far below the
 * 4 MiB that a node buffers for a stream, so that a slow link also reaches it.
 */
export const BUSY_BYTES: number = 256 * 1024;
export const BUSY_WINDOW_MS = 1000;
/** The approximate size of a change in a response, besides its key and values. */
const CHANGE_OVERHEAD_BYTES = 32;

/** Measures how much one watch receives. */
export class TrafficMeter {
  readonly #clock: Clock;
  #windowEnd: Millis = Number.NEGATIVE_INFINITY;
  #bytes = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get isBusy(): boolean {
    return this.#bytes > BUSY_BYTES;
  }

  record(changes: readonly ReportedChange[]): void {
    const now = this.#clock.now();
    if (now >= this.#windowEnd) {
      this.#windowEnd = now + BUSY_WINDOW_MS;
      this.#bytes = 0;
    }
    for (const { kv, previous } of changes)
      this.#bytes +=
        CHANGE_OVERHEAD_BYTES + kv.key.length + kv.value.length + (previous?.value.length ?? 0);
  }
}
