// Original file: proto/holdfast/v1/keyspaces.proto

import type { KeyspaceDescription as _holdfast_v1_KeyspaceDescription, KeyspaceDescription__Output as _holdfast_v1_KeyspaceDescription__Output } from '../../holdfast/v1/KeyspaceDescription.ts';
import type { AbsentKeyspace as _holdfast_v1_AbsentKeyspace, AbsentKeyspace__Output as _holdfast_v1_AbsentKeyspace__Output } from '../../holdfast/v1/AbsentKeyspace.ts';
import type { Long } from '@grpc/proto-loader';

export interface ListKeyspacesReply {
  /**
   * Sorted by name, without `default`.
   */
  'keyspaces'?: (_holdfast_v1_KeyspaceDescription)[];
  /**
   * Whether a quorum of `default` has confirmed the list. Otherwise it may be old.
   */
  'confirmed'?: (boolean);
  /**
   * The cluster id of `default`.
   */
  'cluster_id'?: (number | string | Long);
  /**
   * The names of the nodes that take no replicas.
   */
  'drained_nodes'?: (string)[];
  'absent'?: (_holdfast_v1_AbsentKeyspace)[];
}

export interface ListKeyspacesReply__Output {
  /**
   * Sorted by name, without `default`.
   */
  'keyspaces': (_holdfast_v1_KeyspaceDescription__Output)[];
  /**
   * Whether a quorum of `default` has confirmed the list. Otherwise it may be old.
   */
  'confirmed': (boolean);
  /**
   * The cluster id of `default`.
   */
  'cluster_id': (string);
  /**
   * The names of the nodes that take no replicas.
   */
  'drained_nodes': (string)[];
  'absent': (_holdfast_v1_AbsentKeyspace__Output)[];
}
