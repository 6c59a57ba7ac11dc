import type { Millis } from "@holdfast/protocol/runtime";

const PAUSE_MS = { min: 1000, max: 10_000 } as const;

/** How long a worker keeps a job whose writes a full store has rejected. */
export class FullStorePause {
  /** Ends the pauses when the worker closes. */
  readonly stop: AbortSignal;
  #since: Millis = 0;
  #lastAt: Millis = Number.NEGATIVE_INFINITY;

  constructor(stop: AbortSignal) {
    this.stop = stop;
  }

  /** Call this when a job succeeds. The next ones may too, and must not wait long for a slot. */
  reset(): void {
    this.#lastAt = Number.NEGATIVE_INFINITY;
  }

  /** Returns as long as the rejections have lasted, so the pause doubles with each round. */
  pauseMs(now: Millis): Millis {
    if (now - this.#lastAt > 2 * PAUSE_MS.max) this.#since = now;
    this.#lastAt = now;
    return Math.min(Math.max(now - this.#since, PAUSE_MS.min), PAUSE_MS.max);
  }
}
