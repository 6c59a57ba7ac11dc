// The client's argument and result types. The package `holdfast` exports it too, so it must not
// load gRPC.

export type {
  NodeProblems,
  Outcome,
  Priority,
  Problem,
  Revision,
} from "@holdfast/protocol/runtime";
export type { ConnectOptions } from "./connect.ts";
export { CLIENT_LIMITS, type ClientLimits } from "./core/base/client-limits.ts";
export type { ErrorCode } from "./core/base/error-codes.ts";
export { RequestError } from "./core/base/request-error.ts";
export type {
  AddOptions,
  AppendOptions,
  CallOptions,
  DeleteOptions,
  GetOptions,
  ListOptions,
  ListSettings,
  PutIfAbsentOptions,
  PutOptions,
  RangeOptions,
  ReadOptions,
} from "./core/calls/call-options.ts";
export { Entry } from "./core/calls/entry.ts";
export type { BytesLike, DeleteSelector, KeySelector } from "./core/calls/key-selector.ts";
export type {
  AddResponse,
  AppendResponse,
  CompactResponse,
  DeleteResponse,
  PutIfAbsentResponse,
  PutResponse,
  RangeResponse,
  TxnBranchResponse,
  TxnResponse,
} from "./core/calls/operation-response.ts";
export type {
  AddSettings,
  AppendSettings,
  Comparison,
  Lifetime,
  PutSettings,
  RangeSelection,
  TxnRequest,
  TxnRequestOperation,
} from "./core/calls/operations.ts";
export { OutOfBoundsError } from "./core/calls/out-of-bounds-error.ts";
export type { TypedTxnRequest, TypedTxnResponse } from "./core/calls/typed-txn.ts";
export type {
  DegradedNodeReport,
  EndpointStatus,
  NodeDescription,
  NodeDown,
  NodeUp,
  SnapshotTransferReport,
  StatusSource,
} from "./core/cluster/cluster-status.ts";
export type {
  KeyspaceCall,
  KeyspaceDescription,
  KeyspaceSettings,
  Keyspaces,
} from "./core/cluster/keyspaces.ts";
export { Collection } from "./core/collections/collection.ts";
export { CollectionMirror } from "./core/collections/collection-mirror.ts";
export { type CollectionChange, CollectionWatch } from "./core/collections/collection-watch.ts";
export { InvalidValueError } from "./core/collections/invalid-value-error.ts";
export type {
  CollectionEntry,
  CollectionOptions,
  CollectionRange,
} from "./core/collections/record-format.ts";
export { TransactionCollection } from "./core/collections/transaction-collection.ts";
export type { Update } from "./core/collections/value-codec.ts";
export type { AccessOptions, ClientTls, LoginOptions } from "./core/connection/access-options.ts";
export type { BreakerState, NodeResilience, Resilience } from "./core/connection/resilience.ts";
export { Holdfast, type KeyspaceOptions } from "./core/holdfast.ts";
export { Job } from "./core/job.ts";
export type { Page, PageOptions } from "./core/keys/page.ts";
export { Lease, type LeaseOptions } from "./core/leases/lease.ts";
export type { ClaimOptions, LockOptions } from "./core/locks/claim.ts";
export { Leadership } from "./core/locks/election.ts";
export { Lock } from "./core/locks/lock.ts";
export { type Holder, type LeadOptions, Namespace } from "./core/namespace.ts";
export { type DeadJobSelector, type JobOptions, Queue } from "./core/queue.ts";
export type { AddedJob, JobSettings } from "./core/queues/job-format.ts";
export type { DeadJob, JobCounts, QueueStatus } from "./core/queues/queue-status.ts";
export { TransactionQueue } from "./core/queues/transaction-queue.ts";
export { UnrecoverableError } from "./core/queues/unrecoverable-error.ts";
export { type FailedAttempt, Worker, type WorkerOptions } from "./core/queues/worker.ts";
export { Transaction } from "./core/transaction.ts";
export type { TransactionOptions } from "./core/transactions/run-transaction.ts";
export { Change, type ChangeFields } from "./core/watches/change.ts";
export { Mirror, type MirrorOptions } from "./core/watches/mirror.ts";
export { CompactedError, Watch, type WatchOptions } from "./core/watches/watch.ts";
export type { ClientOptions } from "./node/start-client.ts";
