// Original file: proto/holdfast/v1/keyspaces.proto

import type { KeyspaceRecovery as _holdfast_v1_KeyspaceRecovery, KeyspaceRecovery__Output as _holdfast_v1_KeyspaceRecovery__Output } from '../../holdfast/v1/KeyspaceRecovery.ts';

export interface RecoveryPlan {
  'id'?: (string);
  'survivors'?: (string)[];
  /**
   * Nothing is left to do, except restores.
   */
  'complete'?: (boolean);
  /**
   * `default` is the first one.
   */
  'keyspaces'?: (_holdfast_v1_KeyspaceRecovery)[];
}

export interface RecoveryPlan__Output {
  'id': (string);
  'survivors': (string)[];
  /**
   * Nothing is left to do, except restores.
   */
  'complete': (boolean);
  /**
   * `default` is the first one.
   */
  'keyspaces': (_holdfast_v1_KeyspaceRecovery__Output)[];
}
