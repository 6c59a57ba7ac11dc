import { HoldfastError, type Millis } from "@holdfast/base";

/** One member's timeouts and limits. Times are in milliseconds, on a monotonic clock. */
export interface RaftOptions {
  /**
   * The leader's heartbeat interval.
   *
   * @default 100
   */
  readonly heartbeatMs: Millis;
  /**
   * A member starts an election when it has not heard from a leader for a random time between one
   * and two times this value. It votes for no other candidate until this long after its leader's
   * last message.
   *
   * @default 1000
   */
  readonly electionTimeoutMs: Millis;
  /**
   * If the election timer fires later than this after its deadline, the process was paused. The
   * election timeout is then extended, so that the member reads its messages first.
   *
   * @default 250
   */
  readonly pauseThresholdMs: Millis;
  /**
   * Maximum bytes of entries in one append; a single larger entry is still sent.
   *
   * @default 1 MiB
   */
  readonly appendBytesMax: number;
  /**
   * Maximum number of unacknowledged appends to one peer.
   *
   * @default 64
   */
  readonly inFlightMessagesMax: number;
  /**
   * Maximum unacknowledged bytes to one peer; the last message may exceed the limit.
   *
   * @default 8 MiB
   */
  readonly inFlightBytesMax: number;
  /**
   * Maximum bytes of a leader's proposals that are not committed, or not durable on the leader.
   * Above it, the leader rejects proposals as busy. One larger entry is accepted if there are no
   * others.
   *
   * @default 64 MiB
   */
  readonly uncommittedBytesMax: number;
  /**
   * Maximum bytes of entries in memory. Above it, only entries that are not durable stay; others
   * are read from disk.
   *
   * @default 16 MiB
   */
  readonly cacheBytesMax: number;
  /**
   * Applied entries that stay in the log for members that return soon.
   *
   * @default 10000
   */
  readonly trailingEntries: number;
  /**
   * Maximum bytes of these trailing entries, because a restart reads them all. Accurate to 1/32 of
   * the value.
   *
   * @default 32 MiB
   */
  readonly trailingBytes: number;
  /**
   * Maximum bytes of log kept for members that lag or receive a snapshot, accurate to 1/32 of
   * `trailingBytes`. Members that need older entries receive a snapshot. A leader also keeps as
   * many bytes as it has sent of a snapshot, until its receiver has caught up.
   *
   * @default 256 MiB
   */
  readonly retainBytesMax: number;
  /**
   * The leader withdraws a snapshot offer if the peer has not responded for this long.
   *
   * @default 60000
   */
  readonly snapshotTimeoutMs: Millis;
  /**
   * If a write takes longer, the disk is stalled: a leader transfers its leadership, and other
   * members start no election.
   *
   * @default 2000
   */
  readonly diskStallMs: Millis;
  /**
   * Maximum number of linearizable reads that wait on a member, as the leader or for the leader.
   *
   * @default 65536
   */
  readonly pendingReadsMax: number;
  /**
   * When the leader's process has exited, a member starts an election after a random delay of at
   * most this time.
   *
   * @default 30
   */
  readonly leaderGoneCampaignMs: Millis;
  /**
   * Minimum time until a failed pre-vote is retried after the leader's process has exited. Doubles
   * with each election.
   *
   * @default 50
   */
  readonly leaderGoneRetryMs: Millis;
}

const MIB = 1024 * 1024;

const RAFT_DEFAULTS: RaftOptions = {
  heartbeatMs: 100,
  electionTimeoutMs: 1000,
  pauseThresholdMs: 250,
  appendBytesMax: MIB,
  inFlightMessagesMax: 64,
  inFlightBytesMax: 8 * MIB,
  uncommittedBytesMax: 64 * MIB,
  cacheBytesMax: 16 * MIB,
  trailingEntries: 10_000,
  trailingBytes: 32 * MIB,
  retainBytesMax: 256 * MIB,
  snapshotTimeoutMs: 60_000,
  diskStallMs: 2000,
  pendingReadsMax: 65_536,
  leaderGoneCampaignMs: 30,
  leaderGoneRetryMs: 50,
};

/** An option has an invalid value. */
export class InvalidRaftOptionsError extends HoldfastError {
  readonly code = "INVALID_OPTIONS";
  readonly outcome = "not-applied";
}

/** Applies defaults and validates all values. The result is frozen. */
export function resolveRaftOptions(given: Partial<RaftOptions> = {}): RaftOptions {
  const options: RaftOptions = { ...RAFT_DEFAULTS, ...given };
  for (const [name, value] of Object.entries(options)) {
    const least = name === "trailingEntries" ? 0 : 1;
    if (!Number.isSafeInteger(value) || value < least) {
      throw new InvalidRaftOptionsError(
        `raft.${name} must be an integer of at least ${least}, got ${value}`,
      );
    }
  }
  if (options.electionTimeoutMs < 3 * options.heartbeatMs) {
    throw new InvalidRaftOptionsError(
      `raft.electionTimeoutMs (${options.electionTimeoutMs}) must be at least 3 × raft.heartbeatMs (${options.heartbeatMs})`,
    );
  }
  if (options.retainBytesMax < options.trailingBytes) {
    throw new InvalidRaftOptionsError(
      `raft.retainBytesMax (${options.retainBytesMax}) must be at least raft.trailingBytes (${options.trailingBytes})`,
    );
  }
  return Object.freeze(options);
}
