// The commands and results that clients and nodes share. The pure packages import them, so this
// folder compiles without Node's types.

export { claimId, isClaimId, isLocalClaimId, localClaimId } from "@holdfast/base";
export { type Bounds, integerOf, sumOf } from "./addition.ts";
export { APPEND_DIGITS, appendSpan, appendStem } from "./append.ts";
export { decodeBatchHeader, SESSION_ID_BYTES } from "./codec/batch-header.ts";
export { decodeBatch, encodeBatch } from "./codec/command-codec.ts";
export { batchOfEntry, datedEntry, type TtlTime, timeOfEntry } from "./codec/entry-time.ts";
export {
  decodeMessage,
  encodeMessage,
  MalformedCommandError,
  NESTING_MAX,
  wholeNumber,
} from "./codec/message-codec.ts";
export { booleanAt, bytesAt, countAt, type Fields, listOf } from "./codec/message-fields.ts";
export {
  declaredQueries,
  decodeQueries,
  encodeQueries,
  encodeQueueQuery,
} from "./codec/query-codec.ts";
export {
  decodeRangeResults,
  decodeResults,
  encodeRangeResults,
  encodeResults,
  isReadRejection,
  type RangeOutcome,
  resultBytes,
} from "./codec/result-codec.ts";
export {
  encodePointResultsSteps,
  encodeRangeResultsSteps,
  encodeResultsSteps,
} from "./codec/results-in-steps.ts";
export {
  type CommandBatch,
  formatOf,
  type LeaseOperation,
  laterOperations,
  newNonce,
  type Operation,
  type OperationResult,
  operationBytes,
} from "./command.ts";
export type { ApplyFailure, AuthFailure, FailedResult } from "./failure.ts";
export { addPrefix, type Prefix } from "./operation-format.ts";
export type { Alarm, AlarmKind, AlarmOperation } from "./operations/alarm.ts";
export {
  type AuthChange,
  type Permission,
  type PermissionType,
  permissionFields,
  type RoleName,
  readPermission,
  type UserName,
} from "./operations/auth.ts";
export type { CompactOperation } from "./operations/compact.ts";
export type { DeleteRangeOperation, DeleteRangeResult } from "./operations/delete-range.ts";
export type { ExpireKeysOperation } from "./operations/expire-keys.ts";
export type { JobAddOperation, JobAddResult } from "./operations/job-add.ts";
export type { ClaimAction, JobClaimOperation } from "./operations/job-claim.ts";
export type { LeaseCheckpointOperation } from "./operations/lease-checkpoint.ts";
export type { LeaseRenewOperation } from "./operations/lease-renew.ts";
export type { LeaseRevokeOperation } from "./operations/lease-revoke.ts";
export { isPlainPut, type PutOperation, type PutResult } from "./operations/put.ts";
export type { QueueChange, QueueOperation, QueueResult, WorkerTerms } from "./operations/queue.ts";
export type { RangeOperation, RangeOperationResult } from "./operations/range.ts";
export type { SessionEnd, SessionExpireOperation } from "./operations/session-expire.ts";
export type { SessionOpenOperation } from "./operations/session-open.ts";
export type { KeyspaceLimits } from "./operations/set-limits.ts";
export type {
  Compare,
  CompareResult,
  TxnBranchOperation,
  TxnOperation,
  TxnResult,
} from "./operations/txn.ts";
export {
  belowSeventhLevel,
  isInRange,
  isOnQueues,
  needsSeventhLevel,
  putsOf,
  sumInByteOrder,
} from "./operations/txn-parts.ts";
export {
  type HashKv,
  type KeyEvent,
  type KeyValue,
  type PointQuery,
  pointQuery,
  type RangeQuery,
  type RangeResult,
  type SortOrder,
  type SortTarget,
} from "./query.ts";
export {
  type ClaimedJob,
  type ClaimsQuery,
  type DeadJobData,
  decodeQueueResult,
  encodeQueueResult,
  type JobData,
  type QueueQuery,
  type QueueQueryResult,
  type QueueSummary,
} from "./queue-query.ts";
export {
  compactedRejection,
  describeFailure,
  futureRejection,
  type ReadRejection,
  type RejectionCode,
  type RequestRejection,
} from "./rejection.ts";
export {
  COARSE_DEADLINES,
  DEADLINES,
  type DeadlineIds,
  deadlineId,
  deadlineOf,
  FIRST_LEGACY_SHARED_ID,
  isDeadlineId,
  isSharedLeaseId,
} from "./shared-lease-ids.ts";
export type { TakeRequest, TakeResult } from "./take-request.ts";
export { duplicateKeyOf } from "./validate/duplicate-keys.ts";
export {
  AUTH_NAME_BYTES_MAX,
  AUTH_NAMES_MAX,
  BATCH_ARRAYS_MAX,
  BCRYPT_COST_MAX,
  DEFAULT_OPERATION_LIMITS,
  LEASE_IDS_MAX,
  LEASE_TTL_SECONDS_MAX,
  OPERATION_OVERHEAD_BYTES,
  type OperationLimits,
  PART_COPIED_BYTES,
  PART_DELETIONS,
  PERMISSIONS_MAX,
  RAISED_REVISION_MAX,
  REQUEST_PARTS_MAX,
  REVISION_COPIED_BYTES_MAX,
  REVISION_DELETIONS_MAX,
  SESSION_WINDOW,
} from "./validate/operation-limits.ts";
export {
  ATTEMPTS_MAX,
  BACKOFF_MS_MAX,
  isQueueName,
  JOB_DEFAULTS,
  JOB_ERROR_BYTES_MAX,
  JOB_FIELD_BYTES_MAX,
  JOB_MS_MAX,
  QUEUE_NAME_BYTES_MAX,
  WORKER_SLOTS_MAX,
} from "./validate/queue-limits.ts";
export {
  type BatchRejection,
  validateBatch,
  validateOperation,
  validateQuery,
} from "./validate/validate-operation.ts";
