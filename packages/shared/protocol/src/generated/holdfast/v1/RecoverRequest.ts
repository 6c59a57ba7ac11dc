// Original file: proto/holdfast/v1/keyspaces.proto


export interface RecoverRequest {
  /**
   * The names of the nodes that are lost permanently.
   */
  'lost'?: (string)[];
  /**
   * Empty: only return the plan. Otherwise execute the plan with this id, and return the state after it.
   */
  'plan_id'?: (string);
}

export interface RecoverRequest__Output {
  /**
   * The names of the nodes that are lost permanently.
   */
  'lost': (string)[];
  /**
   * Empty: only return the plan. Otherwise execute the plan with this id, and return the state after it.
   */
  'plan_id': (string);
}
