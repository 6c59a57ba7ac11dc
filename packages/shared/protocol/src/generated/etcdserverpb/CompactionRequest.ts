// Original file: proto/etcd/rpc.proto

import type { Long } from '@grpc/proto-loader';

/**
 * Deletes the history before a revision, which can then no longer be read.
 */
export interface CompactionRequest {
  'revision'?: (number | string | Long);
  /**
   * Respond after this member has deleted the data.
   */
  'physical'?: (boolean);
}

/**
 * Deletes the history before a revision, which can then no longer be read.
 */
export interface CompactionRequest__Output {
  'revision': (string);
  /**
   * Respond after this member has deleted the data.
   */
  'physical': (boolean);
}
