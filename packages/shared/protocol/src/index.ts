export { withCommonKvMessages } from "./etcd/common-kv-messages.ts";
export {
  decodeStoredLease,
  decodeStoredPair,
  decodeStoredPermissions,
  decodeStoredUser,
  encodeStoredEvent,
  encodeStoredLease,
} from "./etcd/database-codec.ts";
export {
  decodeCompaction,
  decodeDeleteRange,
  decodePut,
  decodeRange,
  decodeTxn,
  isSerializableTxn,
} from "./etcd/kv-request-codec.ts";
export {
  encodeDeleteRange,
  encodeHeader,
  encodeKeyValue,
  encodePut,
  encodeRange,
  encodeTxn,
} from "./etcd/kv-response-codec.ts";
export {
  decodeLeaseGrant,
  decodeLeaseId,
  encodeLeaseGrant,
  encodeLeaseKeepAlive,
  encodeLeases,
  encodeLeaseTimeToLive,
} from "./etcd/lease-codec.ts";
export {
  type AlarmRequest,
  decodeAlarmRequest,
  decodeHashKv,
  encodeAlarms,
  encodeHashKv,
} from "./etcd/maintenance-codec.ts";
export { RejectedRequestError } from "./etcd/rejected-request.ts";
export { checkParts, MessageForms } from "./etcd/request-parts.ts";
export { responseRevision, txnReplyRevision } from "./etcd/response-revision.ts";
export { wholeNumberOf } from "./etcd/safe-integer.ts";
export {
  invalid,
  precondition,
  statusOfError,
  statusOfFailure,
  statusOfRejection,
  statusOfResult,
  unexpectedStatus,
  type WireStatus,
} from "./etcd/status-codec.ts";
export { txnRequestSteps } from "./etcd/txn-request-steps.ts";
export {
  decodeWatchCreate,
  encodeWatchResponse,
  isNodeFull,
  withoutAdvice,
} from "./etcd/watch-codec.ts";
export { encodeEvent, encodeWatchHead } from "./etcd/watch-events.ts";
export { CLIENT_DEFINITION, PEER_DEFINITION } from "./generated/definitions.ts";
export type { AuthHandlers } from "./generated/etcdserverpb/Auth.ts";
export type { ClusterHandlers } from "./generated/etcdserverpb/Cluster.ts";
export type { DowngradeRequest__Output as WireDowngradeRequest } from "./generated/etcdserverpb/DowngradeRequest.ts";
export type { KVHandlers } from "./generated/etcdserverpb/KV.ts";
export type { LeaseHandlers } from "./generated/etcdserverpb/Lease.ts";
export type { LeaseKeepAliveRequest__Output as WireKeepAliveRequest } from "./generated/etcdserverpb/LeaseKeepAliveRequest.ts";
export type { LeaseKeepAliveResponse as WireKeepAliveResponse } from "./generated/etcdserverpb/LeaseKeepAliveResponse.ts";
export type { MaintenanceHandlers } from "./generated/etcdserverpb/Maintenance.ts";
export type { Member as WireMember } from "./generated/etcdserverpb/Member.ts";
export type { RangeStreamResponse as WireRangeStreamResponse } from "./generated/etcdserverpb/RangeStreamResponse.ts";
export type { ResponseHeader as WireHeader } from "./generated/etcdserverpb/ResponseHeader.ts";
export type { WatchHandlers } from "./generated/etcdserverpb/Watch.ts";
export type { WatchRequest__Output as WireWatchRequest } from "./generated/etcdserverpb/WatchRequest.ts";
export type { WatchResponse as WireWatchResponse } from "./generated/etcdserverpb/WatchResponse.ts";
export type { HealthHandlers } from "./generated/grpc/health/v1/Health.ts";
export type { HealthCheckRequest__Output as WireHealthRequest } from "./generated/grpc/health/v1/HealthCheckRequest.ts";
export type { HealthCheckResponse as WireHealth } from "./generated/grpc/health/v1/HealthCheckResponse.ts";
export type { AdminClient, AdminHandlers } from "./generated/holdfast/v1/Admin.ts";
export type {
  AdminMember as WireAdminMember,
  AdminMember__Output as WireAdminMemberRead,
} from "./generated/holdfast/v1/AdminMember.ts";
export type {
  ChangeMembershipRequest as WireMembershipRequest,
  ChangeMembershipRequest__Output as WireMembershipRequestRead,
} from "./generated/holdfast/v1/ChangeMembershipRequest.ts";
export type {
  DescribeLoadReply,
  DescribeLoadReply__Output,
} from "./generated/holdfast/v1/DescribeLoadReply.ts";
export type {
  KeyspaceDescription as WireKeyspace,
  KeyspaceDescription__Output as WireKeyspaceRead,
} from "./generated/holdfast/v1/KeyspaceDescription.ts";
export type {
  KeyspaceSettings as WireKeyspaceSettings,
  KeyspaceSettings__Output as WireKeyspaceSettingsRead,
} from "./generated/holdfast/v1/KeyspaceSettings.ts";
export type { KeyspacesClient, KeyspacesHandlers } from "./generated/holdfast/v1/Keyspaces.ts";
export type { KVHandlers as TxnCallHandlers } from "./generated/holdfast/v1/KV.ts";
export type { ListKeyspacesReply__Output as WireKeyspaceList } from "./generated/holdfast/v1/ListKeyspacesReply.ts";
export type { MeasurePrefixesReply__Output } from "./generated/holdfast/v1/MeasurePrefixesReply.ts";
export type { QueueHandlers } from "./generated/holdfast/v1/Queue.ts";
export type { RecoveryPlan__Output as WireRecoveryPlan } from "./generated/holdfast/v1/RecoveryPlan.ts";
export type { RestoreKeyspaceReply__Output as WireRestoreReply } from "./generated/holdfast/v1/RestoreKeyspaceReply.ts";
export type { RestoreKeyspaceRequest__Output as WireRestoreRequest } from "./generated/holdfast/v1/RestoreKeyspaceRequest.ts";
export type { RestoreStart as WireRestoreStart } from "./generated/holdfast/v1/RestoreStart.ts";
export type { SessionClient, SessionHandlers } from "./generated/holdfast/v1/Session.ts";
export type { SessionFrame, SessionFrame__Output } from "./generated/holdfast/v1/SessionFrame.ts";
export type { SessionReply, SessionReply__Output } from "./generated/holdfast/v1/SessionReply.ts";
export type { ProtoGrpcType as KeyspacesProtocol } from "./generated/keyspaces.ts";
export type { ProtoGrpcType as EtcdProtocol } from "./generated/rpc.ts";
export type { ElectionHandlers } from "./generated/v3electionpb/Election.ts";
export type { LeaderKey__Output as WireLeaderKey } from "./generated/v3electionpb/LeaderKey.ts";
export type { LeaderResponse as WireLeaderResponse } from "./generated/v3electionpb/LeaderResponse.ts";
export type { LockHandlers } from "./generated/v3lockpb/Lock.ts";
export { decodeNodeProblems, encodeNodeProblems, type WireNodeProblems } from "./problem-codec.ts";
export {
  encodeAddedJob,
  encodeDeadJobs,
  encodeQueues,
  encodeTakeReply,
  QUEUE_CALLS,
} from "./queue-call-codec.ts";
export { detailsAsJson } from "./status-details.ts";
export { checkSums, decodeTxnCall, encodeTxnReply, statusOfBounds } from "./txn-call-codec.ts";
