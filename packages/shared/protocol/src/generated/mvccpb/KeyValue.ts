// Original file: proto/etcd/kv.proto

import type { Long } from '@grpc/proto-loader';

/**
 * One key at one revision.
 */
export interface KeyValue {
  'key'?: (Buffer | Uint8Array | string);
  /**
   * The revision that created the key. A deleted key can be created again.
   */
  'create_revision'?: (number | string | Long);
  /**
   * The revision of the last put.
   */
  'mod_revision'?: (number | string | Long);
  /**
   * The number of puts since the creation.
   */
  'version'?: (number | string | Long);
  'value'?: (Buffer | Uint8Array | string);
  /**
   * 0: no lease.
   */
  'lease'?: (number | string | Long);
}

/**
 * One key at one revision.
 */
export interface KeyValue__Output {
  'key': (Buffer);
  /**
   * The revision that created the key. A deleted key can be created again.
   */
  'create_revision': (string);
  /**
   * The revision of the last put.
   */
  'mod_revision': (string);
  /**
   * The number of puts since the creation.
   */
  'version': (string);
  'value': (Buffer);
  /**
   * 0: no lease.
   */
  'lease': (string);
}
