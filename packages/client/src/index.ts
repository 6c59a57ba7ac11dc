export * from "./api.ts";
export { connect, watchNodes } from "./connect.ts";
export { connectAdmin, connectKeyspaces } from "./connect-admin.ts";
export type { CallConstraints } from "./core/calls/call.ts";
export type {
  ClusterMember,
  MembershipChange,
  MembershipChanged,
} from "./core/cluster/cluster-admin.ts";
export { type AdminCall, ClusterAdmin } from "./core/cluster/cluster-admin.ts";
/** @internal */
export { withDescription } from "./core/cluster/cluster-status.ts";
export type {
  FrequentClient,
  FrequentKey,
  NodeLoad,
  OperationCounts,
} from "./core/cluster/node-load.ts";
export type {
  KeysSize,
  MeasureOptions,
  PrefixSize,
  PrefixSizes,
} from "./core/cluster/prefix-sizes.ts";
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
/** @internal */
export { fetchSnapshots } from "./grpc/fetch-snapshots.ts";
export { GrpcKeyspaces, type Placement } from "./grpc/grpc-keyspaces.ts";
/** @internal */
export { findScope, inKeyspace, isRejection, type Scope } from "./grpc/keyspace-scope.ts";
export { environmentUser } from "./grpc/login.ts";
/** @internal */
export { NodeAccess } from "./grpc/node-access.ts";
export { findOtherClusters, otherClustersAmong } from "./grpc/other-clusters.ts";
export {
  type NodeRequest,
  type NodeResponse,
  requestMetrics,
  requestNode,
} from "./grpc/request-node.ts";
/** @internal */
export { SnapshotFileWriter } from "./node/snapshot-file-writer.ts";
