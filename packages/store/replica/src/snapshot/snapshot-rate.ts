import type { Clock, Millis } from "@holdfast/base";
import type { ReplicaOptions } from "../replica-options.ts";

/**
 * The rate of row streams while clients are active, and the lowest rate of checkpoints, in bytes
 * per second (decision 11).
 */
export const YIELDING_BYTES_PER_SECOND: number = 12 * 1024 * 1024;
/**
 * Clients are active if the node has this many reads and entries in a period. Probes have fewer.
 */
const ACTIVE_REQUESTS_MIN = 5;
const PERIOD_MS = 250;
/**
 * How often the rate of checkpoints is doubled from the lowest one. Below 0, the rate stays at the
 * lowest one until enough fast requests have made up for the slow ones. `unmeasured` applies if
 * clients send only requests without a measured latency, such as serializable reads.
 */
const DOUBLINGS = { min: -10, max: 6, unmeasured: 4 };
/** A slow request halves the rate, and this many others double it, so one in 100 may be slow. */
const REQUESTS_PER_DOUBLING = 99;
/** A request is slow if it takes this many times the usual p99. */
const SLOWDOWN_MAX = 2;
/** A transfer counts as running for this long after a chunk, in ms. */
const RUNNING_MS = 2_000;

/**
 * Lets the snapshots of a node use all of its link and disk, unless clients need them. Checkpoints
 * then go as fast as the latency of clients allows (decision 11).
 */
export class SnapshotRate {
  /** The replicas count their reads and entries here. */
  requests = 0;
  readonly #clock: Clock;
  readonly #options: Pick<ReplicaOptions, "snapshotBytesPerSecond">;
  /** Separate, because many fast reads would otherwise hide slow commits. */
  readonly #kinds = { commit: requestKind(), read: requestKind() };
  #since: Millis = Number.NEGATIVE_INFINITY;
  #wasActive = false;
  #runningUntil: Millis = Number.NEGATIVE_INFINITY;

  constructor(clock: Clock, options: Pick<ReplicaOptions, "snapshotBytesPerSecond">) {
    this.#clock = clock;
    this.#options = options;
  }

  /** Call this when a leader has committed an entry or confirmed a read, `ms` after its start. */
  measured(kind: "commit" | "read", ms: Millis, now: Millis): void {
    const requests = this.#kinds[kind];
    requests.measuredAt = now;
    if (now >= this.#runningUntil) return requests.usual.add(ms, now);
    const step = ms > SLOWDOWN_MAX * requests.usual.p99 ? -1 : 1 / REQUESTS_PER_DOUBLING;
    requests.doublings = Math.min(
      DOUBLINGS.max,
      Math.max(DOUBLINGS.min, requests.doublings + step),
    );
  }

  /** Call this for each chunk of a checkpoint. */
  checkpointBytesPerSecond(): number {
    const now = this.#clock.now();
    const kinds = Object.values(this.#kinds);
    if (now >= this.#runningUntil) for (const kind of kinds) kind.doublings = 0;
    this.#runningUntil = now + RUNNING_MS;
    const active = kinds.filter(({ measuredAt }) => now - measuredAt < PERIOD_MS);
    const doublings =
      active.length === 0
        ? DOUBLINGS.unmeasured
        : Math.min(...active.map((kind) => kind.doublings));
    const factor = 2 ** Math.max(0, doublings);
    return this.#options.snapshotBytesPerSecond || this.rowBytesPerSecond() * factor;
  }

  /** Rows are decoded on the event loop, which no latency of a leader shows on other nodes. */
  rowBytesPerSecond(): number {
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

function requestKind(): { readonly usual: UsualLatency; doublings: number; measuredAt: Millis } {
  return { usual: new UsualLatency(), doublings: 0, measuredAt: Number.NEGATIVE_INFINITY };
}

/** The samples are at least 10 ms apart, so they cover 10 s or more. */
const SAMPLES = { count: 1_000, gapMs: 10 };
/** The p99 of a node without samples, and the lowest that its timers can tell, in ms. */
const P99_MS = { unknown: 10, min: 2 };

/** The latency of requests while no checkpoint is being sent. */
class UsualLatency {
  readonly #samples: Millis[] = [];
  #added = 0;
  #addedAt: Millis = Number.NEGATIVE_INFINITY;
  #p99: Millis | undefined;

  add(ms: Millis, now: Millis): void {
    if (now - this.#addedAt < SAMPLES.gapMs) return;
    this.#addedAt = now;
    this.#samples[this.#added++ % SAMPLES.count] = ms;
    this.#p99 = undefined;
  }

  get p99(): Millis {
    const at = Math.floor(0.99 * this.#samples.length);
    this.#p99 ??= this.#samples.toSorted((a, b) => a - b)[at] ?? P99_MS.unknown;
    return Math.max(P99_MS.min, this.#p99);
  }
}
