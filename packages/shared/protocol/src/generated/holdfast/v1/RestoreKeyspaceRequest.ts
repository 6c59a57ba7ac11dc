// Original file: proto/holdfast/v1/keyspaces.proto

import type { RestoreStart as _holdfast_v1_RestoreStart, RestoreStart__Output as _holdfast_v1_RestoreStart__Output } from '../../holdfast/v1/RestoreStart.ts';

export interface RestoreKeyspaceRequest {
  /**
   * Only in the first message.
   */
  'start'?: (_holdfast_v1_RestoreStart | null);
  /**
   * In all other messages: the next part of the file, up to 256 KiB.
   */
  'blob'?: (Buffer | Uint8Array | string);
}

export interface RestoreKeyspaceRequest__Output {
  /**
   * Only in the first message.
   */
  'start': (_holdfast_v1_RestoreStart__Output | null);
  /**
   * In all other messages: the next part of the file, up to 256 KiB.
   */
  'blob': (Buffer);
}
