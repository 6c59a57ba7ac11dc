// Original file: proto/etcd/rpc.proto

import type { RangeResponse as _etcdserverpb_RangeResponse, RangeResponse__Output as _etcdserverpb_RangeResponse__Output } from '../etcdserverpb/RangeResponse.ts';

/**
 * A part of a RangeResponse. The client merges all parts.
 */
export interface RangeStreamResponse {
  'range_response'?: (_etcdserverpb_RangeResponse | null);
}

/**
 * A part of a RangeResponse. The client merges all parts.
 */
export interface RangeStreamResponse__Output {
  'range_response': (_etcdserverpb_RangeResponse__Output | null);
}
