import { type FeatureLevel, OLDEST_LEVEL, type Random } from "@holdfast/base";
import type { FailedResult } from "./failure.ts";
import type { Formats, OperationFormat, RevisionResult } from "./operation-format.ts";
import { ALARM, type AlarmOperation, type AlarmResult } from "./operations/alarm.ts";
import { AUTH, type AuthOperation, type UserName } from "./operations/auth.ts";
import { COMPACT, type CompactOperation } from "./operations/compact.ts";
import type { DeleteRangeOperation, DeleteRangeResult } from "./operations/delete-range.ts";
import { EXPIRE_DUE, type ExpireDueOperation } from "./operations/expire-due.ts";
import { EXPIRE_KEYS, type ExpireKeysOperation } from "./operations/expire-keys.ts";
import type { JobAddOperation, JobAddResult } from "./operations/job-add.ts";
import type { JobClaimOperation } from "./operations/job-claim.ts";
import { LEASE_CHECKPOINT, type LeaseCheckpointOperation } from "./operations/lease-checkpoint.ts";
import { LEASE_GRANT, type LeaseGrantOperation } from "./operations/lease-grant.ts";
import {
  LEASE_RENEW,
  type LeaseRenewOperation,
  type LeaseRenewResult,
} from "./operations/lease-renew.ts";
import {
  LEASE_REVOKE,
  type LeaseRevokeOperation,
  type LeaseRevokeResult,
} from "./operations/lease-revoke.ts";
import { PUT, type PutOperation, type PutResult } from "./operations/put.ts";
import type { QueueOperation, QueueResult } from "./operations/queue.ts";
import { RAISE_REVISION, type RaiseRevisionOperation } from "./operations/raise-revision.ts";
import type { RangeOperation, RangeOperationResult } from "./operations/range.ts";
import { SESSION_EXPIRE, type SessionExpireOperation } from "./operations/session-expire.ts";
import { SESSION_OPEN, type SessionOpenOperation } from "./operations/session-open.ts";
import { SET_LIMITS, type SetLimitsOperation } from "./operations/set-limits.ts";
import { BRANCH_FORMATS, type TxnOperation, type TxnResult } from "./operations/txn.ts";
import { OPERATION_OVERHEAD_BYTES } from "./validate/operation-limits.ts";

/**
 * What can be proposed to the state machine. The result of applying it depends only on the log.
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
  | LeaseGrantOperation
  | LeaseRevokeOperation
  | LeaseRenewOperation
  | LeaseCheckpointOperation
  | AlarmOperation
  | AuthOperation
  | SetLimitsOperation
  | ExpireKeysOperation
  | ExpireDueOperation
  | JobAddOperation
  | JobClaimOperation
  | QueueOperation
);

/**
 * The result of one operation. `revision` is the store's revision after the operation. Inside a
 * transaction it increases with the first write, as in etcd.
 */
export type OperationResult =
  | PutResult
  | DeleteRangeResult
  | TxnResult
  | RevisionResult<"compact">
  | RevisionResult<"raise-revision">
  | RevisionResult<"session-open">
  | RevisionResult<"session-expire">
  | RevisionResult<"lease-grant">
  | LeaseRevokeResult
  | LeaseRenewResult
  | RevisionResult<"lease-checkpoint">
  | AlarmResult
  | RevisionResult<"auth">
  | RevisionResult<"set-limits">
  | RevisionResult<"expire-keys">
  | RevisionResult<"expire-due">
  | JobAddResult
  | RevisionResult<"job-claim">
  | QueueResult
  | FailedResult
  | ResponseGoneResult;

type AnyOperation = Operation | RangeOperation;
export type AnyResult = OperationResult | RangeOperationResult;

/** The table of all operations. */
export const FORMATS: Formats<AnyOperation, AnyResult> = {
  ...BRANCH_FORMATS,
  compact: COMPACT,
  "raise-revision": RAISE_REVISION,
  "session-open": SESSION_OPEN,
  "session-expire": SESSION_EXPIRE,
  "lease-grant": LEASE_GRANT,
  "lease-revoke": LEASE_REVOKE,
  "lease-renew": LEASE_RENEW,
  "lease-checkpoint": LEASE_CHECKPOINT,
  alarm: ALARM,
  auth: AUTH,
  "set-limits": SET_LIMITS,
  "expire-keys": EXPIRE_KEYS,
  "expire-due": EXPIRE_DUE,
};

/** The formats of the operations that a batch may have. */
export const BATCH_FORMATS = Object.values(FORMATS).filter(
  (format) => format !== FORMATS.range,
) as readonly OperationFormat<Operation, OperationResult>[];

/**
 * The operation was applied at `revision`, but its result is lost: it was too large to be returned,
 * or to be kept for a retry (decision 29).
 */
export type ResponseGoneResult = RevisionResult<"answer-gone">;

export type LeaseOperation = Extract<Operation, { readonly kind: `lease-${string}` }>;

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
   * The user of the client that has sent the batch. Missing if the client has no user, and in a
   * node's own session, whose operations come from many users.
   */
  readonly user?: UserName | undefined;
  /**
   * A random number from 1 to 2^32 - 1 that only the retries of this batch share. It tells them
   * from a batch that a copy of the process has sent with the same sequence numbers. From feature
   * level 7 on.
   */
  readonly nonce?: number | undefined;
}

export function newNonce(random: Random): number {
  return random.uint32() || 1;
}

export function formatOf(kind: AnyOperation["kind"]): OperationFormat<AnyOperation, AnyResult> {
  // V8 cannot inline through the table, which would slow a plain put by 4 per cent.
  return kind === "put" ? PUT : FORMATS[kind];
}

/** The size of an operation for the limits: its keys and values, and an overhead for each part. */
export function operationBytes(operation: AnyOperation): number {
  return OPERATION_OVERHEAD_BYTES + formatOf(operation.kind).bytes(operation);
}

/** The feature level of each operation that the first level lacks. */
export function laterOperations(): Partial<Record<Operation["kind"], FeatureLevel>> {
  const later = Object.entries(FORMATS).filter(([, { level }]) => level > OLDEST_LEVEL);
  return Object.fromEntries(later.map(([kind, { level }]) => [kind, level]));
}
