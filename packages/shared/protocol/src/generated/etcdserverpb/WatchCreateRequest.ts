// Original file: proto/etcd/rpc.proto

import type { Long } from '@grpc/proto-loader';

// Original file: proto/etcd/rpc.proto

export const _etcdserverpb_WatchCreateRequest_FilterType = {
  NOPUT: 'NOPUT',
  NODELETE: 'NODELETE',
} as const;

export type _etcdserverpb_WatchCreateRequest_FilterType =
  | 'NOPUT'
  | 0
  | 'NODELETE'
  | 1

export type _etcdserverpb_WatchCreateRequest_FilterType__Output = typeof _etcdserverpb_WatchCreateRequest_FilterType[keyof typeof _etcdserverpb_WatchCreateRequest_FilterType]

export interface WatchCreateRequest {
  'key'?: (Buffer | Uint8Array | string);
  'range_end'?: (Buffer | Uint8Array | string);
  /**
   * 0: the next revision.
   */
  'start_revision'?: (number | string | Long);
  /**
   * Report the progress periodically while there are no events.
   */
  'progress_notify'?: (boolean);
  /**
   * The types of events to omit.
   */
  'filters'?: (_etcdserverpb_WatchCreateRequest_FilterType)[];
  'prev_kv'?: (boolean);
  /**
   * 0: the server chooses.
   */
  'watch_id'?: (number | string | Long);
  /**
   * Large responses may be split into several messages.
   */
  'fragment'?: (boolean);
}

export interface WatchCreateRequest__Output {
  'key': (Buffer);
  'range_end': (Buffer);
  /**
   * 0: the next revision.
   */
  'start_revision': (string);
  /**
   * Report the progress periodically while there are no events.
   */
  'progress_notify': (boolean);
  /**
   * The types of events to omit.
   */
  'filters': (_etcdserverpb_WatchCreateRequest_FilterType__Output)[];
  'prev_kv': (boolean);
  /**
   * 0: the server chooses.
   */
  'watch_id': (string);
  /**
   * Large responses may be split into several messages.
   */
  'fragment': (boolean);
}
