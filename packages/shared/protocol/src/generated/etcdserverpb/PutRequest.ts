// Original file: proto/etcd/rpc.proto

import type { Long } from '@grpc/proto-loader';

/**
 * Sets the value of a key, and always creates a new revision.
 */
export interface PutRequest {
  'key'?: (Buffer | Uint8Array | string);
  'value'?: (Buffer | Uint8Array | string);
  /**
   * 0: no lease.
   */
  'lease'?: (number | string | Long);
  /**
   * Return the previous pair.
   */
  'prev_kv'?: (boolean);
  /**
   * Keep the current value.
   */
  'ignore_value'?: (boolean);
  /**
   * Keep the current lease.
   */
  'ignore_lease'?: (boolean);
}

/**
 * Sets the value of a key, and always creates a new revision.
 */
export interface PutRequest__Output {
  'key': (Buffer);
  'value': (Buffer);
  /**
   * 0: no lease.
   */
  'lease': (string);
  /**
   * Return the previous pair.
   */
  'prev_kv': (boolean);
  /**
   * Keep the current value.
   */
  'ignore_value': (boolean);
  /**
   * Keep the current lease.
   */
  'ignore_lease': (boolean);
}
