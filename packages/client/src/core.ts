// The client without gRPC, for use with another transport.

export { linkSignals, onAbort } from "./core/base/abort-signals.ts";
export { CLIENT_LIMITS, type ClientLimits } from "./core/base/client-limits.ts";
export type { ErrorCode } from "./core/base/error-codes.ts";
export { BOOLEAN, checkFields, isRecord, rule } from "./core/base/fields.ts";
export { abortedError, invalidArgument, RequestError } from "./core/base/request-error.ts";
export { TIMEOUT_MS_MAX } from "./core/calls/call.ts";
export { Entry } from "./core/calls/entry.ts";
export type { TxnRequestOperation } from "./core/calls/operations.ts";
export { within } from "./core/calls/waiting.ts";
export type { ClusterMember } from "./core/cluster/cluster-admin.ts";
export type { KeyspaceDescription } from "./core/cluster/keyspaces.ts";
export {
  describeStep,
  type MemberState,
  type MemberStep,
  nextMemberStep,
  planMembers,
  takeMemberStep,
  type WantedNode,
} from "./core/cluster/member-plan.ts";
export { SessionClient } from "./core/connection/session-client.ts";
export type {
  RequestFrame,
  SessionFrame,
  SessionReply,
  SessionStream,
  SessionStreamHandlers,
  SessionTransport,
  StartFrame,
} from "./core/connection/session-transport.ts";
export { Holdfast } from "./core/holdfast.ts";
export type { Job } from "./core/job.ts";
export type { Lock } from "./core/locks/lock.ts";
export type { Namespace } from "./core/namespace.ts";
export type { DeadJob } from "./core/queues/queue-status.ts";
export type { Worker, WorkerOptions } from "./core/queues/worker.ts";
export type { Transaction } from "./core/transaction.ts";
export type { Change } from "./core/watches/change.ts";
export type { Mirror } from "./core/watches/mirror.ts";
export { CompactedError, Watch } from "./core/watches/watch.ts";
export { WatchPool } from "./core/watches/watch-pool.ts";
export type {
  ReportedChange,
  WatchFailure,
  WatchRequest,
  WatchStream,
  WatchStreamListener,
  WatchTransport,
} from "./core/watches/watch-transport.ts";
export { saveFile } from "./node/snapshot-file-writer.ts";
export {
  CLIENT_FIELDS,
  type ClientOptions,
  startClient,
  type Transports,
} from "./node/start-client.ts";
