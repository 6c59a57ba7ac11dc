// Original file: proto/holdfast/v1/admin.proto

import type { Long } from '@grpc/proto-loader';

/**
 * Gives exactly these members a vote, in one change. The others become learners. Fails until the new voters have caught up.
 */
export interface SetVoters {
  'ids'?: (number | string | Long)[];
}

/**
 * Gives exactly these members a vote, in one change. The others become learners. Fails until the new voters have caught up.
 */
export interface SetVoters__Output {
  'ids': (string)[];
}
