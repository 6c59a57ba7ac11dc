export { Admission, type Caller, QUEUE_FULL_ERRORS } from "./admission/admission.ts";
export { ADMISSION_LIMITS, type AdmissionLimits } from "./admission/admission-limits.ts";
export { KeyspaceShare } from "./admission/keyspace-share.ts";
export { RateLimit } from "./admission/rate-limit.ts";
export {
  RESPONSE_MEMORY_LIMITS,
  ResponseMemoryLimiter,
  type ResponseMemoryLimits,
  type ResponseReservation,
} from "./admission/response-memory-limiter.ts";
export { type CallContext, type ReadContext, ReplicaCalls } from "./call-context.ts";
export { type ClusterMember, ClusterService, type MembershipChange } from "./cluster-service.ts";
export { type ElectedLeader, ElectionService } from "./concurrency/election-service.ts";
export { LockQueue, RecipeRejectedError } from "./concurrency/lock-queue.ts";
export { LockService } from "./concurrency/lock-service.ts";
export { type DegradationLevel, degradationLevel } from "./degradation-level.ts";
export { Executor } from "./executor/executor.ts";
export type { RevisionFloor } from "./forwarding/revision-floor.ts";
export { serveForwarded } from "./forwarding/serve-forwarded.ts";
export { type FrequentClient, frequentClients } from "./frequent-clients.ts";
export { type FrequentKey, frequentKeys } from "./frequent-keys.ts";
export { type HealthFinding, HealthService } from "./health-service.ts";
export { confirmRoot, type Identity, identityProblem, rootProblem } from "./identity.ts";
export { LeaseService } from "./lease-service.ts";
export {
  AlarmService,
  ETCD_CLUSTER_VERSION,
  MaintenanceService,
} from "./maintenance-service.ts";
export {
  firstKey,
  phasesOf,
  type RequestClient,
  type RequestDescription,
  type RequestTimes,
} from "./measured-request.ts";
export { type MeasuredPrefixes, PrefixSizeService } from "./prefix-size-service.ts";
export { RANGE_STREAM_LIMITS, rangeStreamRejection } from "./range-stream.ts";
export {
  DURATION_BUCKETS,
  type OperationCounts,
  RequestMeter,
  type TraceRequest,
} from "./request-meter.ts";
export { Headers } from "./response-header.ts";
export {
  type RequestAudit,
  SESSION_LIMITS,
  type SessionLimits,
  type SessionSink,
  type SessionStartedReply,
} from "./session/session-messages.ts";
export { SessionService } from "./session/session-service.ts";
export { SessionStream } from "./session/session-stream.ts";
export { TakeService } from "./take-service.ts";
export type {
  WatchCreateRequest,
  WatchedEvent,
  WatchLimits,
  WatchOutput,
  WatchRejection,
  WatchSink,
} from "./watch/watch-messages.ts";
export { WATCH_LIMITS, weightOf } from "./watch/watch-messages.ts";
export { type WatchCounts, WatchService } from "./watch/watch-service.ts";
export type { WatchStream } from "./watch/watch-stream.ts";
