// etcd's API gives many errors the same gRPC status, so only their text tells them apart. Holdfast
// sends the same texts. No other file of the SDK, the CLI or the console reads them.

/**
 * How each message ends. A watch's `cancel_reason` has Go's description of the status before it.
 */
const ENDINGS = {
  "auth-not-enabled": "authentication is not enabled",
  "wrong-password": "authentication failed, invalid user ID or password",
  "no-password": "authentication failed, password was given for no password user",
  "no-user": "etcdserver: user name is empty",
  "invalid-token": "etcdserver: invalid auth token",
  /** Each change of users or roles invalidates etcd's JWTs. */
  "old-token": "etcdserver: revision of auth store is old",
  "permission-denied": "etcdserver: permission denied",
  "no-leader": "etcdserver: no leader",
  compacted: "has been compacted",
  "too-many-requests": "too many requests",
  /** Only kine, which serves a part of etcd's API from a database, sends this. */
  "kine-no-ttl": "lease time to live is not supported",
} as const;

export type EtcdError = keyof typeof ENDINGS;

/** Whether the message of a rejection is that of one of these errors. */
export function isEtcdError(message: string, ...errors: readonly EtcdError[]): boolean {
  return errors.some((error) => message.endsWith(ENDINGS[error]));
}

/** Rewrites a message that a node has worded for etcd's clients. */
export function plainMessage(message: string): string {
  return message
    .replace(/^(rpc error: .*? desc = )?(etcdserver|holdfast|auth): /, "")
    .replace(/^grpc: trying to send .* vs\. (\d+)\).*/, "the response would exceed $1 bytes");
}
