import type { Millis } from "@holdfast/base";
import type { RaftOptions } from "../raft-options.ts";

/** Clients may write this share of the bytes that the peer receives. */
const WRITE_SHARE = 0.75;
/** They may be ahead of that by this fraction of `retainBytesMax`. */
const BURSTS_PER_LOG = 4;
/** A smaller burst would reject light writers while the peer installs its snapshot. */
const BURST_BYTES_MIN = 128 * 1024;
/** A peer must receive `retainBytesMax` in this time to throttle clients continuously, in ms. */
const SLOWEST_PEER_MS = 1_024_000;
/** Its progress throttles them for at most this many election timeouts. */
const STALL_TIMEOUTS = 2;
/** Small entries may overtake with this fraction of the allowance. */
const SMALL_PARTS = 4;
/** Rejected clients back off, so the status reports throttling for this long afterward, in ms. */
const REPORTED_FOR_MS = 10_000;

/**
 * How much the clients may write while one peer receives a snapshot and the log after it
 * (decision 11).
 */
export class CatchUpThrottle {
  readonly #options: RaftOptions;
  readonly #burstBytes: number;
  /** Negative after an entry that was larger than the rest. */
  #allowedBytes: number;
  /** The part of the allowance for which small entries need not wait. */
  #smallBytes: number;
  /** The peer counts as stuck from this time on. */
  #stuckAt: Millis = Number.NEGATIVE_INFINITY;
  #delayedAt: Millis = Number.NEGATIVE_INFINITY;

  constructor(options: RaftOptions) {
    this.#options = options;
    this.#burstBytes = Math.max(BURST_BYTES_MIN, options.retainBytesMax / BURSTS_PER_LOG);
    this.#allowedBytes = this.#burstBytes;
    this.#smallBytes = this.#smallBytesMax;
  }

  /** Whether clients will soon be throttled. */
  isTight(now: Millis): boolean {
    return now < this.#stuckAt && this.#allowedBytes < this.#burstBytes / 2;
  }

  /** Call this when the peer has received more of the snapshot or of the log. */
  received(bytes: number, now: Millis): void {
    const { retainBytesMax, electionTimeoutMs } = this.#options;
    const earned = bytes * WRITE_SHARE;
    this.#allowedBytes = Math.min(this.#burstBytes, this.#allowedBytes + earned);
    this.#smallBytes = Math.min(this.#smallBytesMax, this.#smallBytes + earned / SMALL_PARTS);
    const until = Math.max(now, this.#stuckAt) + (bytes / retainBytesMax) * SLOWEST_PEER_MS;
    this.#stuckAt = Math.min(until, now + STALL_TIMEOUTS * electionTimeoutMs);
  }

  /** Whether a proposal has recently had to wait. */
  isThrottling(now: Millis): boolean {
    return now - this.#delayedAt < REPORTED_FOR_MS;
  }

  /** Returns whether a proposal may be appended now, and records a delay if not. */
  admit(now: Millis, { overtakes }: { readonly overtakes: boolean }): boolean {
    if (now >= this.#stuckAt || (overtakes ? this.#smallBytes : this.#allowedBytes) > 0)
      return true;
    this.#delayedAt = now;
    return false;
  }

  written(bytes: number, now: Millis, { overtakes }: { readonly overtakes: boolean }): void {
    // Debt accumulated while the peer was stuck would block clients when it resumes.
    const spent = now < this.#stuckAt ? bytes : Math.min(bytes, Math.max(0, this.#allowedBytes));
    this.#allowedBytes -= spent;
    if (overtakes) this.#smallBytes -= spent;
  }

  get #smallBytesMax(): number {
    return this.#burstBytes / SMALL_PARTS ** 2;
  }
}
