// Original file: proto/holdfast/v1/keyspaces.proto

import type { KeyspaceSettings as _holdfast_v1_KeyspaceSettings, KeyspaceSettings__Output as _holdfast_v1_KeyspaceSettings__Output } from '../../holdfast/v1/KeyspaceSettings.ts';
import type { KeyspaceMember as _holdfast_v1_KeyspaceMember, KeyspaceMember__Output as _holdfast_v1_KeyspaceMember__Output } from '../../holdfast/v1/KeyspaceMember.ts';
import type { Long } from '@grpc/proto-loader';

/**
 * A keyspace as the responding node sees it. The figures may be two seconds old.
 */
export interface KeyspaceDescription {
  'name'?: (string);
  /**
   * The cluster id in its response headers. A name that is created again gets another one.
   */
  'id'?: (number | string | Long);
  'replicas'?: (number);
  'settings'?: (_holdfast_v1_KeyspaceSettings | null);
  /**
   * "creating", "healthy", "moving", "degraded" (a voter is missing) or "unavailable" (there is no leader).
   */
  'health'?: (string);
  /**
   * The name of the leader's node; empty: none.
   */
  'leader'?: (string);
  'revision'?: (number | string | Long);
  'state_bytes'?: (number | string | Long);
  /**
   * Such as NOSPACE.
   */
  'alarms'?: (string)[];
  /**
   * The nodes that should have a replica.
   */
  'nodes'?: (string)[];
  /**
   * The nodes that have or should have a replica.
   */
  'members'?: (_holdfast_v1_KeyspaceMember)[];
  /**
   * The further nodes that should have a replica without a vote.
   */
  'standbys'?: (string)[];
  /**
   * The number of voters that a write needs. 0 from nodes of version 0.1.0.
   */
  'quorum'?: (number);
}

/**
 * A keyspace as the responding node sees it. The figures may be two seconds old.
 */
export interface KeyspaceDescription__Output {
  'name': (string);
  /**
   * The cluster id in its response headers. A name that is created again gets another one.
   */
  'id': (string);
  'replicas': (number);
  'settings': (_holdfast_v1_KeyspaceSettings__Output | null);
  /**
   * "creating", "healthy", "moving", "degraded" (a voter is missing) or "unavailable" (there is no leader).
   */
  'health': (string);
  /**
   * The name of the leader's node; empty: none.
   */
  'leader': (string);
  'revision': (string);
  'state_bytes': (string);
  /**
   * Such as NOSPACE.
   */
  'alarms': (string)[];
  /**
   * The nodes that should have a replica.
   */
  'nodes': (string)[];
  /**
   * The nodes that have or should have a replica.
   */
  'members': (_holdfast_v1_KeyspaceMember__Output)[];
  /**
   * The further nodes that should have a replica without a vote.
   */
  'standbys': (string)[];
  /**
   * The number of voters that a write needs. 0 from nodes of version 0.1.0.
   */
  'quorum': (number);
}
