export { type ConnectOptions, connect, watchNodes } from "./connect.ts";
export { connectAdmin } from "./connect-admin.ts";
export type { CallTerms } from "./core/call.ts";
export type {
  AddOptions,
  CallOptions,
  DeleteOptions,
  GetOptions,
  ListOptions,
  ListSettings,
  PutOptions,
  RangeOptions,
  ReadOptions,
} from "./core/call-options.ts";
export type { ClaimOptions } from "./core/claims/claim.ts";
export { Leadership } from "./core/claims/election.ts";
export { Lock } from "./core/claims/lock.ts";
export { CLIENT_LIMITS, type ClientLimits } from "./core/client-limits.ts";
export type {
  ClusterMember,
  MembershipChange,
  MembershipChanged,
} from "./core/cluster-admin.ts";
export { type AdminCall, ClusterAdmin } from "./core/cluster-admin.ts";
export type {
  EndpointStatus,
  NodeDescription,
  NodeDown,
  NodeUp,
  StatusSource,
} from "./core/cluster-status.ts";
export { Collection, InvalidValueError } from "./core/collection.ts";
export { Entry } from "./core/entry.ts";
export { Holdfast } from "./core/holdfast.ts";
export type { BytesLike, KeySelector } from "./core/key-selector.ts";
export { Lease, type LeaseOptions } from "./core/lease.ts";
export { Namespace } from "./core/namespace.ts";
export type { FrequentKey, NodeLoad, OperationCounts } from "./core/node-load.ts";
export type {
  AddAnswer,
  CompactAnswer,
  DeleteAnswer,
  PutAnswer,
  RangeAnswer,
  TxnAnswer,
  TxnBranchAnswer,
} from "./core/operation-answer.ts";
export type {
  AddSettings,
  Comparison,
  Lifetime,
  PutSettings,
  RangeSelection,
  TxnRequest,
  TxnRequestOperation,
} from "./core/operations.ts";
export { RequestError } from "./core/request-error.ts";
export type { BreakerState, NodeResilience, Resilience } from "./core/resilience.ts";
export type { TransactionOptions } from "./core/transactions/run-transaction.ts";
export { Transaction } from "./core/transactions/transaction.ts";
export { Mirror, type MirrorOptions } from "./core/watch/mirror.ts";
export { Change, CompactedError, Watch, type WatchOptions } from "./core/watch/watch.ts";
export { AdminEndpoint } from "./grpc/admin-endpoint.ts";
export { AuthEndpoint, type PermissionType, type RolePermission } from "./grpc/auth-endpoint.ts";
export type { EndpointAlarm, EndpointLease } from "./grpc/etcd-endpoint.ts";
export {
  type EndpointCall,
  type EndpointHash,
  type EndpointRead,
  EtcdEndpoint,
  type SnapshotPart,
} from "./grpc/etcd-endpoint.ts";
export type { LogInOptions } from "./grpc/log-in.ts";
export { type AccessOptions, type ClientTls, NodeAccess } from "./grpc/node-access.ts";
export { findOtherClusters, otherClustersAmong } from "./grpc/other-clusters.ts";
export {
  type NodeAnswer,
  type NodeRequest,
  requestMetrics,
  requestNode,
} from "./grpc/request-node.ts";
