// Original file: proto/holdfast/v1/keyspaces.proto


export interface DrainNodeRequest {
  /**
   * The name of the node.
   */
  'name'?: (string);
  /**
   * The node takes replicas again.
   */
  'undo'?: (boolean);
}

export interface DrainNodeRequest__Output {
  /**
   * The name of the node.
   */
  'name': (string);
  /**
   * The node takes replicas again.
   */
  'undo': (boolean);
}
