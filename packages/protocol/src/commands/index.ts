// The commands and results that clients and nodes share. The pure packages import them, so this folder compiles
// without Node's types.

export { sumOf } from "./addition.ts";
export { permissionFields, readPermission } from "./codec/auth-codec.ts";
export { decodeBatchHeader, SESSION_ID_BYTES } from "./codec/batch-header.ts";
export { decodeBatch, encodeBatch } from "./codec/command-codec.ts";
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
} from "./codec/query-codec.ts";
export {
  decodeRangeResults,
  decodeResults,
  encodeRangeResults,
  encodeResults,
  isReadRefusal,
  type RangeAnswer,
} from "./codec/result-codec.ts";
export {
  encodePointResultsSteps,
  encodeRangeResultsSteps,
  encodeResultsSteps,
} from "./codec/results-in-steps.ts";
export {
  type Alarm,
  type AlarmKind,
  type AlarmOperation,
  type ApplyFailure,
  type AuthChange,
  type AuthFailure,
  type CommandBatch,
  type CompactOperation,
  type Compare,
  type CompareResult,
  type DeleteRangeOperation,
  isPlainPut,
  type LeaseCheckpointOperation,
  type LeaseOperation,
  type LeaseRenewOperation,
  type LeaseRevokeOperation,
  type Operation,
  type Permission,
  type PermissionType,
  type PutOperation,
  type RangeOperation,
  type RoleName,
  type SessionEnd,
  type SessionExpireOperation,
  type SessionOpenOperation,
  type TxnBranchOperation,
  type TxnOperation,
  type UserName,
} from "./command.ts";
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
  compactedRefusal,
  describeFailure,
  futureRefusal,
  type ReadRefusal,
  type RefusalCode,
  type RequestRefusal,
} from "./refusal.ts";
export {
  type DeleteRangeResult,
  type FailedResult,
  type LeaseResult,
  type OperationResult,
  type PutResult,
  type RangeOperationResult,
  resultBytes,
  type TxnResult,
} from "./result.ts";
export {
  AUTH_NAME_BYTES_MAX,
  AUTH_NAMES_MAX,
  BATCH_ARRAYS_MAX,
  BCRYPT_COST_MAX,
  DEFAULT_OPERATION_LIMITS,
  LEASE_IDS_MAX,
  LEASE_TTL_SECONDS_MAX,
  type OperationLimits,
  operationBytes,
  PART_COPIED_BYTES,
  PART_DELETIONS,
  PERMISSIONS_MAX,
  RAISED_REVISION_MAX,
  REQUEST_PARTS_MAX,
  REVISION_COPIED_BYTES_MAX,
  REVISION_DELETIONS_MAX,
  SESSION_WINDOW,
} from "./validate/operation-limits.ts";
export { validateBatch, validateOperation, validateQuery } from "./validate/validate-operation.ts";
