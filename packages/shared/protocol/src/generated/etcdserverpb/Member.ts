// Original file: proto/etcd/rpc.proto

import type { Long } from '@grpc/proto-loader';

export interface Member {
  /**
   * Below 2^53 in Holdfast; etcd uses all 64 bits.
   */
  'ID'?: (number | string | Long);
  'name'?: (string);
  'peerURLs'?: (string)[];
  'clientURLs'?: (string)[];
  'isLearner'?: (boolean);
}

export interface Member__Output {
  /**
   * Below 2^53 in Holdfast; etcd uses all 64 bits.
   */
  'ID': (string);
  'name': (string);
  'peerURLs': (string)[];
  'clientURLs': (string)[];
  'isLearner': (boolean);
}
