import type { Millis } from "@holdfast/base";
import type { Eviction } from "@holdfast/keyspaces";

/** The minimum time between two evictions in a cluster. It doubles while they do not help. */
export const EVICTION_BACKOFF_MS = { first: 31_000, max: 600_000 } as const;

/**
 * Limits how often leaders are evicted. Nodes gossip it, because a slowdown that follows the
 * leadership looks like a first fault to each new leader.
 */
export class EvictionBackoff {
  #last: { readonly at: Millis; readonly backoffMs: Millis } | undefined;
  /** The eviction by this node. Relaying those of others would postpone them with each hop. */
  #own: { readonly at: Millis; readonly backoffMs: Millis } | undefined;
  #wasDenied = false;

  /** Returns whether an eviction may start now, and records it if so. */
  tryStart(now: Millis): boolean {
    const last = this.#last;
    const overdueMs = last ? now - last.at - last.backoffMs : Number.POSITIVE_INFINITY;
    if (overdueMs < 0) {
      this.#wasDenied = true;
      return false;
    }
    const { first, max } = EVICTION_BACKOFF_MS;
    const didNotHelp = last !== undefined && this.#wasDenied && overdueMs < first;
    this.#own = { at: now, backoffMs: didNotHelp ? Math.min(2 * last.backoffMs, max) : first };
    this.#last = this.#own;
    this.#wasDenied = false;
    return true;
  }

  received({ agoMs, backoffMs }: Eviction, now: Millis): void {
    if (this.#last !== undefined && this.#last.at >= now - agoMs) return;
    this.#last = { at: now - agoMs, backoffMs: Math.min(backoffMs, EVICTION_BACKOFF_MS.max) };
  }

  toSend(now: Millis): Eviction | undefined {
    const own = this.#own;
    if (own === undefined || now - own.at > own.backoffMs) return undefined;
    // An eviction may start after the caller has read the clock. Peers reject a negative age.
    return { agoMs: Math.max(0, now - own.at), backoffMs: own.backoffMs };
  }
}
