import type * as grpc from '@grpc/grpc-js';
import type { EnumTypeDefinition, MessageTypeDefinition } from '@grpc/proto-loader';

import type { AddMember as _holdfast_v1_AddMember, AddMember__Output as _holdfast_v1_AddMember__Output } from './holdfast/v1/AddMember.ts';
import type { AdminClient as _holdfast_v1_AdminClient, AdminDefinition as _holdfast_v1_AdminDefinition } from './holdfast/v1/Admin.ts';
import type { AdminMember as _holdfast_v1_AdminMember, AdminMember__Output as _holdfast_v1_AdminMember__Output } from './holdfast/v1/AdminMember.ts';
import type { ChangeMembershipReply as _holdfast_v1_ChangeMembershipReply, ChangeMembershipReply__Output as _holdfast_v1_ChangeMembershipReply__Output } from './holdfast/v1/ChangeMembershipReply.ts';
import type { ChangeMembershipRequest as _holdfast_v1_ChangeMembershipRequest, ChangeMembershipRequest__Output as _holdfast_v1_ChangeMembershipRequest__Output } from './holdfast/v1/ChangeMembershipRequest.ts';
import type { DegradedNode as _holdfast_v1_DegradedNode, DegradedNode__Output as _holdfast_v1_DegradedNode__Output } from './holdfast/v1/DegradedNode.ts';
import type { DescribeLoadReply as _holdfast_v1_DescribeLoadReply, DescribeLoadReply__Output as _holdfast_v1_DescribeLoadReply__Output } from './holdfast/v1/DescribeLoadReply.ts';
import type { DescribeLoadRequest as _holdfast_v1_DescribeLoadRequest, DescribeLoadRequest__Output as _holdfast_v1_DescribeLoadRequest__Output } from './holdfast/v1/DescribeLoadRequest.ts';
import type { DescribeNodeReply as _holdfast_v1_DescribeNodeReply, DescribeNodeReply__Output as _holdfast_v1_DescribeNodeReply__Output } from './holdfast/v1/DescribeNodeReply.ts';
import type { DescribeNodeRequest as _holdfast_v1_DescribeNodeRequest, DescribeNodeRequest__Output as _holdfast_v1_DescribeNodeRequest__Output } from './holdfast/v1/DescribeNodeRequest.ts';
import type { ExplainHealingReply as _holdfast_v1_ExplainHealingReply, ExplainHealingReply__Output as _holdfast_v1_ExplainHealingReply__Output } from './holdfast/v1/ExplainHealingReply.ts';
import type { ExplainHealingRequest as _holdfast_v1_ExplainHealingRequest, ExplainHealingRequest__Output as _holdfast_v1_ExplainHealingRequest__Output } from './holdfast/v1/ExplainHealingRequest.ts';
import type { FrequentKey as _holdfast_v1_FrequentKey, FrequentKey__Output as _holdfast_v1_FrequentKey__Output } from './holdfast/v1/FrequentKey.ts';
import type { GetClusterFileReply as _holdfast_v1_GetClusterFileReply, GetClusterFileReply__Output as _holdfast_v1_GetClusterFileReply__Output } from './holdfast/v1/GetClusterFileReply.ts';
import type { GetClusterFileRequest as _holdfast_v1_GetClusterFileRequest, GetClusterFileRequest__Output as _holdfast_v1_GetClusterFileRequest__Output } from './holdfast/v1/GetClusterFileRequest.ts';
import type { LimitInUse as _holdfast_v1_LimitInUse, LimitInUse__Output as _holdfast_v1_LimitInUse__Output } from './holdfast/v1/LimitInUse.ts';
import type { ListMembersReply as _holdfast_v1_ListMembersReply, ListMembersReply__Output as _holdfast_v1_ListMembersReply__Output } from './holdfast/v1/ListMembersReply.ts';
import type { ListMembersRequest as _holdfast_v1_ListMembersRequest, ListMembersRequest__Output as _holdfast_v1_ListMembersRequest__Output } from './holdfast/v1/ListMembersRequest.ts';
import type { MoveLeaderReply as _holdfast_v1_MoveLeaderReply, MoveLeaderReply__Output as _holdfast_v1_MoveLeaderReply__Output } from './holdfast/v1/MoveLeaderReply.ts';
import type { MoveLeaderRequest as _holdfast_v1_MoveLeaderRequest, MoveLeaderRequest__Output as _holdfast_v1_MoveLeaderRequest__Output } from './holdfast/v1/MoveLeaderRequest.ts';
import type { OperationCounts as _holdfast_v1_OperationCounts, OperationCounts__Output as _holdfast_v1_OperationCounts__Output } from './holdfast/v1/OperationCounts.ts';
import type { PromoteMember as _holdfast_v1_PromoteMember, PromoteMember__Output as _holdfast_v1_PromoteMember__Output } from './holdfast/v1/PromoteMember.ts';
import type { RemoveMember as _holdfast_v1_RemoveMember, RemoveMember__Output as _holdfast_v1_RemoveMember__Output } from './holdfast/v1/RemoveMember.ts';
import type { SetHealing as _holdfast_v1_SetHealing, SetHealing__Output as _holdfast_v1_SetHealing__Output } from './holdfast/v1/SetHealing.ts';
import type { SetVoters as _holdfast_v1_SetVoters, SetVoters__Output as _holdfast_v1_SetVoters__Output } from './holdfast/v1/SetVoters.ts';
import type { StopNodeReply as _holdfast_v1_StopNodeReply, StopNodeReply__Output as _holdfast_v1_StopNodeReply__Output } from './holdfast/v1/StopNodeReply.ts';
import type { StopNodeRequest as _holdfast_v1_StopNodeRequest, StopNodeRequest__Output as _holdfast_v1_StopNodeRequest__Output } from './holdfast/v1/StopNodeRequest.ts';
import type { UpdateMember as _holdfast_v1_UpdateMember, UpdateMember__Output as _holdfast_v1_UpdateMember__Output } from './holdfast/v1/UpdateMember.ts';

type SubtypeConstructor<Constructor extends new (...args: any) => any, Subtype> = {
  new(...args: ConstructorParameters<Constructor>): Subtype;
};

export interface ProtoGrpcType {
  holdfast: {
    v1: {
      AddMember: MessageTypeDefinition<_holdfast_v1_AddMember, _holdfast_v1_AddMember__Output>
      /**
       * The administration of a cluster. Any node accepts any call and forwards it to the leader.
       * 
       * The trailing metadata of an error adds details to its status: `holdfast-code`, a stable code such as
       * LEARNER_NOT_READY; `holdfast-outcome`, "not-applied", "applied" or "unknown"; `holdfast-retryable`, "true" or "false".
       */
      Admin: SubtypeConstructor<typeof grpc.Client, _holdfast_v1_AdminClient> & { service: _holdfast_v1_AdminDefinition }
      AdminMember: MessageTypeDefinition<_holdfast_v1_AdminMember, _holdfast_v1_AdminMember__Output>
      ChangeMembershipReply: MessageTypeDefinition<_holdfast_v1_ChangeMembershipReply, _holdfast_v1_ChangeMembershipReply__Output>
      ChangeMembershipRequest: MessageTypeDefinition<_holdfast_v1_ChangeMembershipRequest, _holdfast_v1_ChangeMembershipRequest__Output>
      DegradedNode: MessageTypeDefinition<_holdfast_v1_DegradedNode, _holdfast_v1_DegradedNode__Output>
      DescribeLoadReply: MessageTypeDefinition<_holdfast_v1_DescribeLoadReply, _holdfast_v1_DescribeLoadReply__Output>
      DescribeLoadRequest: MessageTypeDefinition<_holdfast_v1_DescribeLoadRequest, _holdfast_v1_DescribeLoadRequest__Output>
      DescribeNodeReply: MessageTypeDefinition<_holdfast_v1_DescribeNodeReply, _holdfast_v1_DescribeNodeReply__Output>
      DescribeNodeRequest: MessageTypeDefinition<_holdfast_v1_DescribeNodeRequest, _holdfast_v1_DescribeNodeRequest__Output>
      ExplainHealingReply: MessageTypeDefinition<_holdfast_v1_ExplainHealingReply, _holdfast_v1_ExplainHealingReply__Output>
      ExplainHealingRequest: MessageTypeDefinition<_holdfast_v1_ExplainHealingRequest, _holdfast_v1_ExplainHealingRequest__Output>
      FrequentKey: MessageTypeDefinition<_holdfast_v1_FrequentKey, _holdfast_v1_FrequentKey__Output>
      GetClusterFileReply: MessageTypeDefinition<_holdfast_v1_GetClusterFileReply, _holdfast_v1_GetClusterFileReply__Output>
      GetClusterFileRequest: MessageTypeDefinition<_holdfast_v1_GetClusterFileRequest, _holdfast_v1_GetClusterFileRequest__Output>
      JointHalf: EnumTypeDefinition
      LimitInUse: MessageTypeDefinition<_holdfast_v1_LimitInUse, _holdfast_v1_LimitInUse__Output>
      ListMembersReply: MessageTypeDefinition<_holdfast_v1_ListMembersReply, _holdfast_v1_ListMembersReply__Output>
      ListMembersRequest: MessageTypeDefinition<_holdfast_v1_ListMembersRequest, _holdfast_v1_ListMembersRequest__Output>
      MoveLeaderReply: MessageTypeDefinition<_holdfast_v1_MoveLeaderReply, _holdfast_v1_MoveLeaderReply__Output>
      MoveLeaderRequest: MessageTypeDefinition<_holdfast_v1_MoveLeaderRequest, _holdfast_v1_MoveLeaderRequest__Output>
      OperationCounts: MessageTypeDefinition<_holdfast_v1_OperationCounts, _holdfast_v1_OperationCounts__Output>
      PeerConnection: EnumTypeDefinition
      PromoteMember: MessageTypeDefinition<_holdfast_v1_PromoteMember, _holdfast_v1_PromoteMember__Output>
      RemoveMember: MessageTypeDefinition<_holdfast_v1_RemoveMember, _holdfast_v1_RemoveMember__Output>
      SetHealing: MessageTypeDefinition<_holdfast_v1_SetHealing, _holdfast_v1_SetHealing__Output>
      SetVoters: MessageTypeDefinition<_holdfast_v1_SetVoters, _holdfast_v1_SetVoters__Output>
      StopNodeReply: MessageTypeDefinition<_holdfast_v1_StopNodeReply, _holdfast_v1_StopNodeReply__Output>
      StopNodeRequest: MessageTypeDefinition<_holdfast_v1_StopNodeRequest, _holdfast_v1_StopNodeRequest__Output>
      UpdateMember: MessageTypeDefinition<_holdfast_v1_UpdateMember, _holdfast_v1_UpdateMember__Output>
    }
  }
}

