import type { LogIndex, Millis } from "@holdfast/base";
import type { Vitals } from "@holdfast/keyspaces";
import type { Replica, ReplicaStatus } from "@holdfast/replica";
import { NOISE_MS, OUTLIER_RATIO, STALLED_DISK_MS } from "./find-outliers.ts";
import { BUCKET_MS, SampleWindow } from "./sample-window.ts";

/** A WAL write is allowed the time that its size takes at 20 MB/s. */
const DISK_BYTES_PER_MS = 20_000;
/** More WAL bytes than this within the window count as bulk replication. */
const BULK_BYTES = 2_000_000;
const BULK_WINDOW_MS: Millis = 1_000;
/** Bulk replication affects the sustained round-trip time for this long. */
const BUSY_MS: Millis = 3_000;
/** A node slices its work, so CPU time explains no more lag than this. */
const OWN_WORK_MS_MAX: Millis = 500;
/** A replica whose state is this recent has caught up. */
const CAUGHT_UP_MS: Millis = 1_000;
/** A starved process may take one sample in many seconds. */
const LAG_EXPIRY_MS: Millis = 60_000;

/** Measures this node's event loop, disk and apply lag, in a way that discounts its own load. */
export class NodeMeter {
  readonly #lag = new SampleWindow(LAG_EXPIRY_MS);
  readonly #stalls = new SampleWindow(LAG_EXPIRY_MS);
  readonly #fsyncs = new SampleWindow();
  readonly #applies = new SampleWindow();
  /** For each replica, a commit index and the time at which it was seen. */
  readonly #commits = new WeakMap<Replica, { readonly index: LogIndex; readonly at: Millis }>();
  /** When the last completed WAL write began. */
  #writeBeganAt: Millis = Number.NEGATIVE_INFINITY;
  /** The last known fsync latency of the peers. */
  #peerFsyncMs: Millis = 0;
  #written = { bytes: 0, since: 0 };
  #busyUntil: Millis = 0;
  #cpuMs: Millis = 0;
  #lastStallMs: Millis = 0;

  /** The latest sample. A starved process takes too long to collect a sustained value. */
  get lastStallMs(): Millis {
    return this.#lastStallMs;
  }

  /**
   * Records how late a timer fired, and returns the part that counts as a stall.
   *
   * @param cpuMs The total CPU time of the process.
   */
  timerFired(lateMs: Millis, cpuMs: Millis, now: Millis): Millis {
    const stallMs = Math.max(0, lateMs - Math.min(cpuMs - this.#cpuMs, OWN_WORK_MS_MAX));
    this.#cpuMs = cpuMs;
    this.#lastStallMs = stallMs;
    this.#lag.add(lateMs, now);
    this.#stalls.add(stallMs, now);
    return stallMs;
  }

  walWritten(tookMs: Millis, bytes: number, now: Millis): void {
    this.#fsyncs.add(Math.max(0, tookMs - bytes / DISK_BYTES_PER_MS), now);
    this.#writeBeganAt = now - tookMs;
    if (now - this.#written.since > BULK_WINDOW_MS) this.#written = { bytes: 0, since: now };
    this.#written.bytes += bytes;
    if (this.#written.bytes > BULK_BYTES) this.#busyUntil = now + BUSY_MS;
  }

  /** @param fsyncMs The peers' median; `undefined` if they are idle. */
  peersMeasured(fsyncMs: Millis | undefined): void {
    this.#peerFsyncMs = fsyncMs ?? this.#peerFsyncMs;
  }

  /**
   * Whether the node should cause a WAL write, because its clients cause too few for a verdict.
   *
   * @param hasSlowDisk Whether any node's disk is an outlier. That verdict lasts only while all
   * nodes have samples to compare.
   */
  needsDiskProbe(hasSlowDisk: boolean, now: Millis): boolean {
    return now - this.#writeBeganAt >= BUCKET_MS && (hasSlowDisk || this.#isLastFsyncSlow(now));
  }

  sampleReplica(replica: Replica, status: ReplicaStatus, now: Millis): void {
    const { committed, applied, role } = status;
    const commit = this.#commits.get(replica);
    // A replica that has yet to catch up for the first time is expected to lag.
    if (role === "stopped" || (commit === undefined && status.stateAgeMs > CAUGHT_UP_MS)) return;
    if (commit !== undefined && applied < commit.index) this.#applies.add(now - commit.at, now);
    else if (commit?.index !== committed) {
      this.#applies.add(0, now);
      this.#commits.set(replica, { index: committed, at: now });
    }
  }

  isBusy(now: Millis): boolean {
    return now < this.#busyUntil;
  }

  /** @param pendingMs The age of the oldest WAL write in progress. */
  measure(
    pendingMs: Millis,
    now: Millis,
  ): Pick<Vitals, "lagMs" | "peakLagMs" | "stallMs" | "fsyncMs" | "applyMs"> {
    const isWriteStalled = pendingMs >= STALLED_DISK_MS;
    // A starved process takes too few samples for a sustained value, so its disk would be blamed.
    const isStarved = isWriteStalled && this.#lastStallMs >= pendingMs / 2;
    return {
      lagMs: this.#lag.sustained("mean", now) ?? 0,
      peakLagMs: this.#lag.sustained("max", now) ?? 0,
      stallMs: isStarved ? this.#lastStallMs : this.#stalls.sustained("max", now),
      fsyncMs: isWriteStalled ? pendingMs : this.#fsyncMs(now),
      applyMs: this.#applies.sustained("max", now),
    };
  }

  /** One fsync can show that a disk is healthy, but not that it is slow. */
  #fsyncMs(now: Millis): Millis | undefined {
    const sustained = this.#fsyncs.sustained("mean", now);
    return sustained ?? (this.#isLastFsyncSlow(now) ? undefined : this.#fsyncs.latest(now));
  }

  #isLastFsyncSlow(now: Millis): boolean {
    const slowMs = Math.max(NOISE_MS.fsyncMs, OUTLIER_RATIO * this.#peerFsyncMs);
    return (this.#fsyncs.latest(now) ?? 0) >= slowMs;
  }
}
