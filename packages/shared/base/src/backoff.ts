import type { Millis } from "./ids.ts";

/**
 * Exponential backoff: `firstMs`, and twice as much after each further failure, up to `maxMs`.
 *
 * @param retries The number of pauses before this one.
 */
export function backoffMs(retries: number, firstMs: Millis, maxMs: Millis): Millis {
  // The power must stay finite, because `firstMs` may be 0.
  return Math.min(firstMs * 2 ** Math.min(Math.max(0, retries), 64), maxMs);
}
