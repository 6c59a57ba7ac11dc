// Original file: proto/etcd/rpc.proto


export interface MemberListRequest {
  /**
   * The response contains all changes that were committed before the request.
   */
  'linearizable'?: (boolean);
}

export interface MemberListRequest__Output {
  /**
   * The response contains all changes that were committed before the request.
   */
  'linearizable': (boolean);
}
