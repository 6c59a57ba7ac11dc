export type { AbortSignalLike } from "./abort.ts";
export { assert, assertNever, InvariantViolation } from "./assert.ts";
export { backoffMs } from "./backoff.ts";
export { BoundedMap } from "./bounded-map.ts";
export { BUILD, buildName, ETCD_VERSION, IS_BUNDLED } from "./build.ts";
export { BytePool, type Grant, type PoolOwner, type Reservation } from "./byte-pool.ts";
export {
  type ByteString,
  compareBytes,
  emptyBytes,
  equalBytes,
  fromByteString,
  sliceByteString,
  toByteString,
  toText,
} from "./bytes.ts";
export {
  claimId,
  isClaimId,
  isClaimKey,
  isLocalClaimId,
  isSdkClaim,
  localClaimId,
} from "./claim-ids.ts";
export { type Cancel, type Clock, continuousOf, type EventLoop } from "./clock.ts";
export { ContinuousClock } from "./continuous-clock.ts";
export { crc32c } from "./crc32c.ts";
export { DivergingRandom } from "./diverging-random.ts";
export {
  addressList,
  addressOf,
  ENDPOINTS_LENGTH_MAX,
  type Endpoint,
  endpointsOf,
  type HostAndPort,
  mainAddress,
  parseEndpoint,
  urlOf,
} from "./endpoint.ts";
export {
  CorruptStoreError,
  codeOf,
  corruptionIn,
  HoldfastError,
  messageOf,
  type Outcome,
  withoutPasswords,
} from "./error.ts";
export { problemOfStatusError } from "./etcd-status-errors.ts";
export {
  type FeatureLevel,
  FIRST_LEVEL,
  NEWEST_LEVEL,
  newerBuildMessage,
  OLDEST_LEVEL,
  SEVENTH_LEVEL,
  skippedReleaseMessage,
} from "./feature-level.ts";
export {
  alternatives,
  byteCount,
  countOf,
  roundedUpTime,
  shellWord,
  type TransferProgress,
  transferText,
} from "./format.ts";
export {
  type BootId,
  type ClusterId,
  FIRST_GROUP,
  type GroupId,
  hexId,
  isWireId,
  type LogIndex,
  type MemberId,
  type Millis,
  type Revision,
  type StoreId,
  type Term,
} from "./ids.ts";
export { keyspaceNameProblem } from "./keyspace-name.ts";
export { LEARNERS_MAX } from "./learners.ts";
export { type LogFields, type Logger, silentLogger } from "./logger.ts";
export { type MemoryUser, TooLittleMemoryError } from "./memory-user.ts";
export { arrayLength, checkMessagePack } from "./message-pack.ts";
export { type Priority, priorityOf } from "./priority.ts";
export {
  FORCED_COMPACTION_CODES,
  type NodeProblems,
  type Problem,
  type ProblemOf,
  withCode,
} from "./problem.ts";
export { problemText } from "./problem-text.ts";
export { below, type Random, randomBytes, randomWireId, SeededRandom } from "./random.ts";
export { RateLimiter } from "./rate-limiter.ts";
export { RenewedMap, RenewedSet } from "./renewed-collections.ts";
export { pauseDeadline, RepeatedTask, TICK_MS } from "./repeated-task.ts";
export {
  allowLaterViews,
  commitPart,
  isFullScan,
  keepHistory,
  needMemory,
  needRows,
  needRowsOrSizes,
  needScan,
  pause,
  pauseIfDue,
  type Row,
  type RowNeed,
  type RowOrSize,
  type RowResponse,
  type RowScan,
  type RowWriter,
  type Steps,
  scannedBytes,
} from "./rows.ts";
export { type ClusterSafety, clusterSafety, type KeyspaceCopies, lastCopies } from "./safety.ts";
export { Semaphore } from "./semaphore.ts";
export { dynamicShare, keyspaceShare } from "./shares.ts";
export { isRevisionJump, startRevision } from "./start-revision.ts";
export { TokenBucket, type TokenRate } from "./token-bucket.ts";
