// Original file: proto/holdfast/v1/admin.proto


export interface DegradedNode {
  'name'?: (string);
  /**
   * "disk", "cpu", "network", "link", "apply" or "isolated". A node reports "isolated" only about itself.
   */
  'cause'?: (string);
  /**
   * The measurement, as human-readable text.
   */
  'detail'?: (string);
  /**
   * For "link": the node at the other end.
   */
  'peer'?: (string);
}

export interface DegradedNode__Output {
  'name': (string);
  /**
   * "disk", "cpu", "network", "link", "apply" or "isolated". A node reports "isolated" only about itself.
   */
  'cause': (string);
  /**
   * The measurement, as human-readable text.
   */
  'detail': (string);
  /**
   * For "link": the node at the other end.
   */
  'peer': (string);
}
