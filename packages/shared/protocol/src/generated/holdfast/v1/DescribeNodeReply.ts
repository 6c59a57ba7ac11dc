// Original file: proto/holdfast/v1/admin.proto

import type { LimitInUse as _holdfast_v1_LimitInUse, LimitInUse__Output as _holdfast_v1_LimitInUse__Output } from '../../holdfast/v1/LimitInUse.ts';
import type { DegradedNode as _holdfast_v1_DegradedNode, DegradedNode__Output as _holdfast_v1_DegradedNode__Output } from '../../holdfast/v1/DegradedNode.ts';
import type { Long } from '@grpc/proto-loader';

export interface DescribeNodeReply {
  /**
   * The release of Holdfast, such as 0.1.0.
   */
  'version'?: (string);
  /**
   * The commit that the node was built from; "unknown" if the build had no repository.
   */
  'commit'?: (string);
  /**
   * Why an alarm blocks puts, as a text for people; empty: puts are possible.
   */
  'puts_refused'?: (string);
  /**
   * As in SessionStarted.
   */
  'degradation_level'?: (number);
  /**
   * Differs after each start of the process.
   */
  'boot_id'?: (string);
  /**
   * What an operator should do something about soon, as texts for people, such as a certificate that expires.
   */
  'warnings'?: (string)[];
  /**
   * Why the node would not work after a restart, as texts for people, such as invalid certificate files.
   */
  'restart_problems'?: (string)[];
  /**
   * Whether the cluster has named keyspaces. Only `default` says so.
   */
  'has_keyspaces'?: (boolean);
  /**
   * The named keyspace that has served this call, perhaps on another node; empty: `default`.
   */
  'keyspace'?: (string);
  /**
   * How old the oldest copy on a standby is; infinite if it lacks one. 0 on other nodes, and from a named keyspace.
   */
  'standby_lag_seconds'?: (number | string);
  /**
   * The memory of the process, without files that the system can drop, and its budget. 0 from a named keyspace.
   */
  'memory_used_bytes'?: (number | string | Long);
  'memory_budget_bytes'?: (number | string | Long);
  /**
   * The limits of which a replica on this node uses 80 % or more. A named keyspace lists only its own.
   */
  'limits'?: (_holdfast_v1_LimitInUse)[];
  /**
   * By how much the wall clock of the node is ahead of the majority; negative if it is behind.
   */
  'clock_offset_seconds'?: (number | string);
  /**
   * The degraded nodes of the cluster, as this node sees them. A named keyspace lists only its own members.
   */
  'degraded_nodes'?: (_holdfast_v1_DegradedNode)[];
}

export interface DescribeNodeReply__Output {
  /**
   * The release of Holdfast, such as 0.1.0.
   */
  'version': (string);
  /**
   * The commit that the node was built from; "unknown" if the build had no repository.
   */
  'commit': (string);
  /**
   * Why an alarm blocks puts, as a text for people; empty: puts are possible.
   */
  'puts_refused': (string);
  /**
   * As in SessionStarted.
   */
  'degradation_level': (number);
  /**
   * Differs after each start of the process.
   */
  'boot_id': (string);
  /**
   * What an operator should do something about soon, as texts for people, such as a certificate that expires.
   */
  'warnings': (string)[];
  /**
   * Why the node would not work after a restart, as texts for people, such as invalid certificate files.
   */
  'restart_problems': (string)[];
  /**
   * Whether the cluster has named keyspaces. Only `default` says so.
   */
  'has_keyspaces': (boolean);
  /**
   * The named keyspace that has served this call, perhaps on another node; empty: `default`.
   */
  'keyspace': (string);
  /**
   * How old the oldest copy on a standby is; infinite if it lacks one. 0 on other nodes, and from a named keyspace.
   */
  'standby_lag_seconds': (number);
  /**
   * The memory of the process, without files that the system can drop, and its budget. 0 from a named keyspace.
   */
  'memory_used_bytes': (string);
  'memory_budget_bytes': (string);
  /**
   * The limits of which a replica on this node uses 80 % or more. A named keyspace lists only its own.
   */
  'limits': (_holdfast_v1_LimitInUse__Output)[];
  /**
   * By how much the wall clock of the node is ahead of the majority; negative if it is behind.
   */
  'clock_offset_seconds': (number);
  /**
   * The degraded nodes of the cluster, as this node sees them. A named keyspace lists only its own members.
   */
  'degraded_nodes': (_holdfast_v1_DegradedNode__Output)[];
}
