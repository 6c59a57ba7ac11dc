import { type ByteString, type Revision, toText } from "@holdfast/base";
import type { ApplyFailure } from "./failure.ts";
import { AUTH_NAMES_MAX, LEASE_IDS_MAX, PERMISSIONS_MAX } from "./validate/operation-limits.ts";
import {
  ATTEMPTS_MAX,
  JOB_ERROR_BYTES_MAX,
  JOB_FIELD_BYTES_MAX,
  QUEUE_NAME_BYTES_MAX,
  WORKER_SLOTS_MAX,
} from "./validate/queue-limits.ts";

/** The gRPC status code, as in etcd. */
export type RejectionCode =
  | "INVALID_ARGUMENT"
  | "NOT_FOUND"
  | "OUT_OF_RANGE"
  | "FAILED_PRECONDITION"
  | "RESOURCE_EXHAUSTED"
  | "ABORTED"
  | "PERMISSION_DENIED"
  | "DATA_LOSS";

/**
 * The request is invalid; nothing was proposed or read. Etcd clients match on the exact message.
 */
export interface RequestRejection {
  readonly kind: "rejection";
  readonly reason: RequestRejectionReason;
  readonly code: RejectionCode;
  readonly message: string;
}

export type RequestRejectionReason =
  | "key-not-provided"
  | "value-provided"
  | "lease-provided"
  | "addition"
  | "append"
  | "time-provided"
  | "too-many-operations"
  | "duplicate-key"
  | "invalid-sort-option"
  | "request-too-large"
  | "session-operation"
  | "batch-size"
  | "session-id"
  | "sequence-beyond-window"
  | "lease-ttl"
  | "lease-operation"
  | "reserved-lease-id"
  | "alarm-operation"
  | "auth-operation"
  | "limits-operation"
  | "queue-name"
  | "job-field"
  | "job-time"
  | "job-claim"
  | "worker-terms";

/** The requested revision is compacted or does not exist yet. */
export type ReadRejection =
  | {
      readonly kind: "rejection";
      readonly reason: "compacted";
      readonly code: "OUT_OF_RANGE";
      readonly message: string;
      /** The oldest readable revision. */
      readonly compactRevision: Revision;
    }
  | {
      readonly kind: "rejection";
      readonly reason: "future-revision";
      readonly code: "OUT_OF_RANGE";
      readonly message: string;
    };

const COMPACTED_TEXT = "etcdserver: mvcc: required revision has been compacted";
const FUTURE_TEXT = "etcdserver: mvcc: required revision is a future revision";

const REQUEST_TEXTS: Readonly<Record<RequestRejectionReason, string>> = {
  "key-not-provided": "etcdserver: key is not provided",
  "value-provided": "etcdserver: value is provided",
  "lease-provided": "etcdserver: lease is provided",
  "time-provided": "holdfast: only a node may set a put's timestamp",
  addition: "holdfast: an addition must have neither a value nor flags",
  append: "holdfast: an append must have neither an amount nor other flags",
  "too-many-operations": "etcdserver: too many operations in txn request",
  "duplicate-key": "etcdserver: duplicate key given in txn request",
  "invalid-sort-option": "etcdserver: invalid sort option",
  "request-too-large": "etcdserver: request is too large",
  "session-operation":
    "holdfast: a batch that opens a session must contain nothing else, and only the leader may expire sessions",
  "batch-size": "holdfast: a batch must contain 1 to 1024 operations",
  "session-id": "holdfast: a session id must be 16 bytes",
  "sequence-beyond-window": "holdfast: the batch exceeds its session's window",
  "lease-ttl": "etcdserver: too large lease TTL",
  "reserved-lease-id":
    "holdfast: this lease ID is reserved for keys with a TTL: choose another, or omit the ID",
  "alarm-operation": "holdfast: use Maintenance.Alarm to change alarms",
  "auth-operation": "holdfast: use etcdserverpb.Auth to change users and roles",
  "limits-operation": "holdfast: only the leader may change the limits",
  "queue-name": `holdfast: a queue's name must have 1 to ${QUEUE_NAME_BYTES_MAX} bytes, including the prefix of its namespace`,
  "job-field": `holdfast: a job's id, group and trace must each have at most ${JOB_FIELD_BYTES_MAX} bytes`,
  "job-time":
    "holdfast: a job's delay and the TTL of its id must be whole numbers from 0 to ten years",
  "job-claim": `holdfast: a claim needs the token of a job that was taken, and its error must have at most ${JOB_ERROR_BYTES_MAX} bytes`,
  "worker-terms": `holdfast: a worker needs a lease, at most ${WORKER_SLOTS_MAX} slots, 1 to ${ATTEMPTS_MAX} attempts, and a backoff and a timeout of at most ten years`,
  "lease-operation": `holdfast: invalid lease request: the id and the TTL must not be 0, a request may renew at most ${LEASE_IDS_MAX} leases, and only the leader may expire a lease`,
};

/** Uses etcd's message if etcd has the same error. */
export function requestRejection(reason: RequestRejectionReason): RequestRejection {
  const code = reason === "lease-ttl" ? "OUT_OF_RANGE" : "INVALID_ARGUMENT";
  return { kind: "rejection", reason, code, message: REQUEST_TEXTS[reason] };
}

export function compactedRejection(compactRevision: Revision): ReadRejection {
  return {
    kind: "rejection",
    reason: "compacted",
    code: "OUT_OF_RANGE",
    message: COMPACTED_TEXT,
    compactRevision,
  };
}

export function futureRejection(): ReadRejection {
  return {
    kind: "rejection",
    reason: "future-revision",
    code: "OUT_OF_RANGE",
    message: FUTURE_TEXT,
  };
}

/** The status and message of each failure. Those of etcd if etcd has the same error. */
const FAILURES: Readonly<Record<ApplyFailure["reason"], readonly [RejectionCode, string]>> = {
  "lease-not-found": ["NOT_FOUND", "etcdserver: requested lease not found"],
  "key-not-found": ["INVALID_ARGUMENT", "etcdserver: key not found"],
  "not-an-integer": ["FAILED_PRECONDITION", "holdfast: the key's value is not a decimal integer"],
  "out-of-bounds": ["OUT_OF_RANGE", "holdfast: the sum would be outside its bounds"],
  "no-later-key": ["OUT_OF_RANGE", "holdfast: the prefix has a key that no append can follow"],
  overflow: ["OUT_OF_RANGE", "holdfast: the value or the sum exceeds ±(2^53 - 1)"],
  compacted: ["OUT_OF_RANGE", COMPACTED_TEXT],
  "future-revision": ["OUT_OF_RANGE", FUTURE_TEXT],
  "session-expired": ["FAILED_PRECONDITION", "holdfast: the session does not exist"],
  "foreign-session": [
    "PERMISSION_DENIED",
    "holdfast: the session belongs to another user: open a new session",
  ],
  "too-many-sessions": ["RESOURCE_EXHAUSTED", "holdfast: too many sessions are open"],
  "sequence-forgotten": [
    "ABORTED",
    "holdfast: the result was already acknowledged by the client and has been discarded",
  ],
  "sequence-reused": [
    "ABORTED",
    "holdfast: another process has used this sequence number of the session: open a new session",
  ],
  "sequence-beyond-window": ["ABORTED", REQUEST_TEXTS["sequence-beyond-window"]],
  "too-many-deletions": [
    "RESOURCE_EXHAUSTED",
    "holdfast: the keys to delete exceed the memory of the smallest member: delete smaller ranges, or run holdfast del --no-atomic",
  ],
  "too-many-copies": [
    "RESOURCE_EXHAUSTED",
    "holdfast: the puts with ignore_value would copy too many bytes: split them across several requests",
  ],
  "lease-exists": ["FAILED_PRECONDITION", "etcdserver: lease already exists"],
  "too-many-leases": [
    "RESOURCE_EXHAUSTED",
    "holdfast: too many leases in this keyspace: revoke some, or give the members more memory",
  ],
  "lease-full": [
    "RESOURCE_EXHAUSTED",
    "holdfast: the lease has reached its key limit: use another lease",
  ],
  "claim-lost": [
    "ABORTED",
    "holdfast: the claim is no longer valid: the job has ended or timed out, or its worker's lease has ended",
  ],
  "too-many-queues": [
    "RESOURCE_EXHAUSTED",
    "holdfast: too many queues and workers in this keyspace: use groups in place of queues, close workers, or give the members more memory",
  ],
  "expiry-overtaken": ["ABORTED", "holdfast: the lease was renewed or the leader changed"],
  "no-space": ["RESOURCE_EXHAUSTED", "etcdserver: mvcc: database space exceeded"],
  corrupt: ["DATA_LOSS", "etcdserver: corrupt cluster"],
  "too-many-alarms": ["RESOURCE_EXHAUSTED", "holdfast: too many alarms"],
  malformed: ["DATA_LOSS", "holdfast: the committed entry is not a valid batch"],
  "user-missing": ["INVALID_ARGUMENT", "etcdserver: user name is empty"],
  "permission-denied": ["PERMISSION_DENIED", "etcdserver: permission denied"],
  "no-root-user": ["FAILED_PRECONDITION", "etcdserver: root user does not exist"],
  "no-root-role": ["FAILED_PRECONDITION", "etcdserver: root user does not have root role"],
  "invalid-auth-management": ["INVALID_ARGUMENT", "etcdserver: invalid auth management"],
  "user-exists": ["FAILED_PRECONDITION", "etcdserver: user name already exists"],
  "user-not-found": ["FAILED_PRECONDITION", "etcdserver: user name not found"],
  "role-exists": ["FAILED_PRECONDITION", "etcdserver: role name already exists"],
  "role-not-found": ["FAILED_PRECONDITION", "etcdserver: role name not found"],
  "role-not-granted": ["FAILED_PRECONDITION", "etcdserver: role is not granted to the user"],
  "permission-not-granted": [
    "FAILED_PRECONDITION",
    "etcdserver: permission is not granted to the role",
  ],
  "too-many-names": [
    "RESOURCE_EXHAUSTED",
    `holdfast: limit exceeded: at most ${AUTH_NAMES_MAX} users and roles, and ${PERMISSIONS_MAX} permissions per role`,
  ],
};

/** Returns the status and message of a failed operation. */
export function describeFailure({
  reason,
  user,
}: Pick<ApplyFailure, "reason"> & { readonly user?: ByteString }): {
  readonly code: RejectionCode;
  readonly message: string;
} {
  const [code, message] = FAILURES[reason];
  if (user === undefined) return { code, message };
  return {
    code,
    message: `holdfast: user ${JSON.stringify(toText(user))} holds too many leases, and the rest are reserved for other users: revoke some, or give the members more memory`,
  };
}
