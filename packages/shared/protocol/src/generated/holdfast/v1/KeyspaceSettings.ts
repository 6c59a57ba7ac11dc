// Original file: proto/holdfast/v1/keyspaces.proto

import type { BoundUsers as _holdfast_v1_BoundUsers, BoundUsers__Output as _holdfast_v1_BoundUsers__Output } from '../../holdfast/v1/BoundUsers.ts';
import type { Long } from '@grpc/proto-loader';

/**
 * In an update, an absent field keeps its setting. 0, empty text and an empty list clear it.
 */
export interface KeyspaceSettings {
  /**
   * The maximum size on each node's disk. Default: limits.quotaBytes of the cluster file.
   */
  'quota_bytes'?: (number | string | Long);
  /**
   * The zone in which the leader should be.
   */
  'leader_zone'?: (string);
  /**
   * The rate limit. Default: none.
   */
  'requests_per_second'?: (number | string | Long);
  'users'?: (_holdfast_v1_BoundUsers | null);
  '_quota_bytes'?: "quota_bytes";
  '_leader_zone'?: "leader_zone";
  '_requests_per_second'?: "requests_per_second";
}

/**
 * In an update, an absent field keeps its setting. 0, empty text and an empty list clear it.
 */
export interface KeyspaceSettings__Output {
  /**
   * The maximum size on each node's disk. Default: limits.quotaBytes of the cluster file.
   */
  'quota_bytes'?: (string);
  /**
   * The zone in which the leader should be.
   */
  'leader_zone'?: (string);
  /**
   * The rate limit. Default: none.
   */
  'requests_per_second'?: (string);
  'users': (_holdfast_v1_BoundUsers__Output | null);
  '_quota_bytes'?: "quota_bytes";
  '_leader_zone'?: "leader_zone";
  '_requests_per_second'?: "requests_per_second";
}
