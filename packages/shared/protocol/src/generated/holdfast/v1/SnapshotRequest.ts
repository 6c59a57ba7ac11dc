// Original file: proto/holdfast/v1/peer.proto

import type { Long } from '@grpc/proto-loader';

export interface SnapshotRequest {
  'cluster_id'?: (number | string | Long);
  'group_id'?: (number);
  /**
   * The caller's member id and store id.
   */
  'from'?: (number | string | Long);
  'store_id'?: (string);
  /**
   * The called member.
   */
  'to'?: (number | string | Long);
  /**
   * These four fields identify the offer.
   */
  'term'?: (number | string | Long);
  'epoch'?: (number | string | Long);
  'last_term'?: (number | string | Long);
  'last_index'?: (number | string | Long);
  /**
   * Number of the chunk, from 0.
   */
  'sequence'?: (number | string | Long);
  /**
   * For a snapshot of a named keyspace: its id, and the caller's member id in it. Otherwise 0.
   */
  'keyspace_id'?: (number | string | Long);
  'keyspace_member'?: (number | string | Long);
}

export interface SnapshotRequest__Output {
  'cluster_id': (string);
  'group_id': (number);
  /**
   * The caller's member id and store id.
   */
  'from': (string);
  'store_id': (string);
  /**
   * The called member.
   */
  'to': (string);
  /**
   * These four fields identify the offer.
   */
  'term': (string);
  'epoch': (string);
  'last_term': (string);
  'last_index': (string);
  /**
   * Number of the chunk, from 0.
   */
  'sequence': (string);
  /**
   * For a snapshot of a named keyspace: its id, and the caller's member id in it. Otherwise 0.
   */
  'keyspace_id': (string);
  'keyspace_member': (string);
}
