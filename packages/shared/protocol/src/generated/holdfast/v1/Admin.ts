// Original file: proto/holdfast/v1/admin.proto

import type * as grpc from '@grpc/grpc-js'
import type { MethodDefinition } from '@grpc/proto-loader'
import type { ChangeMembershipReply as _holdfast_v1_ChangeMembershipReply, ChangeMembershipReply__Output as _holdfast_v1_ChangeMembershipReply__Output } from '../../holdfast/v1/ChangeMembershipReply.ts';
import type { ChangeMembershipRequest as _holdfast_v1_ChangeMembershipRequest, ChangeMembershipRequest__Output as _holdfast_v1_ChangeMembershipRequest__Output } from '../../holdfast/v1/ChangeMembershipRequest.ts';
import type { DescribeLoadReply as _holdfast_v1_DescribeLoadReply, DescribeLoadReply__Output as _holdfast_v1_DescribeLoadReply__Output } from '../../holdfast/v1/DescribeLoadReply.ts';
import type { DescribeLoadRequest as _holdfast_v1_DescribeLoadRequest, DescribeLoadRequest__Output as _holdfast_v1_DescribeLoadRequest__Output } from '../../holdfast/v1/DescribeLoadRequest.ts';
import type { DescribeNodeReply as _holdfast_v1_DescribeNodeReply, DescribeNodeReply__Output as _holdfast_v1_DescribeNodeReply__Output } from '../../holdfast/v1/DescribeNodeReply.ts';
import type { DescribeNodeRequest as _holdfast_v1_DescribeNodeRequest, DescribeNodeRequest__Output as _holdfast_v1_DescribeNodeRequest__Output } from '../../holdfast/v1/DescribeNodeRequest.ts';
import type { ExplainHealingReply as _holdfast_v1_ExplainHealingReply, ExplainHealingReply__Output as _holdfast_v1_ExplainHealingReply__Output } from '../../holdfast/v1/ExplainHealingReply.ts';
import type { ExplainHealingRequest as _holdfast_v1_ExplainHealingRequest, ExplainHealingRequest__Output as _holdfast_v1_ExplainHealingRequest__Output } from '../../holdfast/v1/ExplainHealingRequest.ts';
import type { GetClusterFileReply as _holdfast_v1_GetClusterFileReply, GetClusterFileReply__Output as _holdfast_v1_GetClusterFileReply__Output } from '../../holdfast/v1/GetClusterFileReply.ts';
import type { GetClusterFileRequest as _holdfast_v1_GetClusterFileRequest, GetClusterFileRequest__Output as _holdfast_v1_GetClusterFileRequest__Output } from '../../holdfast/v1/GetClusterFileRequest.ts';
import type { ListMembersReply as _holdfast_v1_ListMembersReply, ListMembersReply__Output as _holdfast_v1_ListMembersReply__Output } from '../../holdfast/v1/ListMembersReply.ts';
import type { ListMembersRequest as _holdfast_v1_ListMembersRequest, ListMembersRequest__Output as _holdfast_v1_ListMembersRequest__Output } from '../../holdfast/v1/ListMembersRequest.ts';
import type { MoveLeaderReply as _holdfast_v1_MoveLeaderReply, MoveLeaderReply__Output as _holdfast_v1_MoveLeaderReply__Output } from '../../holdfast/v1/MoveLeaderReply.ts';
import type { MoveLeaderRequest as _holdfast_v1_MoveLeaderRequest, MoveLeaderRequest__Output as _holdfast_v1_MoveLeaderRequest__Output } from '../../holdfast/v1/MoveLeaderRequest.ts';
import type { StopNodeReply as _holdfast_v1_StopNodeReply, StopNodeReply__Output as _holdfast_v1_StopNodeReply__Output } from '../../holdfast/v1/StopNodeReply.ts';
import type { StopNodeRequest as _holdfast_v1_StopNodeRequest, StopNodeRequest__Output as _holdfast_v1_StopNodeRequest__Output } from '../../holdfast/v1/StopNodeRequest.ts';

/**
 * The administration of a cluster. Any node accepts any call and forwards it to the leader.
 * 
 * The trailing metadata of an error adds details to its status: `holdfast-code`, a stable code such as
 * LEARNER_NOT_READY; `holdfast-outcome`, "not-applied", "applied" or "unknown"; `holdfast-retryable`, "true" or "false".
 */
export interface AdminClient extends grpc.Client {
  /**
   * Responds when the change is committed. An added voter is then a learner, which becomes a voter
   * automatically when it has caught up. Its node may start before or after the call.
   */
  ChangeMembership(argument: _holdfast_v1_ChangeMembershipRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_ChangeMembershipReply__Output>): grpc.ClientUnaryCall;
  ChangeMembership(argument: _holdfast_v1_ChangeMembershipRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_holdfast_v1_ChangeMembershipReply__Output>): grpc.ClientUnaryCall;
  ChangeMembership(argument: _holdfast_v1_ChangeMembershipRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_ChangeMembershipReply__Output>): grpc.ClientUnaryCall;
  ChangeMembership(argument: _holdfast_v1_ChangeMembershipRequest, callback: grpc.requestCallback<_holdfast_v1_ChangeMembershipReply__Output>): grpc.ClientUnaryCall;
  /**
   * Responds when the change is committed. An added voter is then a learner, which becomes a voter
   * automatically when it has caught up. Its node may start before or after the call.
   */
  changeMembership(argument: _holdfast_v1_ChangeMembershipRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_ChangeMembershipReply__Output>): grpc.ClientUnaryCall;
  changeMembership(argument: _holdfast_v1_ChangeMembershipRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_holdfast_v1_ChangeMembershipReply__Output>): grpc.ClientUnaryCall;
  changeMembership(argument: _holdfast_v1_ChangeMembershipRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_ChangeMembershipReply__Output>): grpc.ClientUnaryCall;
  changeMembership(argument: _holdfast_v1_ChangeMembershipRequest, callback: grpc.requestCallback<_holdfast_v1_ChangeMembershipReply__Output>): grpc.ClientUnaryCall;
  
  /**
   * Returns how busy the node is that receives the call. Counters begin at the start of its process, so the difference of two replies
   * shows what happened between them.
   */
  DescribeLoad(argument: _holdfast_v1_DescribeLoadRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_DescribeLoadReply__Output>): grpc.ClientUnaryCall;
  DescribeLoad(argument: _holdfast_v1_DescribeLoadRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_holdfast_v1_DescribeLoadReply__Output>): grpc.ClientUnaryCall;
  DescribeLoad(argument: _holdfast_v1_DescribeLoadRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_DescribeLoadReply__Output>): grpc.ClientUnaryCall;
  DescribeLoad(argument: _holdfast_v1_DescribeLoadRequest, callback: grpc.requestCallback<_holdfast_v1_DescribeLoadReply__Output>): grpc.ClientUnaryCall;
  /**
   * Returns how busy the node is that receives the call. Counters begin at the start of its process, so the difference of two replies
   * shows what happened between them.
   */
  describeLoad(argument: _holdfast_v1_DescribeLoadRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_DescribeLoadReply__Output>): grpc.ClientUnaryCall;
  describeLoad(argument: _holdfast_v1_DescribeLoadRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_holdfast_v1_DescribeLoadReply__Output>): grpc.ClientUnaryCall;
  describeLoad(argument: _holdfast_v1_DescribeLoadRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_DescribeLoadReply__Output>): grpc.ClientUnaryCall;
  describeLoad(argument: _holdfast_v1_DescribeLoadRequest, callback: grpc.requestCallback<_holdfast_v1_DescribeLoadReply__Output>): grpc.ClientUnaryCall;
  
  /**
   * Describes the node that receives the call, without contacting other nodes.
   */
  DescribeNode(argument: _holdfast_v1_DescribeNodeRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_DescribeNodeReply__Output>): grpc.ClientUnaryCall;
  DescribeNode(argument: _holdfast_v1_DescribeNodeRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_holdfast_v1_DescribeNodeReply__Output>): grpc.ClientUnaryCall;
  DescribeNode(argument: _holdfast_v1_DescribeNodeRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_DescribeNodeReply__Output>): grpc.ClientUnaryCall;
  DescribeNode(argument: _holdfast_v1_DescribeNodeRequest, callback: grpc.requestCallback<_holdfast_v1_DescribeNodeReply__Output>): grpc.ClientUnaryCall;
  /**
   * Describes the node that receives the call, without contacting other nodes.
   */
  describeNode(argument: _holdfast_v1_DescribeNodeRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_DescribeNodeReply__Output>): grpc.ClientUnaryCall;
  describeNode(argument: _holdfast_v1_DescribeNodeRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_holdfast_v1_DescribeNodeReply__Output>): grpc.ClientUnaryCall;
  describeNode(argument: _holdfast_v1_DescribeNodeRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_DescribeNodeReply__Output>): grpc.ClientUnaryCall;
  describeNode(argument: _holdfast_v1_DescribeNodeRequest, callback: grpc.requestCallback<_holdfast_v1_DescribeNodeReply__Output>): grpc.ClientUnaryCall;
  
  /**
   * Explains which voters the leader replaces by standbys, which replicas of keyspaces it moves, and why not. Only the
   * leader can respond: others reject with NO_LEADER.
   */
  ExplainHealing(argument: _holdfast_v1_ExplainHealingRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_ExplainHealingReply__Output>): grpc.ClientUnaryCall;
  ExplainHealing(argument: _holdfast_v1_ExplainHealingRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_holdfast_v1_ExplainHealingReply__Output>): grpc.ClientUnaryCall;
  ExplainHealing(argument: _holdfast_v1_ExplainHealingRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_ExplainHealingReply__Output>): grpc.ClientUnaryCall;
  ExplainHealing(argument: _holdfast_v1_ExplainHealingRequest, callback: grpc.requestCallback<_holdfast_v1_ExplainHealingReply__Output>): grpc.ClientUnaryCall;
  /**
   * Explains which voters the leader replaces by standbys, which replicas of keyspaces it moves, and why not. Only the
   * leader can respond: others reject with NO_LEADER.
   */
  explainHealing(argument: _holdfast_v1_ExplainHealingRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_ExplainHealingReply__Output>): grpc.ClientUnaryCall;
  explainHealing(argument: _holdfast_v1_ExplainHealingRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_holdfast_v1_ExplainHealingReply__Output>): grpc.ClientUnaryCall;
  explainHealing(argument: _holdfast_v1_ExplainHealingRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_ExplainHealingReply__Output>): grpc.ClientUnaryCall;
  explainHealing(argument: _holdfast_v1_ExplainHealingRequest, callback: grpc.requestCallback<_holdfast_v1_ExplainHealingReply__Output>): grpc.ClientUnaryCall;
  
  /**
   * Returns a cluster file for a node that joins, as the node that receives the call knows it.
   */
  GetClusterFile(argument: _holdfast_v1_GetClusterFileRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_GetClusterFileReply__Output>): grpc.ClientUnaryCall;
  GetClusterFile(argument: _holdfast_v1_GetClusterFileRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_holdfast_v1_GetClusterFileReply__Output>): grpc.ClientUnaryCall;
  GetClusterFile(argument: _holdfast_v1_GetClusterFileRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_GetClusterFileReply__Output>): grpc.ClientUnaryCall;
  GetClusterFile(argument: _holdfast_v1_GetClusterFileRequest, callback: grpc.requestCallback<_holdfast_v1_GetClusterFileReply__Output>): grpc.ClientUnaryCall;
  /**
   * Returns a cluster file for a node that joins, as the node that receives the call knows it.
   */
  getClusterFile(argument: _holdfast_v1_GetClusterFileRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_GetClusterFileReply__Output>): grpc.ClientUnaryCall;
  getClusterFile(argument: _holdfast_v1_GetClusterFileRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_holdfast_v1_GetClusterFileReply__Output>): grpc.ClientUnaryCall;
  getClusterFile(argument: _holdfast_v1_GetClusterFileRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_GetClusterFileReply__Output>): grpc.ClientUnaryCall;
  getClusterFile(argument: _holdfast_v1_GetClusterFileRequest, callback: grpc.requestCallback<_holdfast_v1_GetClusterFileReply__Output>): grpc.ClientUnaryCall;
  
  /**
   * Lists all members. A linearizable read, unless the request says otherwise.
   */
  ListMembers(argument: _holdfast_v1_ListMembersRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_ListMembersReply__Output>): grpc.ClientUnaryCall;
  ListMembers(argument: _holdfast_v1_ListMembersRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_holdfast_v1_ListMembersReply__Output>): grpc.ClientUnaryCall;
  ListMembers(argument: _holdfast_v1_ListMembersRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_ListMembersReply__Output>): grpc.ClientUnaryCall;
  ListMembers(argument: _holdfast_v1_ListMembersRequest, callback: grpc.requestCallback<_holdfast_v1_ListMembersReply__Output>): grpc.ClientUnaryCall;
  /**
   * Lists all members. A linearizable read, unless the request says otherwise.
   */
  listMembers(argument: _holdfast_v1_ListMembersRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_ListMembersReply__Output>): grpc.ClientUnaryCall;
  listMembers(argument: _holdfast_v1_ListMembersRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_holdfast_v1_ListMembersReply__Output>): grpc.ClientUnaryCall;
  listMembers(argument: _holdfast_v1_ListMembersRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_ListMembersReply__Output>): grpc.ClientUnaryCall;
  listMembers(argument: _holdfast_v1_ListMembersRequest, callback: grpc.requestCallback<_holdfast_v1_ListMembersReply__Output>): grpc.ClientUnaryCall;
  
  /**
   * Transfers leadership to another voter and responds when that one leads.
   */
  MoveLeader(argument: _holdfast_v1_MoveLeaderRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_MoveLeaderReply__Output>): grpc.ClientUnaryCall;
  MoveLeader(argument: _holdfast_v1_MoveLeaderRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_holdfast_v1_MoveLeaderReply__Output>): grpc.ClientUnaryCall;
  MoveLeader(argument: _holdfast_v1_MoveLeaderRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_MoveLeaderReply__Output>): grpc.ClientUnaryCall;
  MoveLeader(argument: _holdfast_v1_MoveLeaderRequest, callback: grpc.requestCallback<_holdfast_v1_MoveLeaderReply__Output>): grpc.ClientUnaryCall;
  /**
   * Transfers leadership to another voter and responds when that one leads.
   */
  moveLeader(argument: _holdfast_v1_MoveLeaderRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_MoveLeaderReply__Output>): grpc.ClientUnaryCall;
  moveLeader(argument: _holdfast_v1_MoveLeaderRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_holdfast_v1_MoveLeaderReply__Output>): grpc.ClientUnaryCall;
  moveLeader(argument: _holdfast_v1_MoveLeaderRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_MoveLeaderReply__Output>): grpc.ClientUnaryCall;
  moveLeader(argument: _holdfast_v1_MoveLeaderRequest, callback: grpc.requestCallback<_holdfast_v1_MoveLeaderReply__Output>): grpc.ClientUnaryCall;
  
  /**
   * Stops the process of the node that receives the call, as SIGTERM does, so that its supervisor starts it again.
   * Rejected with NODE_CRITICAL if the connected voters of any keyspace have no quorum without this node.
   */
  StopNode(argument: _holdfast_v1_StopNodeRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_StopNodeReply__Output>): grpc.ClientUnaryCall;
  StopNode(argument: _holdfast_v1_StopNodeRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_holdfast_v1_StopNodeReply__Output>): grpc.ClientUnaryCall;
  StopNode(argument: _holdfast_v1_StopNodeRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_StopNodeReply__Output>): grpc.ClientUnaryCall;
  StopNode(argument: _holdfast_v1_StopNodeRequest, callback: grpc.requestCallback<_holdfast_v1_StopNodeReply__Output>): grpc.ClientUnaryCall;
  /**
   * Stops the process of the node that receives the call, as SIGTERM does, so that its supervisor starts it again.
   * Rejected with NODE_CRITICAL if the connected voters of any keyspace have no quorum without this node.
   */
  stopNode(argument: _holdfast_v1_StopNodeRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_StopNodeReply__Output>): grpc.ClientUnaryCall;
  stopNode(argument: _holdfast_v1_StopNodeRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_holdfast_v1_StopNodeReply__Output>): grpc.ClientUnaryCall;
  stopNode(argument: _holdfast_v1_StopNodeRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_StopNodeReply__Output>): grpc.ClientUnaryCall;
  stopNode(argument: _holdfast_v1_StopNodeRequest, callback: grpc.requestCallback<_holdfast_v1_StopNodeReply__Output>): grpc.ClientUnaryCall;
  
}

/**
 * The administration of a cluster. Any node accepts any call and forwards it to the leader.
 * 
 * The trailing metadata of an error adds details to its status: `holdfast-code`, a stable code such as
 * LEARNER_NOT_READY; `holdfast-outcome`, "not-applied", "applied" or "unknown"; `holdfast-retryable`, "true" or "false".
 */
export interface AdminHandlers extends grpc.UntypedServiceImplementation {
  /**
   * Responds when the change is committed. An added voter is then a learner, which becomes a voter
   * automatically when it has caught up. Its node may start before or after the call.
   */
  ChangeMembership: grpc.handleUnaryCall<_holdfast_v1_ChangeMembershipRequest__Output, _holdfast_v1_ChangeMembershipReply>;
  
  /**
   * Returns how busy the node is that receives the call. Counters begin at the start of its process, so the difference of two replies
   * shows what happened between them.
   */
  DescribeLoad: grpc.handleUnaryCall<_holdfast_v1_DescribeLoadRequest__Output, _holdfast_v1_DescribeLoadReply>;
  
  /**
   * Describes the node that receives the call, without contacting other nodes.
   */
  DescribeNode: grpc.handleUnaryCall<_holdfast_v1_DescribeNodeRequest__Output, _holdfast_v1_DescribeNodeReply>;
  
  /**
   * Explains which voters the leader replaces by standbys, which replicas of keyspaces it moves, and why not. Only the
   * leader can respond: others reject with NO_LEADER.
   */
  ExplainHealing: grpc.handleUnaryCall<_holdfast_v1_ExplainHealingRequest__Output, _holdfast_v1_ExplainHealingReply>;
  
  /**
   * Returns a cluster file for a node that joins, as the node that receives the call knows it.
   */
  GetClusterFile: grpc.handleUnaryCall<_holdfast_v1_GetClusterFileRequest__Output, _holdfast_v1_GetClusterFileReply>;
  
  /**
   * Lists all members. A linearizable read, unless the request says otherwise.
   */
  ListMembers: grpc.handleUnaryCall<_holdfast_v1_ListMembersRequest__Output, _holdfast_v1_ListMembersReply>;
  
  /**
   * Transfers leadership to another voter and responds when that one leads.
   */
  MoveLeader: grpc.handleUnaryCall<_holdfast_v1_MoveLeaderRequest__Output, _holdfast_v1_MoveLeaderReply>;
  
  /**
   * Stops the process of the node that receives the call, as SIGTERM does, so that its supervisor starts it again.
   * Rejected with NODE_CRITICAL if the connected voters of any keyspace have no quorum without this node.
   */
  StopNode: grpc.handleUnaryCall<_holdfast_v1_StopNodeRequest__Output, _holdfast_v1_StopNodeReply>;
  
}

export interface AdminDefinition extends grpc.ServiceDefinition {
  ChangeMembership: MethodDefinition<_holdfast_v1_ChangeMembershipRequest, _holdfast_v1_ChangeMembershipReply, _holdfast_v1_ChangeMembershipRequest__Output, _holdfast_v1_ChangeMembershipReply__Output>
  DescribeLoad: MethodDefinition<_holdfast_v1_DescribeLoadRequest, _holdfast_v1_DescribeLoadReply, _holdfast_v1_DescribeLoadRequest__Output, _holdfast_v1_DescribeLoadReply__Output>
  DescribeNode: MethodDefinition<_holdfast_v1_DescribeNodeRequest, _holdfast_v1_DescribeNodeReply, _holdfast_v1_DescribeNodeRequest__Output, _holdfast_v1_DescribeNodeReply__Output>
  ExplainHealing: MethodDefinition<_holdfast_v1_ExplainHealingRequest, _holdfast_v1_ExplainHealingReply, _holdfast_v1_ExplainHealingRequest__Output, _holdfast_v1_ExplainHealingReply__Output>
  GetClusterFile: MethodDefinition<_holdfast_v1_GetClusterFileRequest, _holdfast_v1_GetClusterFileReply, _holdfast_v1_GetClusterFileRequest__Output, _holdfast_v1_GetClusterFileReply__Output>
  ListMembers: MethodDefinition<_holdfast_v1_ListMembersRequest, _holdfast_v1_ListMembersReply, _holdfast_v1_ListMembersRequest__Output, _holdfast_v1_ListMembersReply__Output>
  MoveLeader: MethodDefinition<_holdfast_v1_MoveLeaderRequest, _holdfast_v1_MoveLeaderReply, _holdfast_v1_MoveLeaderRequest__Output, _holdfast_v1_MoveLeaderReply__Output>
  StopNode: MethodDefinition<_holdfast_v1_StopNodeRequest, _holdfast_v1_StopNodeReply, _holdfast_v1_StopNodeRequest__Output, _holdfast_v1_StopNodeReply__Output>
}
