export { changesJobs, onlyNeedsSpace, type PreparedBatch } from "./applied-entry.ts";
export type { ImportedPart } from "./apply/apply-import.ts";
export type { AppliedEvent, PublishedRevisions } from "./apply/publication.ts";
export { type Access, KeySet, NOBODY, type Read } from "./auth/access.ts";
export { type Auth, ROOT, type User } from "./auth/auth-table.ts";
export type { CollectionPart } from "./collect/collection.ts";
export { type CompactionEstimate, HistorySurvey } from "./collect/history-survey.ts";
export { hashKvSteps, hashStateSteps } from "./hash/hash-kv.ts";
export { queueDrift } from "./hash/queue-drift.ts";
export { nextRollingHash } from "./hash/rolling-hash.ts";
export { KEY_INDEX_LIMITS, type KeyIndexLimits } from "./key-index/key-index-limits.ts";
export { DueKeys } from "./leases/due-keys.ts";
export {
  attachedKeysSteps,
  attachWindowMs,
  endBytes,
  LEASES_MAX,
  type Lease,
  type LeaseObserver,
} from "./leases/lease-table.ts";
export { SearchedRanges } from "./leases/searched-ranges.ts";
export { ITEM_BYTES } from "./limits/revision-memory.ts";
export { accessOf, alarmFailure, needsNoUser, needsSpace } from "./operation-table.ts";
export { queueQuerySteps } from "./queues/query-steps.ts";
export {
  addFigures,
  type QueueFigures,
  QueueSurvey,
  type QueueSurveyResult,
} from "./queues/queue-survey.ts";
export { JOB_EVENTS } from "./queues/queue-table.ts";
export { type Registration, registrationSteps } from "./queues/registration-steps.ts";
export { type HistoryPage, historyPageSteps } from "./read/history-page.ts";
export { pointReadsSteps } from "./read/point-reads.ts";
export { createsKey, type EventWithPrevious, prevKvSteps } from "./read/prev-kv.ts";
export { rangePageSteps, rangeSteps } from "./read/range-steps.ts";
export { isReadOnlyTxn, readOnlyTxnSteps } from "./read/read-only-txn.ts";
export { REPLY_BYTES_MAX, ResponseBudget, ResponseTooLargeError } from "./read/response-budget.ts";
export type { StatePoint } from "./read/state-point.ts";
export type { BlockEvent } from "./rows/block.ts";
export { type ExportedRow, exportedRow, jobsInRow } from "./rows/exported-row.ts";
export { decodeMeta, type StateMeta } from "./rows/meta-row.ts";
export { restoredRow } from "./rows/restored-row.ts";
export { CorruptRowError, RowDecoder } from "./rows/row-decoder.ts";
export {
  isEmptyRange,
  type KeyRange,
  keyRange,
  type RowLayout,
  rowLayout,
} from "./rows/row-layout.ts";
export { resumeTtlClock } from "./rows/ttl-clock-row.ts";
export { storedResult } from "./sessions/entry-results.ts";
export { isNodeSession, newNodeSessionId } from "./sessions/node-session-id.ts";
export { SESSIONS_MAX } from "./sessions/session-table.ts";
export { PrefixScan } from "./sizes/prefix-scan.ts";
export {
  PREFIX_BYTES_MAX,
  type PrefixQuery,
  type PrefixSize,
  type PrefixSizes,
  type Size,
} from "./sizes/prefix-tally.ts";
export { StateMachine } from "./state-machine.ts";
export type { StateMachineOptions } from "./state-machine-options.ts";
export type { StoreCounts } from "./store-counts.ts";
