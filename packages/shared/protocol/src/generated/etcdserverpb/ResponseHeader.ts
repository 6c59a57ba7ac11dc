// Original file: proto/etcd/rpc.proto

import type { Long } from '@grpc/proto-loader';

/**
 * Part of nearly every response.
 */
export interface ResponseHeader {
  'cluster_id'?: (number | string | Long);
  'member_id'?: (number | string | Long);
  /**
   * The revision of the store at the time of the response; 0 in responses that have none.
   */
  'revision'?: (number | string | Long);
  /**
   * The Raft term of the responding member.
   */
  'raft_term'?: (number | string | Long);
}

/**
 * Part of nearly every response.
 */
export interface ResponseHeader__Output {
  'cluster_id': (string);
  'member_id': (string);
  /**
   * The revision of the store at the time of the response; 0 in responses that have none.
   */
  'revision': (string);
  /**
   * The Raft term of the responding member.
   */
  'raft_term': (string);
}
