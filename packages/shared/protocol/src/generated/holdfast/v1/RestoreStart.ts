// Original file: proto/holdfast/v1/keyspaces.proto

import type { CreateKeyspaceRequest as _holdfast_v1_CreateKeyspaceRequest, CreateKeyspaceRequest__Output as _holdfast_v1_CreateKeyspaceRequest__Output } from '../../holdfast/v1/CreateKeyspaceRequest.ts';
import type { Long } from '@grpc/proto-loader';

export interface RestoreStart {
  'keyspace'?: (_holdfast_v1_CreateKeyspaceRequest | null);
  /**
   * Is added to the snapshot's revision. Default: the first revision grows with the node's clock.
   */
  'bump_revision'?: (number | string | Long);
  /**
   * Without bump_revision, the first revision is also above this one.
   */
  'highest_revision'?: (number | string | Long);
  /**
   * The id of the history, if the snapshot comes from a continuous backup.
   */
  'history'?: (string);
  /**
   * Replaces the keyspace of this name if no node runs a replica of it. Its settings stay, unless `keyspace` has others.
   */
  'replace'?: (boolean);
  '_bump_revision'?: "bump_revision";
}

export interface RestoreStart__Output {
  'keyspace': (_holdfast_v1_CreateKeyspaceRequest__Output | null);
  /**
   * Is added to the snapshot's revision. Default: the first revision grows with the node's clock.
   */
  'bump_revision'?: (string);
  /**
   * Without bump_revision, the first revision is also above this one.
   */
  'highest_revision': (string);
  /**
   * The id of the history, if the snapshot comes from a continuous backup.
   */
  'history': (string);
  /**
   * Replaces the keyspace of this name if no node runs a replica of it. Its settings stay, unless `keyspace` has others.
   */
  'replace': (boolean);
  '_bump_revision'?: "bump_revision";
}
