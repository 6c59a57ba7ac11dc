// Original file: proto/holdfast/v1/session.proto

import type { Long } from '@grpc/proto-loader';

/**
 * The node rejected the commands or the queries of a SessionRequest. If both ids are 0, it rejected the stream and closes it.
 */
export interface SessionFailure {
  'first_sequence'?: (number | string | Long);
  'read_id'?: (number | string | Long);
  /**
   * Stable, such as NO_LEADER, NO_QUORUM or OVERLOADED.
   */
  'code'?: (string);
  'message'?: (string);
  /**
   * "not-applied", "applied" or "unknown".
   */
  'outcome'?: (string);
  'retryable'?: (boolean);
}

/**
 * The node rejected the commands or the queries of a SessionRequest. If both ids are 0, it rejected the stream and closes it.
 */
export interface SessionFailure__Output {
  'first_sequence': (string);
  'read_id': (string);
  /**
   * Stable, such as NO_LEADER, NO_QUORUM or OVERLOADED.
   */
  'code': (string);
  'message': (string);
  /**
   * "not-applied", "applied" or "unknown".
   */
  'outcome': (string);
  'retryable': (boolean);
}
