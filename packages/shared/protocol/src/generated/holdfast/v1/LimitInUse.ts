// Original file: proto/holdfast/v1/admin.proto


export interface LimitInUse {
  'keyspace'?: (string);
  /**
   * "quota", "disk", "long-keys", "leases", "user-leases", "lease-keys", "sessions" or "watches".
   */
  'limit'?: (string);
  /**
   * From 1 on, the limit rejects requests.
   */
  'share'?: (number | string);
  /**
   * For "user-leases": the user with the most leases. Only root sees it.
   */
  'user'?: (string);
}

export interface LimitInUse__Output {
  'keyspace': (string);
  /**
   * "quota", "disk", "long-keys", "leases", "user-leases", "lease-keys", "sessions" or "watches".
   */
  'limit': (string);
  /**
   * From 1 on, the limit rejects requests.
   */
  'share': (number);
  /**
   * For "user-leases": the user with the most leases. Only root sees it.
   */
  'user': (string);
}
