// Original file: proto/holdfast/v1/keyspaces.proto

import type { Long } from '@grpc/proto-loader';

export interface KeyspaceRecovery {
  'name'?: (string);
  /**
   * "keep" (it has a quorum), "force", "wait" (a surviving replica does not run yet) or "restore" (none has survived).
   */
  'action'?: (string);
  /**
   * The node with the most advanced replica; empty: none.
   */
  'node'?: (string);
  /**
   * The survivors have all writes up to this revision, and perhaps some later ones.
   */
  'revision'?: (number | string | Long);
  /**
   * Why surviving replicas do not run, as texts for people.
   */
  'problems'?: (string)[];
}

export interface KeyspaceRecovery__Output {
  'name': (string);
  /**
   * "keep" (it has a quorum), "force", "wait" (a surviving replica does not run yet) or "restore" (none has survived).
   */
  'action': (string);
  /**
   * The node with the most advanced replica; empty: none.
   */
  'node': (string);
  /**
   * The survivors have all writes up to this revision, and perhaps some later ones.
   */
  'revision': (string);
  /**
   * Why surviving replicas do not run, as texts for people.
   */
  'problems': (string)[];
}
