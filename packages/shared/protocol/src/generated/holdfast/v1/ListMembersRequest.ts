// Original file: proto/holdfast/v1/admin.proto


export interface ListMembersRequest {
  /**
   * Read the node's own applied state, even if it is old. Works without a leader.
   */
  'serializable'?: (boolean);
}

export interface ListMembersRequest__Output {
  /**
   * Read the node's own applied state, even if it is old. Works without a leader.
   */
  'serializable': (boolean);
}
