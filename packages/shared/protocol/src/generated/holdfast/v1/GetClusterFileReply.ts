// Original file: proto/holdfast/v1/admin.proto


export interface GetClusterFileReply {
  /**
   * YAML, with the current members instead of the nodes in the file.
   */
  'text'?: (string);
}

export interface GetClusterFileReply__Output {
  /**
   * YAML, with the current members instead of the nodes in the file.
   */
  'text': (string);
}
