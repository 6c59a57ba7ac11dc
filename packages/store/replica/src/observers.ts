import type { StoreCounts } from "@holdfast/state-machine";

/**
 * If applying an entry takes longer than this, in ms, it counts as slow. etcd has the same limit.
 */
export const SLOW_APPLY_MS = 100;

/** Receives measurements of the disk. */
export interface DiskObserver {
  /** Called when a durable write to the log has taken `seconds`. */
  logWritten(seconds: number, payloadBytes: number): void;
  /** Called when a durable write to the applied state has taken `seconds`. */
  stateWritten(seconds: number): void;
  /** Called when applying an entry has taken longer than {@link SLOW_APPLY_MS}. */
  appliedSlowly(): void;
}

/** A snapshot that was sent to a peer or received from one. */
export interface SnapshotTransfer {
  readonly direction: "sent" | "received";
  /** Whether the transfer was complete. */
  readonly isComplete: boolean;
  readonly bytes: number;
  readonly seconds: number;
}

/** A snapshot transfer in progress. */
export interface SnapshotProgress
  extends Pick<SnapshotTransfer, "direction" | "bytes" | "seconds"> {
  /** The name of the other node. */
  readonly peer: string;
  /** `undefined` until the first chunk, and for a row stream. */
  readonly totalBytes: number | undefined;
  /** Set while the snapshot does not fit: the receiver needs at least this much more disk space. */
  readonly missingBytes?: number;
}

/** Receives measurements of snapshot transfers. */
export interface SnapshotObserver {
  /** Called when the number of current transfers has changed. */
  snapshotsInFlight(direction: "sent" | "received", count: number): void;
  snapshotEnded(transfer: SnapshotTransfer): void;
}

export interface MemberCounts extends StoreCounts {
  readonly readTimeouts: number;
}

/** Receives all measurements of a replica. */
export interface ReplicaObserver extends DiskObserver, SnapshotObserver {
  /** Called when the replica has become a member, with a function that returns its counts. */
  memberOpened(counts: () => MemberCounts): void;
}
