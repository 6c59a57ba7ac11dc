// Original file: proto/etcd/rpc.proto


/**
 * Requests the revision up to which all watches of the stream have received their events.
 */
export interface WatchProgressRequest {
}

/**
 * Requests the revision up to which all watches of the stream have received their events.
 */
export interface WatchProgressRequest__Output {
}
