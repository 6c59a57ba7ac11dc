import { WORKER_SLOTS_MAX } from "@holdfast/protocol/commands";
import type { Millis } from "@holdfast/protocol/runtime";

/** A worker prefetches as many jobs as it expects to start within this time, in ms. */
const PREFETCH_MS: Millis = 20;
/** It gives them back if one has waited this long, in ms, because another worker may be free. */
export const STALL_MS: Millis = 50;
/** It has at most this many slots for each job that it runs at once. */
const SLOTS_FACTOR_MAX = 8;
const PREFETCH_BYTES_MAX = 4 * 1024 * 1024;
/** The weight of the latest job in the averages. */
const WEIGHT = 1 / 16;

/**
 * Chooses a worker's slots (decision 91). A refill takes a commit, so a worker with short jobs
 * would mostly wait if it had only as many slots as it runs jobs.
 */
export class Prefetch {
  slots: number;
  readonly #concurrency: number;
  /** Starts high, so that only a series of short jobs leads to a prefetch. */
  #runMs: Millis = STALL_MS;
  #payloadBytes = 1;

  constructor(concurrency: number) {
    this.#concurrency = concurrency;
    this.slots = concurrency;
  }

  get isActive(): boolean {
    return this.slots > this.#concurrency;
  }

  ran(runMs: Millis, payloadBytes: number): void {
    this.#runMs += WEIGHT * (runMs - this.#runMs);
    this.#payloadBytes += WEIGHT * (payloadBytes - this.#payloadBytes);
  }

  /**
   * Call this when jobs arrive, with the number of open claims. Returns whether `slots` has
   * changed.
   */
  adapt(claims: number): boolean {
    const concurrency = this.#concurrency;
    const inTime = (concurrency * PREFETCH_MS) / this.#runMs;
    const allowed = concurrency + Math.min(inTime, PREFETCH_BYTES_MAX / this.#payloadBytes);
    const slotsMax = Math.min(allowed, SLOTS_FACTOR_MAX * concurrency, WORKER_SLOTS_MAX);
    // Each change is a write, so the slots only double or halve.
    if (claims >= this.slots && 2 * this.slots <= slotsMax) this.slots *= 2;
    else if (this.isActive && this.slots > 2 * slotsMax) this.slots /= 2;
    else return false;
    return true;
  }

  /** Call this when jobs have stalled, the queue is idle, or the lease is new. */
  reset(): void {
    this.slots = this.#concurrency;
    this.#runMs = Math.max(this.#runMs, STALL_MS);
  }
}
