// Original file: proto/holdfast/v1/keyspaces.proto

import type { KeyspaceSettings as _holdfast_v1_KeyspaceSettings, KeyspaceSettings__Output as _holdfast_v1_KeyspaceSettings__Output } from '../../holdfast/v1/KeyspaceSettings.ts';

/**
 * A name without data. The cluster rejects its bound users, and the next keyspace of this name gets its settings.
 */
export interface AbsentKeyspace {
  'name'?: (string);
  'replicas'?: (number);
  'settings'?: (_holdfast_v1_KeyspaceSettings | null);
  /**
   * "dropped", "not-restored", or "unnamed": not restored, and the snapshot had neither its name nor its settings.
   */
  'reason'?: (string);
}

/**
 * A name without data. The cluster rejects its bound users, and the next keyspace of this name gets its settings.
 */
export interface AbsentKeyspace__Output {
  'name': (string);
  'replicas': (number);
  'settings': (_holdfast_v1_KeyspaceSettings__Output | null);
  /**
   * "dropped", "not-restored", or "unnamed": not restored, and the snapshot had neither its name nor its settings.
   */
  'reason': (string);
}
