// Original file: proto/holdfast/v1/admin.proto

import type { PeerConnection as _holdfast_v1_PeerConnection, PeerConnection__Output as _holdfast_v1_PeerConnection__Output } from '../../holdfast/v1/PeerConnection.ts';
import type { JointHalf as _holdfast_v1_JointHalf, JointHalf__Output as _holdfast_v1_JointHalf__Output } from '../../holdfast/v1/JointHalf.ts';
import type { Long } from '@grpc/proto-loader';

export interface AdminMember {
  'id'?: (number | string | Long);
  /**
   * Empty: the node at the peer address chooses it when it joins.
   */
  'name'?: (string);
  'peer_address'?: (string);
  'client_address'?: (string);
  'learner'?: (boolean);
  /**
   * A learner that becomes a voter automatically.
   */
  'promoting'?: (boolean);
  /**
   * The member that leaves in the same change; 0: none.
   */
  'replaces'?: (number | string | Long);
  /**
   * Whether its node has joined.
   */
  'started'?: (boolean);
  /**
   * Whether the responding node is connected to the member's node.
   */
  'connection'?: (_holdfast_v1_PeerConnection);
  /**
   * The member's zone in the responding node's cluster file; empty: none.
   */
  'zone'?: (string);
  /**
   * Set during a joint change if the member votes only with the new or only with the old voters.
   */
  'joint_half'?: (_holdfast_v1_JointHalf);
  /**
   * The member must never vote. False if the responding node was never connected to it.
   */
  'read_replica'?: (boolean);
  /**
   * peer_address and client_address with https:// or http://, by the responding node's configuration. Empty without
   * an address.
   */
  'peer_url'?: (string);
  'client_url'?: (string);
  /**
   * The member's region; empty: none.
   */
  'region'?: (string);
}

export interface AdminMember__Output {
  'id': (string);
  /**
   * Empty: the node at the peer address chooses it when it joins.
   */
  'name': (string);
  'peer_address': (string);
  'client_address': (string);
  'learner': (boolean);
  /**
   * A learner that becomes a voter automatically.
   */
  'promoting': (boolean);
  /**
   * The member that leaves in the same change; 0: none.
   */
  'replaces': (string);
  /**
   * Whether its node has joined.
   */
  'started': (boolean);
  /**
   * Whether the responding node is connected to the member's node.
   */
  'connection': (_holdfast_v1_PeerConnection__Output);
  /**
   * The member's zone in the responding node's cluster file; empty: none.
   */
  'zone': (string);
  /**
   * Set during a joint change if the member votes only with the new or only with the old voters.
   */
  'joint_half': (_holdfast_v1_JointHalf__Output);
  /**
   * The member must never vote. False if the responding node was never connected to it.
   */
  'read_replica': (boolean);
  /**
   * peer_address and client_address with https:// or http://, by the responding node's configuration. Empty without
   * an address.
   */
  'peer_url': (string);
  'client_url': (string);
  /**
   * The member's region; empty: none.
   */
  'region': (string);
}
