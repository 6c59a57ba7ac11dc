import { HoldfastError, type Outcome } from "@holdfast/protocol/runtime";
import { type ErrorCode, TEMPORARY_CODES } from "./error-codes.ts";
import { plainMessage } from "./etcd-texts.ts";
import { recognizeCopies } from "./recognize-copies.ts";

export interface RequestErrorDetails {
  readonly code: ErrorCode;
  readonly message: string;
  readonly outcome: Outcome;
  readonly retryable: boolean;
  readonly cause?: unknown;
}

/**
 * A request failed. `outcome` says whether a write took effect; for `Holdfast`'s read
 * methods it is always `not-applied`.
 */
export class RequestError extends HoldfastError {
  static {
    recognizeCopies(RequestError, "RequestError");
  }

  readonly code: ErrorCode;
  readonly outcome: Outcome;
  override readonly retryable: boolean;

  constructor({ code, message, outcome, retryable, cause }: RequestErrorDetails) {
    super(message, cause === undefined ? undefined : { cause });
    this.code = code;
    this.outcome = outcome;
    this.retryable = retryable;
  }
}

/** The fields of an error, to create a similar one. */
export function detailsOf(error: RequestError): RequestErrorDetails {
  const { code, message, outcome, retryable, cause } = error;
  return { code, message, outcome, retryable, cause };
}

/** For a request that had no effect, and would fail again. */
export function rejected(code: ErrorCode, message: string): RequestErrorDetails {
  return { code, message, outcome: "not-applied", retryable: false };
}

const REMEDIES: Readonly<Record<string, string>> = {
  PERMISSION_DENIED: "grant the user a role with access to these keys, or connect as another user",
  ANSWER_TOO_LARGE: "use list or page to read large ranges in batches",
};

/** Rewrites a message that a node has worded for etcd's clients. */
export function withRemedy(code: string, message: string): string {
  const plain = plainMessage(message);
  return Object.hasOwn(REMEDIES, code) ? `${plain}; ${REMEDIES[code]}` : plain;
}

/** Whether a failure is transient, so that waiting may help. */
export function isTemporary(failure: unknown): failure is RequestError {
  if (!(failure instanceof RequestError)) return false;
  return failure.retryable || Object.hasOwn(TEMPORARY_CODES, failure.code);
}

/** Whether the client has reached no working cluster, as opposed to one that rejects a request. */
export function isOutage({ code }: RequestError): boolean {
  return (TEMPORARY_CODES as Partial<Record<ErrorCode, string>>)[code] === "outage";
}

export function hasCode(failure: unknown, ...codes: readonly ErrorCode[]): boolean {
  return failure instanceof RequestError && codes.includes(failure.code);
}

/** For input that the client rejects without asking a node. */
export function invalidArgument(message: string): RequestError {
  return new RequestError(rejected("INVALID_ARGUMENT", message));
}

export function noQueuesError(): RequestError {
  const message = "queues require cluster version 7: upgrade all nodes to Holdfast 0.7.0 or later";
  return new RequestError({ ...rejected("CLUSTER_VERSION", message), retryable: true });
}

export function closedError(outcome: Outcome): RequestError {
  return new RequestError({
    code: "CLOSED",
    message: "the client was closed",
    outcome,
    retryable: false,
  });
}

export function timeoutError(
  timeoutMs: number,
  outcome: Outcome,
  lastFailure: RequestError | undefined,
): RequestError {
  const why =
    lastFailure === undefined
      ? "; check the cluster's status, or raise timeoutMs"
      : `: ${lastFailure.message}`;
  return new RequestError({
    code: "TIMEOUT",
    message: `no response within ${timeoutMs} ms${why}`,
    outcome,
    retryable: true,
    cause: lastFailure,
  });
}

export function abortedError(outcome: Outcome, reason: unknown): RequestError {
  return new RequestError({
    code: "ABORTED",
    message: "the caller cancelled the request",
    outcome,
    retryable: false,
    cause: reason,
  });
}

export function overloadedError(what: string): RequestError {
  const message = `${what}; wait for responses before sending more`;
  return new RequestError({ ...rejected("OVERLOADED", message), retryable: true });
}

export function tooLargeError(found: {
  readonly bytes: number;
  readonly max: number;
  readonly setting: string;
  readonly outcome: Outcome;
}): RequestError {
  const { bytes, max, setting, outcome } = found;
  return new RequestError({
    code: "REQUEST_TOO_LARGE",
    message: `the operation is about ${bytes} bytes, which exceeds the limit of ${max}; split the value or the transaction, or raise ${setting}`,
    outcome,
    retryable: false,
  });
}

export function sessionExpiredError(outcome: Outcome): RequestError {
  return new RequestError({
    code: "SESSION_EXPIRED",
    message:
      "the session has expired; the write may or may not have been applied, so read before you retry",
    outcome,
    retryable: false,
  });
}

export function readRejectedError(
  rejection:
    | { readonly reason: "compacted"; readonly compactRevision: number }
    | { readonly reason: "future-revision" },
): RequestError {
  const isCompacted = rejection.reason === "compacted";
  return new RequestError({
    code: isCompacted ? "COMPACTED" : "FUTURE_REVISION",
    message: isCompacted
      ? `the requested revision was compacted; the lowest readable revision is ${rejection.compactRevision}; the history is limited by compaction.retention, the quota and disk space, and holdfast doctor reports if space was the cause`
      : "the requested revision is a future revision; use a revision that this keyspace has returned",
    outcome: "not-applied",
    retryable: false,
  });
}

export function malformedResponseError(what: string, cause: unknown): RequestError {
  return new RequestError({
    code: "MALFORMED_ANSWER",
    message: `a node sent ${what}; check that it is running the same version as this client`,
    outcome: "unknown",
    retryable: false,
    cause,
  });
}

/** Nodes send their codes as strings, and newer nodes may have additional ones. */
export function withKnownCode<Details extends { readonly code: string }>(
  details: Details,
): Details & { readonly code: ErrorCode } {
  return details as Details & { readonly code: ErrorCode };
}
