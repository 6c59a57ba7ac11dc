/** Transient errors, which can clear without caller action (decision 83). */
export const TEMPORARY_CODES = {
  CLUSTER_CHANGED: "outage",
  NO_LEADER: "outage",
  NO_QUORUM: "outage",
  SESSION_EXPIRED: "outage",
  TIMEOUT: "outage",
  UNAVAILABLE: "outage",
  CLUSTER_VERSION: "limit",
  CONFLICT: "limit",
  CORRUPT: "limit",
  DISK_FULL: "limit",
  NO_MEMORY: "limit",
  NO_SPACE: "limit",
  OVERLOADED: "limit",
  TOO_MANY_VIEWS: "limit",
  VIEW_EXPIRED: "limit",
} as const;

/**
 * The `code` of a `RequestError`. Newer nodes may send additional codes, so give each
 * `switch` a default.
 */
export type ErrorCode =
  | keyof typeof TEMPORARY_CODES
  // The request, or the state of its keys.
  | "ABORTED"
  | "ANSWER_GONE"
  | "ANSWER_TOO_LARGE"
  | "CLOSED"
  | "COMPACTED"
  | "FUTURE_REVISION"
  | "INTERNAL"
  | "INVALID_ARGUMENT"
  | "INVALID_REQUEST"
  | "INVALID_TOKEN"
  | "INVALID_VALUE"
  | "KEY_NOT_FOUND"
  | "LEASE_EXISTS"
  | "LEASE_LOST"
  | "LEASE_NOT_FOUND"
  | "LOCK_HELD"
  | "MALFORMED"
  | "MALFORMED_ANSWER"
  | "MALFORMED_REQUEST"
  | "MIRROR_TOO_LARGE"
  | "NOT_AN_INTEGER"
  | "NOT_AUTHENTICATED"
  | "NOT_LEADER"
  | "NOT_UTF8"
  | "OUT_OF_BOUNDS"
  | "OVERFLOW"
  | "PERMISSION_DENIED"
  | "REQUEST_TOO_LARGE"
  | "SESSION_MISMATCH"
  | "SESSION_PROTOCOL"
  | "TOO_MANY_KEYS"
  | "TOO_MANY_OPERATIONS"
  | "TOO_MANY_QUERIES"
  | "WATCH_REFUSED"
  // A node sets `retryable` if these are transient.
  | "LEADER_CHANGED"
  | "NOT_SERVED"
  | "REQUEST_TIMED_OUT"
  | "STOPPED"
  | "WRONG_CLUSTER"
  // Keyspaces, members and recoveries.
  | "BAD_TRANSFER_TARGET"
  | "CHANGE_IN_PROGRESS"
  | "INVALID_KEYSPACE"
  | "KEYSPACE_EXISTS"
  | "KEYSPACE_NOT_FOUND"
  | "LAST_VOTER"
  | "LEARNER_NOT_READY"
  | "MEMBER_DIFFERS"
  | "MEMBER_NAME_TAKEN"
  | "MEMBER_NOT_FOUND"
  | "NODE_CRITICAL"
  | "NODE_NOT_LOST"
  | "NOT_A_LEARNER"
  | "NOT_RECOVERABLE"
  | "OUTCOME_UNKNOWN"
  | "PEER_ADDRESS_TAKEN"
  | "PLAN_OUTDATED"
  | "QUORUM_NOT_CONNECTED"
  | "RECOVERY_INCOMPLETE"
  | "SURVIVOR_UNREACHABLE"
  | "TOO_FEW_NODES"
  | "TOO_MANY_LEARNERS"
  | "TOO_MANY_MEMBERS"
  | "TOO_MANY_REPLICAS"
  // etcd API calls, by gRPC status.
  | "FAILED_PRECONDITION"
  | "NOT_FOUND"
  | "OUT_OF_RANGE"
  | "RESOURCE_EXHAUSTED"
  | "UNIMPLEMENTED"
  // Files, and embedded member startup and shutdown.
  | "ADDED_AGAIN"
  | "BACKUP_OBJECT_MISSING"
  | "BACKUP_TARGET_UNUSABLE"
  | "BACKUP_EXISTS"
  | "BUILD_TOO_OLD"
  | "CANNOT_LISTEN"
  | "CERTIFICATE"
  | "CLUSTER_NOT_CHOSEN"
  | "CONFIG_INVALID"
  | "COPIED_DIRECTORY"
  | "DAMAGED_STATE"
  | "DIRECTORY_IN_USE"
  | "DIRECTORY_LOCKED"
  | "DIRECTORY_NOT_EMPTY"
  | "EARLIER_BUILD"
  | "ETCD_DIRECTORY"
  | "FILES_UNUSABLE"
  | "FILE_UNUSABLE"
  | "IDENTITY_LOST"
  | "LAST_COPY"
  | "LOG_DAMAGED"
  | "LOG_FAILED"
  | "LOG_LOST"
  | "LOG_VERSION"
  | "NODE_FAILED"
  | "NOT_A_SNAPSHOT"
  | "NOT_RESTORABLE"
  | "NO_WEBASSEMBLY"
  | "PEER_PORT_TAKEN"
  | "SNAPSHOT_DAMAGED"
  | "SNAPSHOT_UNSUPPORTED"
  | "STATE_DAMAGED"
  | "STATE_FAILED"
  | "STORE_INCONSISTENT"
  | "TOO_LITTLE_MEMORY"
  | "WRONG_DIRECTORY";
