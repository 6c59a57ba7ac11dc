// Original file: proto/holdfast/v1/keyspaces.proto

import type * as grpc from '@grpc/grpc-js'
import type { MethodDefinition } from '@grpc/proto-loader'
import type { CreateKeyspaceRequest as _holdfast_v1_CreateKeyspaceRequest, CreateKeyspaceRequest__Output as _holdfast_v1_CreateKeyspaceRequest__Output } from '../../holdfast/v1/CreateKeyspaceRequest.ts';
import type { DescribeKeyspaceRequest as _holdfast_v1_DescribeKeyspaceRequest, DescribeKeyspaceRequest__Output as _holdfast_v1_DescribeKeyspaceRequest__Output } from '../../holdfast/v1/DescribeKeyspaceRequest.ts';
import type { DrainNodeReply as _holdfast_v1_DrainNodeReply, DrainNodeReply__Output as _holdfast_v1_DrainNodeReply__Output } from '../../holdfast/v1/DrainNodeReply.ts';
import type { DrainNodeRequest as _holdfast_v1_DrainNodeRequest, DrainNodeRequest__Output as _holdfast_v1_DrainNodeRequest__Output } from '../../holdfast/v1/DrainNodeRequest.ts';
import type { DropKeyspaceReply as _holdfast_v1_DropKeyspaceReply, DropKeyspaceReply__Output as _holdfast_v1_DropKeyspaceReply__Output } from '../../holdfast/v1/DropKeyspaceReply.ts';
import type { DropKeyspaceRequest as _holdfast_v1_DropKeyspaceRequest, DropKeyspaceRequest__Output as _holdfast_v1_DropKeyspaceRequest__Output } from '../../holdfast/v1/DropKeyspaceRequest.ts';
import type { KeyspaceDescription as _holdfast_v1_KeyspaceDescription, KeyspaceDescription__Output as _holdfast_v1_KeyspaceDescription__Output } from '../../holdfast/v1/KeyspaceDescription.ts';
import type { ListKeyspacesReply as _holdfast_v1_ListKeyspacesReply, ListKeyspacesReply__Output as _holdfast_v1_ListKeyspacesReply__Output } from '../../holdfast/v1/ListKeyspacesReply.ts';
import type { ListKeyspacesRequest as _holdfast_v1_ListKeyspacesRequest, ListKeyspacesRequest__Output as _holdfast_v1_ListKeyspacesRequest__Output } from '../../holdfast/v1/ListKeyspacesRequest.ts';
import type { RecoverRequest as _holdfast_v1_RecoverRequest, RecoverRequest__Output as _holdfast_v1_RecoverRequest__Output } from '../../holdfast/v1/RecoverRequest.ts';
import type { RecoveryPlan as _holdfast_v1_RecoveryPlan, RecoveryPlan__Output as _holdfast_v1_RecoveryPlan__Output } from '../../holdfast/v1/RecoveryPlan.ts';
import type { RestoreKeyspaceReply as _holdfast_v1_RestoreKeyspaceReply, RestoreKeyspaceReply__Output as _holdfast_v1_RestoreKeyspaceReply__Output } from '../../holdfast/v1/RestoreKeyspaceReply.ts';
import type { RestoreKeyspaceRequest as _holdfast_v1_RestoreKeyspaceRequest, RestoreKeyspaceRequest__Output as _holdfast_v1_RestoreKeyspaceRequest__Output } from '../../holdfast/v1/RestoreKeyspaceRequest.ts';
import type { UpdateKeyspaceRequest as _holdfast_v1_UpdateKeyspaceRequest, UpdateKeyspaceRequest__Output as _holdfast_v1_UpdateKeyspaceRequest__Output } from '../../holdfast/v1/UpdateKeyspaceRequest.ts';

/**
 * Manages the named keyspaces of a cluster (docs/guides/keyspaces.md). Any node accepts any call. The service always acts
 * on the cluster, whichever keyspace the client has chosen, and needs the role root of the keyspace `default`.
 * 
 * Errors have the same trailing metadata as those of Admin. These codes mean that nothing has changed:
 * KEYSPACE_NOT_FOUND, KEYSPACE_EXISTS, INVALID_KEYSPACE, TOO_FEW_NODES and TOO_MANY_REPLICAS.
 */
export interface KeyspacesClient extends grpc.Client {
  /**
   * Responds when the keyspace has a leader.
   */
  CreateKeyspace(argument: _holdfast_v1_CreateKeyspaceRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_KeyspaceDescription__Output>): grpc.ClientUnaryCall;
  CreateKeyspace(argument: _holdfast_v1_CreateKeyspaceRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_holdfast_v1_KeyspaceDescription__Output>): grpc.ClientUnaryCall;
  CreateKeyspace(argument: _holdfast_v1_CreateKeyspaceRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_KeyspaceDescription__Output>): grpc.ClientUnaryCall;
  CreateKeyspace(argument: _holdfast_v1_CreateKeyspaceRequest, callback: grpc.requestCallback<_holdfast_v1_KeyspaceDescription__Output>): grpc.ClientUnaryCall;
  /**
   * Responds when the keyspace has a leader.
   */
  createKeyspace(argument: _holdfast_v1_CreateKeyspaceRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_KeyspaceDescription__Output>): grpc.ClientUnaryCall;
  createKeyspace(argument: _holdfast_v1_CreateKeyspaceRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_holdfast_v1_KeyspaceDescription__Output>): grpc.ClientUnaryCall;
  createKeyspace(argument: _holdfast_v1_CreateKeyspaceRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_KeyspaceDescription__Output>): grpc.ClientUnaryCall;
  createKeyspace(argument: _holdfast_v1_CreateKeyspaceRequest, callback: grpc.requestCallback<_holdfast_v1_KeyspaceDescription__Output>): grpc.ClientUnaryCall;
  
  DescribeKeyspace(argument: _holdfast_v1_DescribeKeyspaceRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_KeyspaceDescription__Output>): grpc.ClientUnaryCall;
  DescribeKeyspace(argument: _holdfast_v1_DescribeKeyspaceRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_holdfast_v1_KeyspaceDescription__Output>): grpc.ClientUnaryCall;
  DescribeKeyspace(argument: _holdfast_v1_DescribeKeyspaceRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_KeyspaceDescription__Output>): grpc.ClientUnaryCall;
  DescribeKeyspace(argument: _holdfast_v1_DescribeKeyspaceRequest, callback: grpc.requestCallback<_holdfast_v1_KeyspaceDescription__Output>): grpc.ClientUnaryCall;
  describeKeyspace(argument: _holdfast_v1_DescribeKeyspaceRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_KeyspaceDescription__Output>): grpc.ClientUnaryCall;
  describeKeyspace(argument: _holdfast_v1_DescribeKeyspaceRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_holdfast_v1_KeyspaceDescription__Output>): grpc.ClientUnaryCall;
  describeKeyspace(argument: _holdfast_v1_DescribeKeyspaceRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_KeyspaceDescription__Output>): grpc.ClientUnaryCall;
  describeKeyspace(argument: _holdfast_v1_DescribeKeyspaceRequest, callback: grpc.requestCallback<_holdfast_v1_KeyspaceDescription__Output>): grpc.ClientUnaryCall;
  
  /**
   * Lets the cluster move all replicas of named keyspaces away from a node. Responds before they have moved.
   */
  DrainNode(argument: _holdfast_v1_DrainNodeRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_DrainNodeReply__Output>): grpc.ClientUnaryCall;
  DrainNode(argument: _holdfast_v1_DrainNodeRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_holdfast_v1_DrainNodeReply__Output>): grpc.ClientUnaryCall;
  DrainNode(argument: _holdfast_v1_DrainNodeRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_DrainNodeReply__Output>): grpc.ClientUnaryCall;
  DrainNode(argument: _holdfast_v1_DrainNodeRequest, callback: grpc.requestCallback<_holdfast_v1_DrainNodeReply__Output>): grpc.ClientUnaryCall;
  /**
   * Lets the cluster move all replicas of named keyspaces away from a node. Responds before they have moved.
   */
  drainNode(argument: _holdfast_v1_DrainNodeRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_DrainNodeReply__Output>): grpc.ClientUnaryCall;
  drainNode(argument: _holdfast_v1_DrainNodeRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_holdfast_v1_DrainNodeReply__Output>): grpc.ClientUnaryCall;
  drainNode(argument: _holdfast_v1_DrainNodeRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_DrainNodeReply__Output>): grpc.ClientUnaryCall;
  drainNode(argument: _holdfast_v1_DrainNodeRequest, callback: grpc.requestCallback<_holdfast_v1_DrainNodeReply__Output>): grpc.ClientUnaryCall;
  
  /**
   * Deletes a keyspace with all its data.
   */
  DropKeyspace(argument: _holdfast_v1_DropKeyspaceRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_DropKeyspaceReply__Output>): grpc.ClientUnaryCall;
  DropKeyspace(argument: _holdfast_v1_DropKeyspaceRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_holdfast_v1_DropKeyspaceReply__Output>): grpc.ClientUnaryCall;
  DropKeyspace(argument: _holdfast_v1_DropKeyspaceRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_DropKeyspaceReply__Output>): grpc.ClientUnaryCall;
  DropKeyspace(argument: _holdfast_v1_DropKeyspaceRequest, callback: grpc.requestCallback<_holdfast_v1_DropKeyspaceReply__Output>): grpc.ClientUnaryCall;
  /**
   * Deletes a keyspace with all its data.
   */
  dropKeyspace(argument: _holdfast_v1_DropKeyspaceRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_DropKeyspaceReply__Output>): grpc.ClientUnaryCall;
  dropKeyspace(argument: _holdfast_v1_DropKeyspaceRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_holdfast_v1_DropKeyspaceReply__Output>): grpc.ClientUnaryCall;
  dropKeyspace(argument: _holdfast_v1_DropKeyspaceRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_DropKeyspaceReply__Output>): grpc.ClientUnaryCall;
  dropKeyspace(argument: _holdfast_v1_DropKeyspaceRequest, callback: grpc.requestCallback<_holdfast_v1_DropKeyspaceReply__Output>): grpc.ClientUnaryCall;
  
  /**
   * Releases the bound users and the settings of an absent keyspace.
   */
  ForgetKeyspace(argument: _holdfast_v1_DropKeyspaceRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_DropKeyspaceReply__Output>): grpc.ClientUnaryCall;
  ForgetKeyspace(argument: _holdfast_v1_DropKeyspaceRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_holdfast_v1_DropKeyspaceReply__Output>): grpc.ClientUnaryCall;
  ForgetKeyspace(argument: _holdfast_v1_DropKeyspaceRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_DropKeyspaceReply__Output>): grpc.ClientUnaryCall;
  ForgetKeyspace(argument: _holdfast_v1_DropKeyspaceRequest, callback: grpc.requestCallback<_holdfast_v1_DropKeyspaceReply__Output>): grpc.ClientUnaryCall;
  /**
   * Releases the bound users and the settings of an absent keyspace.
   */
  forgetKeyspace(argument: _holdfast_v1_DropKeyspaceRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_DropKeyspaceReply__Output>): grpc.ClientUnaryCall;
  forgetKeyspace(argument: _holdfast_v1_DropKeyspaceRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_holdfast_v1_DropKeyspaceReply__Output>): grpc.ClientUnaryCall;
  forgetKeyspace(argument: _holdfast_v1_DropKeyspaceRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_DropKeyspaceReply__Output>): grpc.ClientUnaryCall;
  forgetKeyspace(argument: _holdfast_v1_DropKeyspaceRequest, callback: grpc.requestCallback<_holdfast_v1_DropKeyspaceReply__Output>): grpc.ClientUnaryCall;
  
  /**
   * Also works while `default` has no quorum.
   */
  ListKeyspaces(argument: _holdfast_v1_ListKeyspacesRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_ListKeyspacesReply__Output>): grpc.ClientUnaryCall;
  ListKeyspaces(argument: _holdfast_v1_ListKeyspacesRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_holdfast_v1_ListKeyspacesReply__Output>): grpc.ClientUnaryCall;
  ListKeyspaces(argument: _holdfast_v1_ListKeyspacesRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_ListKeyspacesReply__Output>): grpc.ClientUnaryCall;
  ListKeyspaces(argument: _holdfast_v1_ListKeyspacesRequest, callback: grpc.requestCallback<_holdfast_v1_ListKeyspacesReply__Output>): grpc.ClientUnaryCall;
  /**
   * Also works while `default` has no quorum.
   */
  listKeyspaces(argument: _holdfast_v1_ListKeyspacesRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_ListKeyspacesReply__Output>): grpc.ClientUnaryCall;
  listKeyspaces(argument: _holdfast_v1_ListKeyspacesRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_holdfast_v1_ListKeyspacesReply__Output>): grpc.ClientUnaryCall;
  listKeyspaces(argument: _holdfast_v1_ListKeyspacesRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_ListKeyspacesReply__Output>): grpc.ClientUnaryCall;
  listKeyspaces(argument: _holdfast_v1_ListKeyspacesRequest, callback: grpc.requestCallback<_holdfast_v1_ListKeyspacesReply__Output>): grpc.ClientUnaryCall;
  
  /**
   * Plans or executes the recovery from lost nodes (docs/guides/recover.md). Needs no quorum. These codes mean that
   * nothing has changed: MEMBER_NOT_FOUND, NODE_NOT_LOST, SURVIVOR_UNREACHABLE, PLAN_OUTDATED and NOT_RECOVERABLE.
   * A recovery continues if its call ends, and the call may be repeated.
   */
  Recover(argument: _holdfast_v1_RecoverRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_RecoveryPlan__Output>): grpc.ClientUnaryCall;
  Recover(argument: _holdfast_v1_RecoverRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_holdfast_v1_RecoveryPlan__Output>): grpc.ClientUnaryCall;
  Recover(argument: _holdfast_v1_RecoverRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_RecoveryPlan__Output>): grpc.ClientUnaryCall;
  Recover(argument: _holdfast_v1_RecoverRequest, callback: grpc.requestCallback<_holdfast_v1_RecoveryPlan__Output>): grpc.ClientUnaryCall;
  /**
   * Plans or executes the recovery from lost nodes (docs/guides/recover.md). Needs no quorum. These codes mean that
   * nothing has changed: MEMBER_NOT_FOUND, NODE_NOT_LOST, SURVIVOR_UNREACHABLE, PLAN_OUTDATED and NOT_RECOVERABLE.
   * A recovery continues if its call ends, and the call may be repeated.
   */
  recover(argument: _holdfast_v1_RecoverRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_RecoveryPlan__Output>): grpc.ClientUnaryCall;
  recover(argument: _holdfast_v1_RecoverRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_holdfast_v1_RecoveryPlan__Output>): grpc.ClientUnaryCall;
  recover(argument: _holdfast_v1_RecoverRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_RecoveryPlan__Output>): grpc.ClientUnaryCall;
  recover(argument: _holdfast_v1_RecoverRequest, callback: grpc.requestCallback<_holdfast_v1_RecoveryPlan__Output>): grpc.ClientUnaryCall;
  
  /**
   * Creates a keyspace from a snapshot file. The client sends `start`, and waits for an empty reply. Then it sends the
   * file and ends its stream. The second reply comes when all replicas have the data. SNAPSHOT_DAMAGED changes nothing.
   */
  RestoreKeyspace(metadata: grpc.Metadata, options?: grpc.CallOptions): grpc.ClientDuplexStream<_holdfast_v1_RestoreKeyspaceRequest, _holdfast_v1_RestoreKeyspaceReply__Output>;
  RestoreKeyspace(options?: grpc.CallOptions): grpc.ClientDuplexStream<_holdfast_v1_RestoreKeyspaceRequest, _holdfast_v1_RestoreKeyspaceReply__Output>;
  /**
   * Creates a keyspace from a snapshot file. The client sends `start`, and waits for an empty reply. Then it sends the
   * file and ends its stream. The second reply comes when all replicas have the data. SNAPSHOT_DAMAGED changes nothing.
   */
  restoreKeyspace(metadata: grpc.Metadata, options?: grpc.CallOptions): grpc.ClientDuplexStream<_holdfast_v1_RestoreKeyspaceRequest, _holdfast_v1_RestoreKeyspaceReply__Output>;
  restoreKeyspace(options?: grpc.CallOptions): grpc.ClientDuplexStream<_holdfast_v1_RestoreKeyspaceRequest, _holdfast_v1_RestoreKeyspaceReply__Output>;
  
  UpdateKeyspace(argument: _holdfast_v1_UpdateKeyspaceRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_KeyspaceDescription__Output>): grpc.ClientUnaryCall;
  UpdateKeyspace(argument: _holdfast_v1_UpdateKeyspaceRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_holdfast_v1_KeyspaceDescription__Output>): grpc.ClientUnaryCall;
  UpdateKeyspace(argument: _holdfast_v1_UpdateKeyspaceRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_KeyspaceDescription__Output>): grpc.ClientUnaryCall;
  UpdateKeyspace(argument: _holdfast_v1_UpdateKeyspaceRequest, callback: grpc.requestCallback<_holdfast_v1_KeyspaceDescription__Output>): grpc.ClientUnaryCall;
  updateKeyspace(argument: _holdfast_v1_UpdateKeyspaceRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_KeyspaceDescription__Output>): grpc.ClientUnaryCall;
  updateKeyspace(argument: _holdfast_v1_UpdateKeyspaceRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_holdfast_v1_KeyspaceDescription__Output>): grpc.ClientUnaryCall;
  updateKeyspace(argument: _holdfast_v1_UpdateKeyspaceRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_KeyspaceDescription__Output>): grpc.ClientUnaryCall;
  updateKeyspace(argument: _holdfast_v1_UpdateKeyspaceRequest, callback: grpc.requestCallback<_holdfast_v1_KeyspaceDescription__Output>): grpc.ClientUnaryCall;
  
}

/**
 * Manages the named keyspaces of a cluster (docs/guides/keyspaces.md). Any node accepts any call. The service always acts
 * on the cluster, whichever keyspace the client has chosen, and needs the role root of the keyspace `default`.
 * 
 * Errors have the same trailing metadata as those of Admin. These codes mean that nothing has changed:
 * KEYSPACE_NOT_FOUND, KEYSPACE_EXISTS, INVALID_KEYSPACE, TOO_FEW_NODES and TOO_MANY_REPLICAS.
 */
export interface KeyspacesHandlers extends grpc.UntypedServiceImplementation {
  /**
   * Responds when the keyspace has a leader.
   */
  CreateKeyspace: grpc.handleUnaryCall<_holdfast_v1_CreateKeyspaceRequest__Output, _holdfast_v1_KeyspaceDescription>;
  
  DescribeKeyspace: grpc.handleUnaryCall<_holdfast_v1_DescribeKeyspaceRequest__Output, _holdfast_v1_KeyspaceDescription>;
  
  /**
   * Lets the cluster move all replicas of named keyspaces away from a node. Responds before they have moved.
   */
  DrainNode: grpc.handleUnaryCall<_holdfast_v1_DrainNodeRequest__Output, _holdfast_v1_DrainNodeReply>;
  
  /**
   * Deletes a keyspace with all its data.
   */
  DropKeyspace: grpc.handleUnaryCall<_holdfast_v1_DropKeyspaceRequest__Output, _holdfast_v1_DropKeyspaceReply>;
  
  /**
   * Releases the bound users and the settings of an absent keyspace.
   */
  ForgetKeyspace: grpc.handleUnaryCall<_holdfast_v1_DropKeyspaceRequest__Output, _holdfast_v1_DropKeyspaceReply>;
  
  /**
   * Also works while `default` has no quorum.
   */
  ListKeyspaces: grpc.handleUnaryCall<_holdfast_v1_ListKeyspacesRequest__Output, _holdfast_v1_ListKeyspacesReply>;
  
  /**
   * Plans or executes the recovery from lost nodes (docs/guides/recover.md). Needs no quorum. These codes mean that
   * nothing has changed: MEMBER_NOT_FOUND, NODE_NOT_LOST, SURVIVOR_UNREACHABLE, PLAN_OUTDATED and NOT_RECOVERABLE.
   * A recovery continues if its call ends, and the call may be repeated.
   */
  Recover: grpc.handleUnaryCall<_holdfast_v1_RecoverRequest__Output, _holdfast_v1_RecoveryPlan>;
  
  /**
   * Creates a keyspace from a snapshot file. The client sends `start`, and waits for an empty reply. Then it sends the
   * file and ends its stream. The second reply comes when all replicas have the data. SNAPSHOT_DAMAGED changes nothing.
   */
  RestoreKeyspace: grpc.handleBidiStreamingCall<_holdfast_v1_RestoreKeyspaceRequest__Output, _holdfast_v1_RestoreKeyspaceReply>;
  
  UpdateKeyspace: grpc.handleUnaryCall<_holdfast_v1_UpdateKeyspaceRequest__Output, _holdfast_v1_KeyspaceDescription>;
  
}

export interface KeyspacesDefinition extends grpc.ServiceDefinition {
  CreateKeyspace: MethodDefinition<_holdfast_v1_CreateKeyspaceRequest, _holdfast_v1_KeyspaceDescription, _holdfast_v1_CreateKeyspaceRequest__Output, _holdfast_v1_KeyspaceDescription__Output>
  DescribeKeyspace: MethodDefinition<_holdfast_v1_DescribeKeyspaceRequest, _holdfast_v1_KeyspaceDescription, _holdfast_v1_DescribeKeyspaceRequest__Output, _holdfast_v1_KeyspaceDescription__Output>
  DrainNode: MethodDefinition<_holdfast_v1_DrainNodeRequest, _holdfast_v1_DrainNodeReply, _holdfast_v1_DrainNodeRequest__Output, _holdfast_v1_DrainNodeReply__Output>
  DropKeyspace: MethodDefinition<_holdfast_v1_DropKeyspaceRequest, _holdfast_v1_DropKeyspaceReply, _holdfast_v1_DropKeyspaceRequest__Output, _holdfast_v1_DropKeyspaceReply__Output>
  ForgetKeyspace: MethodDefinition<_holdfast_v1_DropKeyspaceRequest, _holdfast_v1_DropKeyspaceReply, _holdfast_v1_DropKeyspaceRequest__Output, _holdfast_v1_DropKeyspaceReply__Output>
  ListKeyspaces: MethodDefinition<_holdfast_v1_ListKeyspacesRequest, _holdfast_v1_ListKeyspacesReply, _holdfast_v1_ListKeyspacesRequest__Output, _holdfast_v1_ListKeyspacesReply__Output>
  Recover: MethodDefinition<_holdfast_v1_RecoverRequest, _holdfast_v1_RecoveryPlan, _holdfast_v1_RecoverRequest__Output, _holdfast_v1_RecoveryPlan__Output>
  RestoreKeyspace: MethodDefinition<_holdfast_v1_RestoreKeyspaceRequest, _holdfast_v1_RestoreKeyspaceReply, _holdfast_v1_RestoreKeyspaceRequest__Output, _holdfast_v1_RestoreKeyspaceReply__Output>
  UpdateKeyspace: MethodDefinition<_holdfast_v1_UpdateKeyspaceRequest, _holdfast_v1_KeyspaceDescription, _holdfast_v1_UpdateKeyspaceRequest__Output, _holdfast_v1_KeyspaceDescription__Output>
}
