// Original file: proto/holdfast/v1/keyspaces.proto


export interface KeyspaceMember {
  'node'?: (string);
  'zone'?: (string);
  /**
   * "leader", "follower", "standby", "learner", "joining", "failed" or "unreachable".
   */
  'role'?: (string);
  /**
   * Why the replica does not run, as a text for people.
   */
  'problem'?: (string);
  /**
   * The replica has not caught up since its node started.
   */
  'behind'?: (boolean);
}

export interface KeyspaceMember__Output {
  'node': (string);
  'zone': (string);
  /**
   * "leader", "follower", "standby", "learner", "joining", "failed" or "unreachable".
   */
  'role': (string);
  /**
   * Why the replica does not run, as a text for people.
   */
  'problem': (string);
  /**
   * The replica has not caught up since its node started.
   */
  'behind': (boolean);
}
