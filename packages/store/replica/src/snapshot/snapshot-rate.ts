import type { Clock, Millis } from "@holdfast/base";
import type { ReplicaOptions } from "../replica-options.ts";

/** The rate of snapshots while clients are active, in bytes per second (decision 11). */
export const YIELDING_BYTES_PER_SECOND: number = 12 * 1024 * 1024;
/**
 * Clients are active if the node has this many reads and entries in a period. Probes have fewer.
 */
const ACTIVE_REQUESTS_MIN = 5;
const PERIOD_MS = 250;

/** Lets the snapshots of a node use all of its link and disk, unless clients need them. */
export class SnapshotRate {
  /** The replicas count their reads and entries here. */
  requests = 0;
  readonly #clock: Clock;
  readonly #options: Pick<ReplicaOptions, "snapshotBytesPerSecond">;
  #since: Millis = Number.NEGATIVE_INFINITY;
  #wasActive = false;

  constructor(clock: Clock, options: Pick<ReplicaOptions, "snapshotBytesPerSecond">) {
    this.#clock = clock;
    this.#options = options;
  }

  bytesPerSecond(): number {
    const { snapshotBytesPerSecond } = this.#options;
    if (snapshotBytesPerSecond > 0) return snapshotBytesPerSecond;
    const now = this.#clock.now();
    if (now - this.#since >= PERIOD_MS) {
      // Before a transfer, nothing ends the period, so its requests may be old.
      this.#wasActive = this.requests >= ACTIVE_REQUESTS_MIN && now - this.#since < 2 * PERIOD_MS;
      this.#since = now;
      this.requests = 0;
    }
    const isActive = this.#wasActive || this.requests >= ACTIVE_REQUESTS_MIN;
    return isActive ? YIELDING_BYTES_PER_SECOND : Number.POSITIVE_INFINITY;
  }
}
