export { alarmFailure } from "./alarms/alarm-table.ts";
export type { PreparedBatch } from "./applied-entry.ts";
export type { AppliedEvent, PublishedRevisions } from "./apply/publication.ts";
export { type Access, accessOf, KeySet, NOBODY, needsNoUser, type Read } from "./auth/access.ts";
export { type Auth, ROOT, type User } from "./auth/auth-table.ts";
export { decodeBatchHeader, SESSION_ID_BYTES } from "./codec/batch-header.ts";
export { decodeBatch, encodeBatch, levelOfBatch, levelOfOperation } from "./codec/command-codec.ts";
export { MalformedCommandError } from "./codec/message-codec.ts";
export {
  declaredQueries,
  decodePointQueries,
  decodeQueries,
  encodeQueries,
} from "./codec/query-codec.ts";
export { encodeRangeResultsSteps } from "./codec/range-results-steps.ts";
export {
  decodeRangeResults,
  decodeResults,
  encodeRangeResults,
  encodeResults,
  encodeResultsInSteps,
  isReadRefusal,
  type RangeAnswer,
} from "./codec/result-codec.ts";
export type { CollectionPart } from "./collect/collection.ts";
export type {
  Alarm,
  AlarmKind,
  AlarmOperation,
  ApplyFailure,
  AuthChange,
  AuthFailure,
  CommandBatch,
  CompactOperation,
  Compare,
  CompareResult,
  DeleteRangeOperation,
  LeaseCheckpointOperation,
  LeaseOperation,
  LeaseRenewOperation,
  LeaseRevokeOperation,
  Operation,
  Permission,
  PermissionType,
  PutOperation,
  RangeOperation,
  RoleName,
  SessionEnd,
  SessionExpireOperation,
  TxnBranchOperation,
  TxnOperation,
  UserName,
} from "./command.ts";
export { type HashKv, hashKvSteps, hashStateSteps } from "./hash/hash-kv.ts";
export { nextRollingHash } from "./hash/rolling-hash.ts";
export { attachedKeysSteps, type Lease, type LeaseObserver } from "./leases/lease-table.ts";
export {
  type KeyValue,
  type PointQuery,
  pointQuery,
  type RangeQuery,
  type RangeResult,
  type SortOrder,
  type SortTarget,
} from "./query.ts";
export { type HistoryPage, historyPageSteps } from "./read/history-page.ts";
export { pointReadsSteps } from "./read/point-reads.ts";
export { createsKey, type EventWithBefore, prevKvSteps } from "./read/prev-kv.ts";
export { rangePageSteps, rangeSteps } from "./read/range-steps.ts";
export { isReadOnlyTxn, readOnlyTxnSteps } from "./read/read-only-txn.ts";
export { AnswerTooLargeError, REPLY_BYTES_MAX, ResponseBudget } from "./read/response-budget.ts";
export type { StatePoint } from "./read/state-point.ts";
export {
  compactedRefusal,
  describeFailure,
  type ReadRefusal,
  type RefusalCode,
  type RequestRefusal,
} from "./refusal.ts";
export type {
  DeleteRangeResult,
  FailedResult,
  OperationResult,
  PutResult,
  RangeOperationResult,
  TxnResult,
} from "./result.ts";
export type { BlockEvent } from "./rows/block.ts";
export { shortCurrentRow } from "./rows/current-row.ts";
export { exportedRow } from "./rows/exported-row.ts";
export { decodeMeta, type StateMeta } from "./rows/meta-row.ts";
export { restoredRow } from "./rows/restored-row.ts";
export { DamagedRowError } from "./rows/row-decoder.ts";
export {
  isEmptyRange,
  type KeyRange,
  keyRange,
  type RowLayout,
  rowLayout,
} from "./rows/row-layout.ts";
export { resultBytes, storedResult } from "./sessions/entry-results.ts";
export { isNodeSession, newNodeSessionId } from "./sessions/node-session-id.ts";
export { SESSIONS_MAX } from "./sessions/session-table.ts";
export { StateMachine } from "./state-machine.ts";
export type { StateMachineOptions } from "./state-machine-options.ts";
export {
  AUTH_NAME_BYTES_MAX,
  BATCH_ARRAYS_MAX,
  DEFAULT_OPERATION_LIMITS,
  LEASE_IDS_MAX,
  LEASE_TTL_SECONDS_MAX,
  type OperationLimits,
  operationBytes,
  RAISED_REVISION_MAX,
  REQUEST_PARTS_MAX,
  REVISION_DELETIONS_MAX,
  SESSION_WINDOW,
} from "./validate/operation-limits.ts";
export { validateBatch, validateOperation, validateQuery } from "./validate/validate-operation.ts";
