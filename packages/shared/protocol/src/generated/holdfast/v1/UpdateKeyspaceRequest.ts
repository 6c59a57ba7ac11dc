// Original file: proto/holdfast/v1/keyspaces.proto

import type { KeyspaceSettings as _holdfast_v1_KeyspaceSettings, KeyspaceSettings__Output as _holdfast_v1_KeyspaceSettings__Output } from '../../holdfast/v1/KeyspaceSettings.ts';

export interface UpdateKeyspaceRequest {
  'name'?: (string);
  'settings'?: (_holdfast_v1_KeyspaceSettings | null);
}

export interface UpdateKeyspaceRequest__Output {
  'name': (string);
  'settings': (_holdfast_v1_KeyspaceSettings__Output | null);
}
