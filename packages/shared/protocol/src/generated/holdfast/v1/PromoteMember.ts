// Original file: proto/holdfast/v1/admin.proto

import type { Long } from '@grpc/proto-loader';

/**
 * Makes a learner a voter. Fails until the learner has caught up.
 */
export interface PromoteMember {
  'id'?: (number | string | Long);
}

/**
 * Makes a learner a voter. Fails until the learner has caught up.
 */
export interface PromoteMember__Output {
  'id': (string);
}
