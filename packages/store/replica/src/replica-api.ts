import type {
  AbortSignalLike,
  BootId,
  ClusterId,
  LogIndex,
  MemberId,
  Millis,
  Problem,
  Revision,
  Steps,
  StoreId,
  Term,
} from "@holdfast/base";
import type { Alarm, Operation, OperationResult, UserName } from "@holdfast/protocol/commands";
import type { Membership } from "@holdfast/raft";
import type { Auth, PublishedRevisions, Read, StatePoint } from "@holdfast/state-machine";
import type { ClusterClock } from "./cluster-clock.ts";
import type { ReplicaState } from "./lifecycle.ts";
import type { LimitUsage } from "./limits/limit-usage.ts";
import type { MembershipRequest } from "./membership/leader-request.ts";
import type { SnapshotProgress } from "./observers.ts";
import type { RequestPhases } from "./propose/request-phases.ts";
import type { ClientSnapshot } from "./snapshot/client-snapshots.ts";

/** Where the replica notes how long a request took. */
export interface RequestProgress {
  /**
   * `undefined` until a write is applied, or until the state is fresh enough for a linearizable
   * read.
   */
  phases?: RequestPhases | undefined;
}

export interface ReplicaCall {
  /** On the replica's clock. The call ends by then, but a write may still take effect later. */
  readonly deadline: Millis;
  /** Fail instead of waiting if no leader is known (etcd's `hasleader`). */
  readonly requireLeader?: boolean;
  readonly signal?: AbortSignalLike | undefined;
  /**
   * The client's user while authentication is on. Without it, only the node's own operations are
   * permitted.
   */
  readonly user?: UserName | undefined;
  readonly progress?: RequestProgress | undefined;
  /**
   * Lets a write get its result from the leader before this replica has applied it. Called with the
   * revision of that result. All calls of a replica must pass the same function.
   */
  relayed?: ((revision: Revision) => void) | undefined;
}

export interface ReadCall extends ReplicaCall {
  readonly linearizable: boolean;
  /**
   * What a client wants to read or do. The replica checks the permission on the state that the read
   * sees. `undefined` for reads of the node itself, and for those that were permitted before.
   */
  readonly request: Operation | Read | undefined;
}

/** Operations that a client has encoded for its own session. The caller has validated them. */
export interface SessionBatch {
  /** Whether it bypasses backpressure (decision 22). Default: false. */
  readonly isUrgent?: boolean;
  /**
   * The encoded {@link import("@holdfast/state-machine").CommandBatch}. It is not encoded again.
   */
  readonly bytes: Uint8Array;
  /**
   * Below feature level 7, dates a batch with TTLs again, so that they do not run while it waits
   * for a leader.
   *
   * @throws NoLeaderError see {@link ReplicaLeases.putTime}
   */
  readonly redate?: (() => Uint8Array) | undefined;
  /** The session's id. */
  readonly session: Uint8Array;
  readonly firstSequence: number;
  readonly count: number;
  /** See `CommandBatch.user`. */
  readonly user?: UserName | undefined;
  /** See `CommandBatch.nonce`. */
  readonly nonce?: number | undefined;
}

/** The state that a read sees. */
export type ReadPoint = StatePoint;

export interface LeaseCounts {
  readonly leases: number;
  readonly granted: number;
  readonly revoked: number;
  readonly renewed: number;
  /** Ended by this node as the leader, since it started. */
  readonly expired: number;
}

export const NO_LEASES: LeaseCounts = Object.freeze({
  leases: 0,
  granted: 0,
  revoked: 0,
  renewed: 0,
  expired: 0,
});

/** The fields of `PutOperation` that a node adds to a put with a TTL. */
export interface PutTime {
  readonly writtenAtMs: number;
  readonly clockOffsetMs: number;
}

/**
 * Access to leases, on any node. Granting and revoking are operations for
 * {@link ReplicaApi.propose}.
 */
export interface ReplicaLeases {
  /** Finds a lease in the applied state of this node. */
  find(id: bigint): { readonly ttlSeconds: number; readonly keys: number } | undefined;
  /**
   * Returns all leases of the applied state. The leader sorts them by remaining time, unless there
   * are too many to sort.
   */
  all(): readonly bigint[];
  /**
   * Resolves with the new TTL in seconds; 0 if the lease does not exist. Renewals that
   * share a log entry also share the latest of their deadlines.
   */
  renew(id: bigint, call: ReplicaCall): Promise<number>;
  /**
   * Resolves with the remaining time in ms, from the leader; `undefined` if the lease does not
   * exist.
   */
  remainingMs(id: bigint, call: ReplicaCall): Promise<Millis | undefined>;
  /** Ends a lease as if it had expired, so that its jobs count a crash. Only for the leader. */
  expire(id: bigint, timeoutMs: Millis): Promise<unknown>;
  /**
   * The time to add to a put with a TTL; `undefined` from feature level 7 on (decision 76).
   *
   * @throws NoLeaderError if the put needs a time that this node does not know yet
   */
  putTime(): PutTime | undefined;
  /**
   * The applied state may still have keys with a deadline up to this time, which no linearizable
   * read may see. It is in ms on the TTL clock, and 0 unless the expiry is behind.
   */
  overdueMs(): number;
  /** How far the TTL clock is ahead of the wall clocks, in ms. */
  ttlOffsetMs(): number;
  /**
   * Grants, revocations and renewals count since this node started or last installed a snapshot.
   */
  counts(): LeaseCounts;
  /** The name of the user with the most leases, as UTF-8 bytes. */
  topOwner(): string | undefined;
}

/**
 * What a replica offers to the services, on any node: it forwards requests to the leader if
 * necessary. Implemented by {@link import("./replica.ts").Replica}.
 *
 * Calls reject with the errors of `replica-errors.ts`. If a committed operation changes nothing,
 * that is a result and not an error.
 */
export interface ReplicaApi {
  /**
   * Proposes an operation in the node's own session. Operations of one event-loop iteration share
   * one entry.
   */
  propose(operation: Operation, call: ReplicaCall): Promise<OperationResult>;
  /**
   * Proposes a client's batch as one entry. Resolves with the result of each operation, in order.
   */
  submit(batch: SessionBatch, call: ReplicaCall): Promise<readonly OperationResult[]>;
  /**
   * Runs `compute` on one consistent state. With `linearizable`, that state contains everything
   * that was committed before the call. Otherwise it may be old, but clients never see a state from
   * before this node became a member.
   *
   * @throws {import("./replica-errors.ts").NotPermittedError}
   */
  read<Result>(compute: (point: ReadPoint) => Steps<Result>, call: ReadCall): Promise<Result>;
  /**
   * Resolves when this node has opened its state, so that it knows its cluster.
   *
   * @throws {NoLeaderError} if that takes too long, or if the node belongs to no cluster.
   */
  untilStarted(call: ReplicaCall): Promise<void>;
  /** Resolves when this node has applied everything that was committed before the call. */
  barrier(call: ReplicaCall): Promise<void>;
  /**
   * Changes the membership (decision 8). Resolves with the member that was added, changed or
   * removed, when that is committed.
   *
   * @throws {import("@holdfast/base").HoldfastError} with the code of the leader's rejection.
   */
  changeMembership(request: MembershipRequest, call: ReplicaCall): Promise<MemberId>;
  /**
   * Returns one sentence for each decision about the replacement of voters (decision 37).
   *
   * @throws {NoLeaderError} if this member is not the leader.
   */
  explainHealing(): readonly string[];
  /**
   * Transfers leadership to `to`, or by default to the voter with the longest log. Resolves
   * with the new leader.
   */
  transferLeadership(to: MemberId | undefined, call: ReplicaCall): Promise<MemberId>;
  /**
   * Resolves when this node has deleted from its disk the history that the compaction at `revision`
   * discarded. If it rejects, the compaction itself is still in effect.
   */
  untilCollected(revision: Revision, call: ReplicaCall): Promise<void>;
  /** Resolves when this node has returned the disk space of compacted history to the system. */
  defragment(call: ReplicaCall): Promise<void>;
  /** Returns the use of the limits. It visits all leases. */
  usage(): LimitUsage;
  /** Returns the snapshots that this replica is sending to peers or receiving from them. */
  snapshotProgress(): readonly SnapshotProgress[];
  /** `undefined` while the replica does not serve. */
  readonly clusterClock: Pick<ClusterClock, "offsetMs" | "earliest" | "latest"> | undefined;
  /**
   * Opens a snapshot for a backup. It contains at least everything that is applied here.
   *
   * @throws {OverloadedError} if too many are open.
   */
  openClientSnapshot(call: ReplicaCall): Promise<ClientSnapshot>;
  /**
   * Returns the hash of all entries up to `index`; `undefined` if this node does not know it
   * (decision 17).
   */
  rollingHashAt(index: LogIndex): number | undefined;
  /**
   * Calls `listener` for new revisions and compactions, in order, in the event-loop iteration in
   * which reads see them. One call may report several revisions.
   */
  onRevisions(listener: (revisions: PublishedRevisions) => void): void;
  readonly leases: ReplicaLeases;
  /**
   * The users and roles in the applied state of this node; `undefined` until it has opened its
   * state.
   */
  readonly auth: Auth | undefined;
  /** Whether this node is connected to a member. True for itself. */
  isConnected(member: MemberId): boolean;
  /** Whether the member must never vote. False if this node was never connected to it. */
  isReadReplica(member: MemberId): boolean;
  status(): ReplicaStatus;
  /**
   * The part of the status that each response contains. It takes much less time than the whole
   * status.
   */
  responder(): Responder;
}

export type Responder = Pick<ReplicaStatus, "clusterId" | "memberId" | "term">;

export type ReplicaRole =
  "uninitialized" | "follower" | "pre-candidate" | "candidate" | "leader" | "learner" | "stopped";

export interface ReplicaStatus {
  readonly role: ReplicaRole;
  readonly name: string;
  readonly storeId: StoreId;
  readonly bootId: BootId;
  readonly clusterId: ClusterId | undefined;
  readonly memberId: MemberId | undefined;
  readonly leader: MemberId | undefined;
  readonly term: Term;
  readonly membership: Membership;
  /** The entry that contains the membership. */
  readonly membershipIndex: LogIndex;
  readonly lastIndex: LogIndex;
  readonly committed: LogIndex;
  readonly applied: LogIndex;
  readonly revision: Revision;
  readonly compactRevision: Revision;
  /**
   * The number of open sessions of clients and nodes. At most 100,000 of them belong to clients.
   */
  readonly sessions: number;
  /**
   * The time since the applied state had all entries that the leader knew as committed. Infinity if
   * this node has not heard from a leader since it started.
   */
  readonly stateAgeMs: Millis;
  /**
   * The suspended time that `stateAgeMs` omits. Only clients are told the sum: a forward jump of
   * the wall clock looks the same, and must not change how calls are routed.
   */
  readonly stateSuspendedMs: Millis;
  /** The age of the WAL write in progress; 0 if there is none. */
  readonly walPendingMs: Millis;
  /** Absent while this node is no member. */
  readonly corruptionCheck?: CheckStatus | undefined;
  /**
   * Whether the applied state contains everything from before this node became a member. Until
   * then, this node does not know whether authentication is on.
   */
  readonly hasJoined: boolean;
  /** The approximate size of the applied state on disk. */
  readonly stateBytes: number;
  /** The part of `stateBytes` that live rows take, approximately. */
  readonly liveBytes: number;
  /** The maximum of `stateBytes`. Negative for no limit. */
  readonly quotaBytes: number;
  readonly state: ReplicaState;
  /** Why the replica does not serve, for operators; `undefined` if it does. */
  readonly notServingReason: string | undefined;
  /** Whether the replica would serve if it knew a leader. */
  readonly awaitsLeader?: boolean;
  /** What keeps other members out of the cluster, as they reported it, and the write throttle. */
  readonly peerProblems: readonly Problem[];
  /**
   * No leader is known, and for at least an election timeout this node was connected to too few
   * voters for a quorum.
   */
  readonly lacksQuorum: boolean;
  /**
   * Why this node had to discard its former store; `undefined` once it has rebuilt it from the
   * other members.
   */
  readonly rebuildReason: string | undefined;
  /** See {@link import("./disk-space/disk-space.ts").DiskSpace.diskFullReason}. */
  readonly diskFullReason: string | undefined;
  /** Whether its disk is too full to take over leadership (decision 16). */
  readonly isDiskLow?: boolean;
  /** The alarms in the applied state of this node. */
  readonly alarms: readonly Alarm[];
  /** Whether a leader has raised one of them. */
  readonly hasLeaderAlarm?: boolean;
  readonly electionTimeoutMs: number;
}

/** Up to where a member's entries can be archived: all of them are committed and applied. */
export interface ArchivePoint {
  readonly clusterId: ClusterId;
  readonly isLeader: boolean;
  readonly index: LogIndex;
  readonly term: Term;
  /** The rolling hash after that entry (decision 17). */
  readonly hash: number;
  /** The store's revision after that entry. */
  readonly revision: Revision;
}

/** The progress of the corruption check (decision 17). */
export interface CheckStatus {
  /** The time since the disks of all members last agreed, in ms; `undefined` if that is unknown. */
  readonly completeAgoMs: Millis | undefined;
  /** Whether this member leads, and cannot complete the check. */
  readonly isOverdue: boolean;
}
