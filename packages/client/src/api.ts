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
} from "./core/call-options.ts";
export type { ClaimOptions, LockOptions } from "./core/claims/claim.ts";
export { Leadership } from "./core/claims/election.ts";
export { Lock } from "./core/claims/lock.ts";
export { CLIENT_LIMITS, type ClientLimits } from "./core/client-limits.ts";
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
export type { ErrorCode } from "./core/error-codes.ts";
export { Holdfast, type KeyspaceOptions } from "./core/holdfast.ts";
export { Entry } from "./core/keys/entry.ts";
export type { BytesLike, DeleteSelector, KeySelector } from "./core/keys/key-selector.ts";
export { type Holder, type LeadOptions, Namespace } from "./core/keys/namespace.ts";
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
} from "./core/keys/operation-response.ts";
export type {
  AddSettings,
  AppendSettings,
  Comparison,
  Lifetime,
  PutSettings,
  RangeSelection,
  TxnRequest,
  TxnRequestOperation,
} from "./core/keys/operations.ts";
export { OutOfBoundsError } from "./core/keys/out-of-bounds-error.ts";
export type { Page, PageOptions } from "./core/keys/page.ts";
export type { TypedTxnRequest, TypedTxnResponse } from "./core/keys/typed-txn.ts";
export { Lease, type LeaseOptions } from "./core/lease.ts";
export { RequestError } from "./core/request-error.ts";
export type { BreakerState, NodeResilience, Resilience } from "./core/resilience/resilience.ts";
export type { TransactionOptions } from "./core/transactions/run-transaction.ts";
export { Transaction } from "./core/transactions/transaction.ts";
export { Change, type ChangeFields } from "./core/watch/change.ts";
export { Mirror, type MirrorOptions } from "./core/watch/mirror.ts";
export { CompactedError, Watch, type WatchOptions } from "./core/watch/watch.ts";
export type { LoginOptions } from "./grpc/login.ts";
export type { AccessOptions, ClientTls } from "./grpc/node-access.ts";
export type { ClientOptions } from "./start-client.ts";
