// Original file: proto/etcd/rpc.proto


/**
 * Used only between members of etcd.
 */
export interface DowngradeVersionTestRequest {
  'ver'?: (string);
}

/**
 * Used only between members of etcd.
 */
export interface DowngradeVersionTestRequest__Output {
  'ver': (string);
}
