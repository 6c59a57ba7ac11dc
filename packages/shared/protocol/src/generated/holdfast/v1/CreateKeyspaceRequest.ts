// Original file: proto/holdfast/v1/keyspaces.proto

import type { KeyspaceSettings as _holdfast_v1_KeyspaceSettings, KeyspaceSettings__Output as _holdfast_v1_KeyspaceSettings__Output } from '../../holdfast/v1/KeyspaceSettings.ts';
import type { Long } from '@grpc/proto-loader';

export interface CreateKeyspaceRequest {
  /**
   * 1 to 63 lowercase letters, digits, "-" and "_". It begins with a letter or a digit.
   */
  'name'?: (string);
  /**
   * 3 or 5. Default: 3.
   */
  'replicas'?: (number | string | Long);
  'settings'?: (_holdfast_v1_KeyspaceSettings | null);
  '_replicas'?: "replicas";
}

export interface CreateKeyspaceRequest__Output {
  /**
   * 1 to 63 lowercase letters, digits, "-" and "_". It begins with a letter or a digit.
   */
  'name': (string);
  /**
   * 3 or 5. Default: 3.
   */
  'replicas'?: (string);
  'settings': (_holdfast_v1_KeyspaceSettings__Output | null);
  '_replicas'?: "replicas";
}
