// Original file: proto/etcd/rpc.proto

import type { Long } from '@grpc/proto-loader';

/**
 * Only the leader accepts this request.
 */
export interface MoveLeaderRequest {
  'targetID'?: (number | string | Long);
}

/**
 * Only the leader accepts this request.
 */
export interface MoveLeaderRequest__Output {
  'targetID': (string);
}
