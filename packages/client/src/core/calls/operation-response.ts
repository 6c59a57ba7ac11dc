import type { RangeResult } from "@holdfast/protocol/commands";
import {
  type ApplyFailure,
  type DeleteRangeResult,
  describeFailure,
  type OperationResult,
  type PutResult,
  type TxnResult,
} from "@holdfast/protocol/commands";
import type { Millis, Revision } from "@holdfast/protocol/runtime";
import { plainMessage } from "../base/etcd-texts.ts";
import {
  detailsOf,
  malformedResponseError,
  RequestError,
  type RequestErrorDetails,
  readRejectedError,
  rejected,
  sessionExpiredError,
  withRemedy,
} from "../base/request-error.ts";
import { Entry, exactText, keyText } from "./entry.ts";

export interface ReadResponse extends RangeResult {
  /** See `RangeResponse`. */
  readonly stateAgeMs?: Millis | undefined;
  /** See `ReadResultsReply`. */
  readonly overdueMs?: number;
}

export interface PutResponse {
  readonly kind: "put";
  /** The store's revision after the put, which is also the entry's `modRevision`. */
  readonly revision: Revision;
  /** The replaced entry, if it was requested and existed. */
  readonly previous: Entry | undefined;
}

export interface PutIfAbsentResponse extends PutResponse {
  /**
   * Whether the key was missing, and so was written. If not, `previous` is the existing entry, if
   * it was requested.
   */
  readonly succeeded: boolean;
}

export interface AddResponse {
  readonly kind: "add";
  readonly revision: Revision;
  /** The key's value after the addition. */
  readonly value: number;
}

/** An append is a put whose key the cluster chooses. */
export interface AppendResponse extends PutResponse {
  /** The new key as a string. With a binary prefix it throws `NOT_UTF8`; use `keyBytes`. */
  readonly key: string;
  readonly keyBytes: Uint8Array;
}

export interface DeleteResponse {
  readonly kind: "delete";
  readonly revision: Revision;
  readonly deleted: number;
  /** The deleted entries, if they were requested. */
  readonly previous: readonly Entry[];
}

export interface CompactResponse {
  readonly kind: "compact";
  /** The store's revision. A compaction does not change it. */
  readonly revision: Revision;
}

export interface RangeResponse {
  readonly kind: "range";
  /** The store's revision at the time of the read. */
  readonly revision: Revision;
  readonly entries: readonly Entry[];
  /** Whether `limit` truncated the result. */
  readonly more: boolean;
  /** The number of keys in the range, regardless of the limit. */
  readonly count: number;
  /**
   * Only for serializable reads: how stale the data may be, in ms. Writes in this window may be
   * missing. `undefined` if the node cannot say, because it has not heard from a leader since it
   * started.
   */
  readonly stateAgeMs: Millis | undefined;
}

export interface TxnResponse {
  readonly kind: "txn";
  readonly revision: Revision;
  /** Whether all comparisons matched, so that `then` was run and not `else`. */
  readonly succeeded: boolean;
  /** One for each operation of the branch that was run. */
  readonly answers: readonly TxnBranchResponse[];
}

export type TxnBranchResponse =
  PutResponse | AddResponse | DeleteResponse | RangeResponse | TxnResponse;

/** @throws RequestError if the cluster rejected the put. */
export function putResponse(result: OperationResult): PutResponse {
  if (result.kind !== "answer-gone") return putResponseWithPrevious(result);
  return { kind: "put", revision: result.revision, previous: undefined };
}

/** @throws RequestError if the cluster rejected the put, or does not have the previous entry. */
export function putResponseWithPrevious(result: OperationResult): PutResponse {
  if (result.kind === "put") return fromPut(result);
  throw resultError(result, "put");
}

/** @throws RequestError if the cluster rejected the put, or does not have its result. */
export function putIfAbsentResponse(result: OperationResult): PutIfAbsentResponse {
  const {
    revision,
    succeeded,
    answers: [answer],
  } = txnResponse(result);
  const previous = answer?.kind === "range" ? answer.entries[0] : undefined;
  return { kind: "put", revision, succeeded, previous };
}

/** @throws RequestError if the cluster rejected the addition. */
export function addResponse(result: OperationResult): AddResponse {
  if (result.kind !== "put" || result.sum === undefined) throw resultError(result, "sum");
  return { kind: "add", revision: result.revision, value: result.sum };
}

/** @throws RequestError if the cluster rejected the append, or does not have its result. */
export function appendResponse(result: OperationResult): AppendResponse {
  if (result.kind !== "put" || result.key === undefined) throw resultError(result, "key");
  const { revision, key } = result;
  const response = {
    kind: "put",
    revision,
    previous: undefined,
    key: exactText(key),
    keyBytes: key,
  };
  // Not enumerable, so that the response can still be copied and logged.
  if (response.key === undefined)
    Object.defineProperty(response, "key", {
      get: () => keyText(key, "applied"),
      enumerable: false,
    });
  return response as AppendResponse;
}

/** @throws RequestError if the cluster rejected the operation or does not have its result. */
export function deleteResponse(result: OperationResult): DeleteResponse {
  if (result.kind === "delete-range") return fromDelete(result);
  throw resultError(result, "delete-range");
}

/** @throws RequestError if the cluster rejected the operation or does not have its result. */
export function txnResponse(result: OperationResult): TxnResponse {
  if (result.kind === "txn") return fromTxn(result);
  throw resultError(result, "txn");
}

/** @throws RequestError if the cluster rejected the compaction, such as `COMPACTED`. */
export function compactResponse(result: OperationResult): CompactResponse {
  if (result.kind === "compact") return { kind: "compact", revision: result.revision };
  throw resultError(result, "compact");
}

/** Returns the entry from a single-key read. */
export function entryOf({ kvs, stateAgeMs }: ReadResponse): Entry | undefined {
  const [kv] = kvs;
  return kv === undefined ? undefined : new Entry(kv, stateAgeMs);
}

export function rangeResponse(range: ReadResponse): RangeResponse {
  const { revision, kvs, more, count, stateAgeMs } = range;
  const entries = kvs.map((kv) => new Entry(kv, stateAgeMs));
  return { kind: "range", revision, entries, more, count, stateAgeMs };
}

export function failureError(failure: ApplyFailure): RequestError {
  return new RequestError(failureDetails(failure));
}

function fromPut({ revision, prevKv }: PutResult): PutResponse {
  return { kind: "put", revision, previous: prevKv === undefined ? undefined : new Entry(prevKv) };
}

function fromDelete({ revision, deleted, prevKvs }: DeleteRangeResult): DeleteResponse {
  return { kind: "delete", revision, deleted, previous: prevKvs.map((kv) => new Entry(kv)) };
}

function fromTxn({ revision, succeeded, responses }: TxnResult): TxnResponse {
  return { kind: "txn", revision, succeeded, answers: responses.map(fromBranch) };
}

function fromBranch(response: TxnResult["responses"][number]): TxnBranchResponse {
  switch (response.kind) {
    case "put":
      if (response.key !== undefined) return appendResponse(response);
      return response.sum === undefined ? fromPut(response) : addResponse(response);
    case "delete-range":
      return fromDelete(response);
    case "range":
      return rangeResponse(response.range);
    case "txn":
      return fromTxn(response);
    default:
      throw resultError(response, "key operation");
  }
}

export function resultError(result: OperationResult, expected: string): RequestError {
  if (result.kind === "failed") return failureError(result.failure);
  if (result.kind === "answer-gone") {
    return new RequestError({
      code: "ANSWER_GONE",
      message: `the operation was applied at revision ${result.revision}, but its result was too large to store or send; read the keys instead of retrying`,
      outcome: "applied",
      retryable: false,
    });
  }
  return malformedResponseError(
    `the result of a ${result.kind} instead of a ${expected}`,
    undefined,
  );
}

const REJECTIONS = {
  "lease-not-found": rejected(
    "LEASE_NOT_FOUND",
    "lease not found; grant a new lease and rewrite its keys",
  ),
  "key-not-found": rejected(
    "KEY_NOT_FOUND",
    "cannot keep the value or lease of a key that does not exist; write it without keepLease",
  ),
  "not-an-integer": rejected(
    "NOT_AN_INTEGER",
    "cannot add or compare a number: the key's value is not a decimal integer; write an integer first, or use another key",
  ),
  "out-of-bounds": rejected("OUT_OF_BOUNDS", "an addition would pass its min or max"),
  "no-later-key": rejected(
    "OVERFLOW",
    "cannot append: the prefix has a key with the highest number; delete that key, or use another prefix",
  ),
  overflow: rejected(
    "OVERFLOW",
    "cannot add: the value or the sum exceeds ±(2^53 - 1); store larger numbers as text, and update them in a transaction",
  ),
  "too-many-copies": rejected(
    "REQUEST_TOO_LARGE",
    "the puts would copy too many stored values: split them across several requests",
  ),
  "too-many-deletions": rejected(
    "TOO_MANY_KEYS",
    "the operation exceeds the per-revision deletion limit; delete the keys in batches with the delete option { atomic: false }",
  ),
  malformed: rejected(
    "MALFORMED_REQUEST",
    "the cluster could not decode the request; use the SDK version that matches the cluster",
  ),
  "lease-full": rejected("TOO_MANY_KEYS", "the lease has reached its key limit; use another lease"),
  "lease-exists": rejected(
    "LEASE_EXISTS",
    "the lease already exists; choose another ID, or omit the option",
  ),
  "expiry-overtaken": rejected(
    "LEASE_EXISTS",
    "the lease already exists; choose another ID, or omit the option",
  ),
  "claim-lost": rejected(
    "LEASE_LOST",
    "the job's claim was lost: it has timed out, or its worker's lease has ended, so the job may run again",
  ),
  "no-space": rejected(
    "NO_SPACE",
    "the store is full and accepts only deletions; delete keys, free disk space, or raise limits.quotaBytes (quotaBytes for a keyspace); run holdfast status to see which limit was reached",
  ),
  corrupt: rejected(
    "CORRUPT",
    "the members' data has diverged, so the cluster is rejecting writes; run holdfast doctor to identify the member",
  ),
};

function failureDetails(failure: ApplyFailure): RequestErrorDetails {
  switch (failure.reason) {
    case "compacted":
      return detailsOf(readRejectedError(failure));
    case "future-revision":
      return detailsOf(readRejectedError({ reason: failure.reason }));
    case "too-many-queues":
    case "too-many-leases": {
      const message = plainMessage(describeFailure(failure).message);
      return { code: "OVERLOADED", message, outcome: "not-applied", retryable: true };
    }
    case "too-many-alarms":
    case "too-many-sessions":
    case "sequence-beyond-window":
      return {
        code: "OVERLOADED",
        message: "the cluster has reached its session or alarm limit; retry later",
        outcome: "not-applied",
        retryable: true,
      };
    case "session-expired":
    case "sequence-forgotten":
    case "sequence-reused":
      return detailsOf(sessionExpiredError("unknown"));
    case "user-missing":
    case "permission-denied":
    case "foreign-session":
    case "no-root-user":
    case "no-root-role":
    case "invalid-auth-management":
    case "user-exists":
    case "user-not-found":
    case "role-exists":
    case "role-not-found":
    case "role-not-granted":
    case "permission-not-granted":
    case "too-many-names":
      // The SDK gets only the first three, because its sessions contain no user or role
      // changes.
      return rejected(
        "PERMISSION_DENIED",
        withRemedy("PERMISSION_DENIED", describeFailure(failure).message),
      );
    default:
      return REJECTIONS[failure.reason];
  }
}
