import type { Clock, Millis } from "@holdfast/base";
import type { ReplicaOptions } from "../replica-options.ts";

/**
 * The rate of backups while clients are active, and the lowest rate of transfers, in bytes per
 * second.
 */
export const YIELDING_BYTES_PER_SECOND: number = 12 * 1024 * 1024;
/**
 * Clients are active if the node has this many reads and entries in a period. Probes have fewer.
 */
const ACTIVE_REQUESTS_MIN = 5;
const PERIOD_MS = 250;
/**
 * A client that waits for each slow response sends fewer, so it is active if as many requests each
 * begin this soon after the previous one has ended, in ms.
 */
const PAUSE_MS_MAX = PERIOD_MS / ACTIVE_REQUESTS_MIN;
/** A request is slow if it takes longer than both `ms` and `factor` times the usual p99. */
const SLOW = { ms: 50, factor: 2 };
/** This many fast requests make up for a slow one, so one in 100 may be slow. */
const FAST_PER_SLOW = 99;
/** Transfers have their lowest rate at this many slow requests, and twice that at one fewer. */
const SLOW_REQUESTS_MAX = 7;
/** A transfer counts as running for this long after a chunk, and a latency as current, in ms. */
const RECENT_MS = 2_000;

/**
 * Lets the snapshots of a node use all of its link and disk, unless clients suffer (decision 11).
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
  /** The number of requests that were measured since the last pause. */
  #inSuccession = 0;

  constructor(clock: Clock, options: Pick<ReplicaOptions, "snapshotBytesPerSecond">) {
    this.#clock = clock;
    this.#options = options;
  }

  /** Call this when a leader has committed an entry or confirmed a read, `ms` after its start. */
  measured(name: "commit" | "read", ms: Millis, now: Millis): void {
    const kind = this.#kinds[name];
    if (now >= this.#runningUntil) return kind.usual.add(ms, now);
    const lastAt = Math.max(this.#kinds.commit.measuredAt, this.#kinds.read.measuredAt);
    this.#inSuccession = now - ms - lastAt <= PAUSE_MS_MAX ? this.#inSuccession + 1 : 1;
    const isSlow = ms > SLOW.ms && ms > SLOW.factor * kind.usual.p99;
    const slow = slowRequestsOf(kind, now) + (isSlow ? 1 : -1 / FAST_PER_SLOW);
    kind.slow = Math.max(0, Math.min(SLOW_REQUESTS_MAX, slow));
    kind.measuredAt = now;
  }

  /** Call this for each chunk that is sent to a member. */
  transferBytesPerSecond(): number {
    const now = this.#clock.now();
    this.#runningUntil = now + RECENT_MS;
    const { commit, read } = this.#kinds;
    const slow = Math.max(slowRequestsOf(commit, now), slowRequestsOf(read, now));
    const factor = slow > 1 ? 2 ** (SLOW_REQUESTS_MAX - slow) : Number.POSITIVE_INFINITY;
    const ofBackups = this.backupBytesPerSecond();
    const lowest =
      this.#inSuccession >= ACTIVE_REQUESTS_MIN ? YIELDING_BYTES_PER_SECOND : ofBackups;
    return this.#options.snapshotBytesPerSecond || lowest * factor;
  }

  /** Any member serves backups, but only a leader can measure what they cost its clients. */
  backupBytesPerSecond(): number {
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

interface RequestKind {
  readonly usual: UsualLatency;
  /** The slow requests during transfers that fast ones have not made up for. */
  slow: number;
  measuredAt: Millis;
}

function requestKind(): RequestKind {
  return { usual: new UsualLatency(), slow: 0, measuredAt: Number.NEGATIVE_INFINITY };
}

function slowRequestsOf({ slow, measuredAt }: RequestKind, now: Millis): number {
  return now - measuredAt < RECENT_MS ? slow : 0;
}

/** The samples are at least 10 ms apart, so they cover 10 s or more. */
const SAMPLES = { count: 1_000, gapMs: 10 };

/** The latency of requests while no snapshot is being sent to a member. */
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
    this.#p99 ??= this.#samples.toSorted((a, b) => a - b)[at] ?? 0;
    return this.#p99;
  }
}
