// Original file: proto/holdfast/v1/admin.proto

import type { Long } from '@grpc/proto-loader';

export interface UpdateMember {
  'id'?: (number | string | Long);
  /**
   * host:port. Empty: no change.
   */
  'peer_address'?: (string);
  /**
   * host:port. Empty: no change.
   */
  'client_address'?: (string);
}

export interface UpdateMember__Output {
  'id': (string);
  /**
   * host:port. Empty: no change.
   */
  'peer_address': (string);
  /**
   * host:port. Empty: no change.
   */
  'client_address': (string);
}
