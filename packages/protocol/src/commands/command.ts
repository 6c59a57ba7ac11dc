import type { ByteString, LogIndex, Revision, Term } from "@holdfast/base";
import type { RangeQuery } from "./query.ts";

/**
 * What can be proposed to the state machine. No operation contains the time or a random choice: the
 * result of applying it depends only on the log.
 *
 * `user` is the client's user while authentication is on. The permission is checked when the
 * operation is applied (decision 41).
 */
export type Operation = { readonly user?: UserName | undefined } & (
  | PutOperation
  | DeleteRangeOperation
  | TxnOperation
  | CompactOperation
  | RaiseRevisionOperation
  | SessionOpenOperation
  | SessionExpireOperation
  | LeaseOperation
  | AlarmOperation
  | AuthOperation
);

/** The UTF-8 bytes of a name, so that names are ordered by their bytes, as in etcd. */
export type UserName = ByteString;
export type RoleName = ByteString;

export interface PutOperation {
  readonly kind: "put";
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  /** 0n: no lease. */
  readonly lease: bigint;
  readonly prevKv: boolean;
  readonly ignoreValue: boolean;
  readonly ignoreLease: boolean;
  /** Attaches the key to a shared lease that lives at least this long. Excludes `lease` and `ignoreLease`. */
  readonly ttlSeconds?: number;
  /**
   * Makes the put an addition: it writes the sum of the key's value and this number, in place of `value`. A key that
   * exists keeps its lease.
   */
  readonly amount?: number;
}

/** Whether a put has no lease and no options, as most puts. */
export function isPlainPut(put: PutOperation): boolean {
  const hasFlags = put.prevKv || put.ignoreValue || put.ignoreLease;
  return put.lease === 0n && !hasFlags && put.ttlSeconds === undefined && put.amount === undefined;
}

export interface DeleteRangeOperation {
  readonly kind: "delete-range";
  readonly key: Uint8Array;
  /** Empty: only `key`. One zero byte: all keys from `key` on. Otherwise the exclusive end. */
  readonly rangeEnd: Uint8Array;
  readonly prevKv: boolean;
}

export interface RangeOperation {
  readonly kind: "range";
  readonly query: RangeQuery;
}

/** An operation in a branch of a transaction. */
export type TxnBranchOperation =
  | PutOperation
  | DeleteRangeOperation
  | RangeOperation
  | TxnOperation;

export interface TxnOperation {
  readonly kind: "txn";
  readonly compares: readonly Compare[];
  readonly success: readonly TxnBranchOperation[];
  readonly failure: readonly TxnBranchOperation[];
}

export type CompareResult = "equal" | "greater" | "less" | "not-equal";

/** A comparison of a transaction. The target determines the type of the operand. */
export type Compare = {
  readonly key: Uint8Array;
  /** Empty: only `key`. Otherwise every key of the range must match. */
  readonly rangeEnd: Uint8Array;
  readonly result: CompareResult;
} & (
  | { readonly target: "version" | "create" | "mod" | "lease"; readonly operand: bigint }
  | { readonly target: "value"; readonly operand: Uint8Array }
  /** The number of keys in the range. No comparison of etcd can detect that a key of a range was deleted. */
  | { readonly target: "count"; readonly operand: bigint }
);

/** Removes the history before `revision`, which becomes the oldest readable revision. */
export interface CompactOperation {
  readonly kind: "compact";
  readonly revision: Revision;
}

/** Sets the store's revision to `revision`, unless it is higher already. The skipped revisions have no changes. */
export interface RaiseRevisionOperation {
  readonly kind: "raise-revision";
  readonly revision: Revision;
}

/**
 * Creates the session of its batch, which has no other operation. It does nothing if the session
 * exists, and fails if the session may have ended (decision 18).
 */
export interface SessionOpenOperation {
  readonly kind: "session-open";
  /**
   * The last entry that the proposing node had applied when it requested the session. Missing
   * in a client's batch: the node adds it.
   */
  readonly appliedIndex?: LogIndex | undefined;
}

/** Ends sessions that are idle, or that their clients have closed. */
export interface SessionExpireOperation {
  readonly kind: "session-expire";
  readonly sessions: readonly SessionEnd[];
}

export interface SessionEnd {
  readonly session: Uint8Array;
  /** The session stays if it has a batch after this entry. */
  readonly idleSince: LogIndex;
  /** The user of the client that has closed the session. The session stays if it belongs to another user. */
  readonly closedBy?: UserName | undefined;
}

/** Operations on leases (decision 13). A lease id is any 64-bit number except 0n. */
export type LeaseOperation =
  | LeaseGrantOperation
  | LeaseRevokeOperation
  | LeaseRenewOperation
  | LeaseCheckpointOperation;

export interface LeaseGrantOperation {
  readonly kind: "lease-grant";
  readonly id: bigint;
  readonly ttlSeconds: number;
}

/** Ends a lease and deletes its keys, in one revision. */
export interface LeaseRevokeOperation {
  readonly kind: "lease-revoke";
  readonly id: bigint;
  /**
   * Set if the leader of `term` found that the lease, last renewed at `renewedIndex`, has expired;
   * `undefined` if a client revokes it.
   */
  readonly expiry: { readonly renewedIndex: LogIndex; readonly term: Term } | undefined;
}

/** Restarts the time to live of each lease. */
export interface LeaseRenewOperation {
  readonly kind: "lease-renew";
  readonly ids: readonly bigint[];
}

/** The remaining time of leases, as the leader measures it. Ignored for leases that were renewed since. */
export interface LeaseCheckpointOperation {
  readonly kind: "lease-checkpoint";
  readonly leases: readonly {
    readonly id: bigint;
    readonly renewedIndex: LogIndex;
    readonly remainingSeconds: number;
  }[];
}

/** Why a cluster refuses writes (decision 16). */
export type AlarmKind = "nospace" | "corrupt";

export interface Alarm {
  /** The member's id, unsigned. Clients may name any id. */
  readonly member: bigint;
  readonly kind: AlarmKind;
}

/**
 * Raises or ends an alarm; repeating the operation changes nothing. Leaders use `leader-raise` and
 * `leader-clear`, clients `activate` and `deactivate`. `leader-clear` does not end a client's alarm.
 */
export interface AlarmOperation {
  readonly kind: "alarm";
  readonly action: "activate" | "deactivate" | "leader-raise" | "leader-clear";
  readonly alarm: Alarm;
}

export type PermissionType = "read" | "write" | "readwrite";

export interface Permission {
  readonly type: PermissionType;
  readonly key: Uint8Array;
  /** As in a range request: empty for `key` alone, a zero byte for no end. */
  readonly rangeEnd: Uint8Array;
}

/** A change of users, roles and permissions (decision 41). */
export interface AuthOperation {
  readonly kind: "auth";
  readonly change: AuthChange;
}

export type AuthChange =
  /** `secret` signs the tokens until authentication is disabled. */
  | { readonly action: "enable"; readonly secret: Uint8Array }
  | { readonly action: "disable" }
  /** `password` is a hash. Empty: the user has no password and cannot log in. */
  | { readonly action: "user-add"; readonly user: UserName; readonly password: Uint8Array }
  | { readonly action: "user-password"; readonly user: UserName; readonly password: Uint8Array }
  | { readonly action: "user-delete"; readonly user: UserName }
  | { readonly action: "user-grant"; readonly user: UserName; readonly role: RoleName }
  | { readonly action: "user-revoke"; readonly user: UserName; readonly role: RoleName }
  | { readonly action: "role-add"; readonly role: RoleName }
  | { readonly action: "role-delete"; readonly role: RoleName }
  | { readonly action: "role-grant"; readonly role: RoleName; readonly permission: Permission }
  | {
      readonly action: "role-revoke";
      readonly role: RoleName;
      readonly range: Pick<Permission, "key" | "rangeEnd">;
    };

/**
 * The payload of a `commands` entry: operations of one session, in order. The operation at position
 * p has the sequence number `firstSequence + p` (decision 29).
 */
export interface CommandBatch {
  /** 16 random bytes. */
  readonly session: Uint8Array;
  readonly firstSequence: number;
  /** The client has received all results below this sequence number, so they can be deleted. */
  readonly ackedBelow: number;
  readonly operations: readonly Operation[];
  /**
   * The user of the client that has sent the batch. Missing if the client has no user, and in a node's own session,
   * whose operations come from many users.
   */
  readonly user?: UserName | undefined;
}

/** Why an operation is not permitted, or a change of users and roles is invalid. */
export type AuthFailure =
  | "user-missing"
  | "permission-denied"
  | "no-root-user"
  | "no-root-role"
  | "invalid-auth-management"
  | "user-exists"
  | "user-not-found"
  | "role-exists"
  | "role-not-found"
  | "role-not-granted"
  | "permission-not-granted"
  | "too-many-names";

/** Why an operation of a committed entry did nothing. The same on every member. */
export type ApplyFailure =
  /**
   * A range in a transaction reads below the compacted revision, or a compaction names a revision
   * that is already compacted.
   */
  | { readonly reason: "compacted"; readonly compactRevision: Revision }
  | { readonly reason: AuthFailure | StateFailure };

type StateFailure =
  /** A put names a lease that does not exist. */
  | "lease-not-found"
  /** A put with `ignoreValue` or `ignoreLease` names a key that does not exist. */
  | "key-not-found"
  /** An addition names a key whose value is not a decimal integer. */
  | "not-an-integer"
  /** The value or the sum of an addition is beyond ±(2^53 - 1). */
  | "overflow"
  /** A range in a transaction, or a compaction, names a revision above the current one. */
  | "future-revision"
  /** The batch's session does not exist or has ended. */
  | "session-expired"
  /** The batch's session belongs to another user, or to a node. */
  | "foreign-session"
  /** The limit of sessions is reached. */
  | "too-many-sessions"
  /** The sequence number is below `ackedBelow`, so the session no longer knows whether it was applied. */
  | "sequence-forgotten"
  /** The sequence number is above the session's window. */
  | "sequence-beyond-window"
  /** A deletion or a transaction would delete more keys than one revision may. */
  | "too-many-deletions"
  /** Puts with `ignoreValue` would copy more bytes than one revision may. */
  | "too-many-copies"
  /** A lease with this id exists. */
  | "lease-exists"
  /** The limit of leases is reached. */
  | "too-many-leases"
  /** The lease already has as many keys as one revision may delete. */
  | "lease-full"
  /** The lease was renewed after a leader found it expired, or the leader has changed. */
  | "expiry-overtaken"
  /** A `NOSPACE` alarm is raised, and the operation needs space. */
  | "no-space"
  /** A `CORRUPT` alarm is raised. */
  | "corrupt"
  /** The limit of alarms is reached. */
  | "too-many-alarms"
  /** The entry's payload is not a valid batch. This is the entry's only result. */
  | "malformed";
