import type { ByteString, Revision } from "@holdfast/base";

/** The operation did nothing. */
export interface FailedResult {
  readonly kind: "failed";
  readonly revision: Revision;
  readonly failure: ApplyFailure;
}

/** Why an operation of a committed entry did nothing. The same on every member. */
export type ApplyFailure =
  /**
   * A range in a transaction reads below the compacted revision, or a compaction names a revision
   * that is already compacted.
   */
  | { readonly reason: "compacted"; readonly compactRevision: Revision }
  /** `user` is set if the caller has used up its own share of the leases. */
  | { readonly reason: "too-many-leases"; readonly user?: ByteString }
  /**
   * `position` is that of the addition in the operation's `putsOf`, because its key may be too long
   * for a session to store. `value` is what the key has.
   */
  | { readonly reason: "out-of-bounds"; readonly position: number; readonly value: number }
  | {
      readonly reason: Exclude<
        (typeof FAILURE_REASONS)[number],
        "compacted" | "too-many-leases" | "out-of-bounds"
      >;
    };

/** Encoded as the position in this list, so new reasons are added at the end. */
export const FAILURE_REASONS = [
  /** A put names a lease that does not exist. */
  "lease-not-found",
  /** A put with `ignoreValue` or `ignoreLease` names a key that does not exist. */
  "key-not-found",
  "compacted",
  /** A range in a transaction, or a compaction, names a revision above the current one. */
  "future-revision",
  /** The batch's session does not exist or has ended. */
  "session-expired",
  /** The limit of sessions is reached. */
  "too-many-sessions",
  /**
   * The sequence number is below `ackedBelow`, so the session no longer knows whether it was
   * applied.
   */
  "sequence-forgotten",
  /** The sequence number is above the session's window. */
  "sequence-beyond-window",
  /** The entry's payload is not a valid batch. This is the entry's only result. */
  "malformed",
  /** A deletion or a transaction would delete more keys than one revision may. */
  "too-many-deletions",
  /** A lease with this id exists. */
  "lease-exists",
  /** The limit of leases is reached. */
  "too-many-leases",
  /** The lease already has as many keys as one revision may delete. */
  "lease-full",
  /** The lease was renewed after a leader found it expired, or the leader has changed. */
  "expiry-overtaken",
  /** A `NOSPACE` alarm is raised, and the operation needs space. */
  "no-space",
  /** A `CORRUPT` alarm is raised. */
  "corrupt",
  /** The limit of alarms is reached. */
  "too-many-alarms",
  "user-missing",
  "permission-denied",
  "no-root-user",
  "no-root-role",
  "invalid-auth-management",
  "user-exists",
  "user-not-found",
  "role-exists",
  "role-not-found",
  "role-not-granted",
  "permission-not-granted",
  "too-many-names",
  /** The batch's session belongs to another user, or to a node. */
  "foreign-session",
  /** An addition or a numeric comparison names a key whose value is not a decimal integer. */
  "not-an-integer",
  /** The value or the sum of an addition is beyond ±(2^53 - 1). */
  "overflow",
  /** Puts with `ignoreValue` would copy more bytes than one revision may. */
  "too-many-copies",
  /** The sum of an addition is outside its bounds. */
  "out-of-bounds",
  /** The prefix of an append has a key with the highest possible number. */
  "no-later-key",
  /**
   * A batch with another nonce has used one of the batch's sequence numbers. No copy of the batch
   * has been applied, and none will be.
   */
  "sequence-reused",
  /** The job has ended, timed out, or lost its worker. */
  "claim-lost",
  /** The limit of queues and workers is reached. */
  "too-many-queues",
] as const;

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
