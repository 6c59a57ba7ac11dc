import type * as grpc from '@grpc/grpc-js';
import type { MessageTypeDefinition } from '@grpc/proto-loader';

import type { AbsentKeyspace as _holdfast_v1_AbsentKeyspace, AbsentKeyspace__Output as _holdfast_v1_AbsentKeyspace__Output } from './holdfast/v1/AbsentKeyspace.ts';
import type { BoundUsers as _holdfast_v1_BoundUsers, BoundUsers__Output as _holdfast_v1_BoundUsers__Output } from './holdfast/v1/BoundUsers.ts';
import type { CreateKeyspaceRequest as _holdfast_v1_CreateKeyspaceRequest, CreateKeyspaceRequest__Output as _holdfast_v1_CreateKeyspaceRequest__Output } from './holdfast/v1/CreateKeyspaceRequest.ts';
import type { DescribeKeyspaceRequest as _holdfast_v1_DescribeKeyspaceRequest, DescribeKeyspaceRequest__Output as _holdfast_v1_DescribeKeyspaceRequest__Output } from './holdfast/v1/DescribeKeyspaceRequest.ts';
import type { DrainNodeReply as _holdfast_v1_DrainNodeReply, DrainNodeReply__Output as _holdfast_v1_DrainNodeReply__Output } from './holdfast/v1/DrainNodeReply.ts';
import type { DrainNodeRequest as _holdfast_v1_DrainNodeRequest, DrainNodeRequest__Output as _holdfast_v1_DrainNodeRequest__Output } from './holdfast/v1/DrainNodeRequest.ts';
import type { DropKeyspaceReply as _holdfast_v1_DropKeyspaceReply, DropKeyspaceReply__Output as _holdfast_v1_DropKeyspaceReply__Output } from './holdfast/v1/DropKeyspaceReply.ts';
import type { DropKeyspaceRequest as _holdfast_v1_DropKeyspaceRequest, DropKeyspaceRequest__Output as _holdfast_v1_DropKeyspaceRequest__Output } from './holdfast/v1/DropKeyspaceRequest.ts';
import type { KeyspaceDescription as _holdfast_v1_KeyspaceDescription, KeyspaceDescription__Output as _holdfast_v1_KeyspaceDescription__Output } from './holdfast/v1/KeyspaceDescription.ts';
import type { KeyspaceMember as _holdfast_v1_KeyspaceMember, KeyspaceMember__Output as _holdfast_v1_KeyspaceMember__Output } from './holdfast/v1/KeyspaceMember.ts';
import type { KeyspaceRecovery as _holdfast_v1_KeyspaceRecovery, KeyspaceRecovery__Output as _holdfast_v1_KeyspaceRecovery__Output } from './holdfast/v1/KeyspaceRecovery.ts';
import type { KeyspaceSettings as _holdfast_v1_KeyspaceSettings, KeyspaceSettings__Output as _holdfast_v1_KeyspaceSettings__Output } from './holdfast/v1/KeyspaceSettings.ts';
import type { KeyspacesClient as _holdfast_v1_KeyspacesClient, KeyspacesDefinition as _holdfast_v1_KeyspacesDefinition } from './holdfast/v1/Keyspaces.ts';
import type { ListKeyspacesReply as _holdfast_v1_ListKeyspacesReply, ListKeyspacesReply__Output as _holdfast_v1_ListKeyspacesReply__Output } from './holdfast/v1/ListKeyspacesReply.ts';
import type { ListKeyspacesRequest as _holdfast_v1_ListKeyspacesRequest, ListKeyspacesRequest__Output as _holdfast_v1_ListKeyspacesRequest__Output } from './holdfast/v1/ListKeyspacesRequest.ts';
import type { RecoverRequest as _holdfast_v1_RecoverRequest, RecoverRequest__Output as _holdfast_v1_RecoverRequest__Output } from './holdfast/v1/RecoverRequest.ts';
import type { RecoveryPlan as _holdfast_v1_RecoveryPlan, RecoveryPlan__Output as _holdfast_v1_RecoveryPlan__Output } from './holdfast/v1/RecoveryPlan.ts';
import type { RestoreKeyspaceReply as _holdfast_v1_RestoreKeyspaceReply, RestoreKeyspaceReply__Output as _holdfast_v1_RestoreKeyspaceReply__Output } from './holdfast/v1/RestoreKeyspaceReply.ts';
import type { RestoreKeyspaceRequest as _holdfast_v1_RestoreKeyspaceRequest, RestoreKeyspaceRequest__Output as _holdfast_v1_RestoreKeyspaceRequest__Output } from './holdfast/v1/RestoreKeyspaceRequest.ts';
import type { RestoreStart as _holdfast_v1_RestoreStart, RestoreStart__Output as _holdfast_v1_RestoreStart__Output } from './holdfast/v1/RestoreStart.ts';
import type { UpdateKeyspaceRequest as _holdfast_v1_UpdateKeyspaceRequest, UpdateKeyspaceRequest__Output as _holdfast_v1_UpdateKeyspaceRequest__Output } from './holdfast/v1/UpdateKeyspaceRequest.ts';

type SubtypeConstructor<Constructor extends new (...args: any) => any, Subtype> = {
  new(...args: ConstructorParameters<Constructor>): Subtype;
};

export interface ProtoGrpcType {
  holdfast: {
    v1: {
      AbsentKeyspace: MessageTypeDefinition<_holdfast_v1_AbsentKeyspace, _holdfast_v1_AbsentKeyspace__Output>
      BoundUsers: MessageTypeDefinition<_holdfast_v1_BoundUsers, _holdfast_v1_BoundUsers__Output>
      CreateKeyspaceRequest: MessageTypeDefinition<_holdfast_v1_CreateKeyspaceRequest, _holdfast_v1_CreateKeyspaceRequest__Output>
      DescribeKeyspaceRequest: MessageTypeDefinition<_holdfast_v1_DescribeKeyspaceRequest, _holdfast_v1_DescribeKeyspaceRequest__Output>
      DrainNodeReply: MessageTypeDefinition<_holdfast_v1_DrainNodeReply, _holdfast_v1_DrainNodeReply__Output>
      DrainNodeRequest: MessageTypeDefinition<_holdfast_v1_DrainNodeRequest, _holdfast_v1_DrainNodeRequest__Output>
      DropKeyspaceReply: MessageTypeDefinition<_holdfast_v1_DropKeyspaceReply, _holdfast_v1_DropKeyspaceReply__Output>
      DropKeyspaceRequest: MessageTypeDefinition<_holdfast_v1_DropKeyspaceRequest, _holdfast_v1_DropKeyspaceRequest__Output>
      KeyspaceDescription: MessageTypeDefinition<_holdfast_v1_KeyspaceDescription, _holdfast_v1_KeyspaceDescription__Output>
      KeyspaceMember: MessageTypeDefinition<_holdfast_v1_KeyspaceMember, _holdfast_v1_KeyspaceMember__Output>
      KeyspaceRecovery: MessageTypeDefinition<_holdfast_v1_KeyspaceRecovery, _holdfast_v1_KeyspaceRecovery__Output>
      KeyspaceSettings: MessageTypeDefinition<_holdfast_v1_KeyspaceSettings, _holdfast_v1_KeyspaceSettings__Output>
      /**
       * Manages the named keyspaces of a cluster (docs/guides/keyspaces.md). Any node accepts any call. The service always acts
       * on the cluster, whichever keyspace the client has chosen, and needs the role root of the keyspace `default`.
       * 
       * Errors have the same trailing metadata as those of Admin. These codes mean that nothing has changed:
       * KEYSPACE_NOT_FOUND, KEYSPACE_EXISTS, INVALID_KEYSPACE, TOO_FEW_NODES and TOO_MANY_REPLICAS.
       */
      Keyspaces: SubtypeConstructor<typeof grpc.Client, _holdfast_v1_KeyspacesClient> & { service: _holdfast_v1_KeyspacesDefinition }
      ListKeyspacesReply: MessageTypeDefinition<_holdfast_v1_ListKeyspacesReply, _holdfast_v1_ListKeyspacesReply__Output>
      ListKeyspacesRequest: MessageTypeDefinition<_holdfast_v1_ListKeyspacesRequest, _holdfast_v1_ListKeyspacesRequest__Output>
      RecoverRequest: MessageTypeDefinition<_holdfast_v1_RecoverRequest, _holdfast_v1_RecoverRequest__Output>
      RecoveryPlan: MessageTypeDefinition<_holdfast_v1_RecoveryPlan, _holdfast_v1_RecoveryPlan__Output>
      RestoreKeyspaceReply: MessageTypeDefinition<_holdfast_v1_RestoreKeyspaceReply, _holdfast_v1_RestoreKeyspaceReply__Output>
      RestoreKeyspaceRequest: MessageTypeDefinition<_holdfast_v1_RestoreKeyspaceRequest, _holdfast_v1_RestoreKeyspaceRequest__Output>
      RestoreStart: MessageTypeDefinition<_holdfast_v1_RestoreStart, _holdfast_v1_RestoreStart__Output>
      UpdateKeyspaceRequest: MessageTypeDefinition<_holdfast_v1_UpdateKeyspaceRequest, _holdfast_v1_UpdateKeyspaceRequest__Output>
    }
  }
}

