// Original file: proto/holdfast/v1/keyspaces.proto

import type { Long } from '@grpc/proto-loader';

export interface RestoreKeyspaceReply {
  /**
   * The first revision of the new keyspace.
   */
  'revision'?: (number | string | Long);
  'snapshot_revision'?: (number | string | Long);
  'keys'?: (number | string | Long);
}

export interface RestoreKeyspaceReply__Output {
  /**
   * The first revision of the new keyspace.
   */
  'revision': (string);
  'snapshot_revision': (string);
  'keys': (string);
}
