// Original file: proto/holdfast/v1/admin.proto


export interface AddMember {
  /**
   * Unique among the members. Empty: the node at the peer address chooses it when it joins.
   */
  'name'?: (string);
  /**
   * host:port
   */
  'peer_address'?: (string);
  /**
   * host:port. Empty: the node chooses it when it joins.
   */
  'client_address'?: (string);
  /**
   * The member stays a learner until PromoteMember.
   */
  'learner'?: (boolean);
}

export interface AddMember__Output {
  /**
   * Unique among the members. Empty: the node at the peer address chooses it when it joins.
   */
  'name': (string);
  /**
   * host:port
   */
  'peer_address': (string);
  /**
   * host:port. Empty: the node chooses it when it joins.
   */
  'client_address': (string);
  /**
   * The member stays a learner until PromoteMember.
   */
  'learner': (boolean);
}
