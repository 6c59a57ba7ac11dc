// Original file: proto/holdfast/v1/admin.proto


export interface ExplainHealingReply {
  /**
   * One sentence for each decision, for people.
   */
  'decisions'?: (string)[];
}

export interface ExplainHealingReply__Output {
  /**
   * One sentence for each decision, for people.
   */
  'decisions': (string)[];
}
