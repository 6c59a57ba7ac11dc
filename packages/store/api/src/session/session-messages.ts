import {
  type FeatureLevel,
  HoldfastError,
  type Millis,
  type Outcome,
  type Priority,
} from "@holdfast/base";
import type {
  BatchRejection,
  Operation,
  OperationLimits,
  OperationResult,
} from "@holdfast/protocol/commands";
import type { Read } from "@holdfast/state-machine";
import type { ResponseReservation } from "../admission/response-memory-limiter.ts";
import type { DegradationLevel } from "../degradation-level.ts";
import type { Staleness } from "../executor/store-request.ts";

/** The protocol version of holdfast.v1.Session (docs/reference/formats/sessions.md). */
export const SESSION_PROTOCOL = 1;

/** The first message of a stream. */
export interface SessionStartRequest {
  readonly protocol: number;
  readonly sessionId: Uint8Array;
}

/**
 * One message, with all writes and reads that the client was asked for in one event-loop iteration.
 */
export interface SessionRequest {
  /** An encoded batch. Empty if there are no writes. */
  readonly commands: Uint8Array;
  readonly readId: number;
  /** Encoded queries. Empty if there are no reads. */
  readonly queries: Uint8Array;
  /** 0 for the limit of the server. */
  readonly timeoutMs: number;
  readonly serializable: boolean;
  /** @default "normal" */
  readonly priority?: Priority;
  /** The spans to which the commands belong. See {@link RequestTimes.traceParents}. */
  readonly commandTraces?: readonly string[];
  readonly queryTraces?: readonly string[];
}

/** The members as clients see them. */
export interface SessionMembers {
  /** The client addresses of all members that have joined, `host:port`. */
  readonly endpoints: readonly string[];
  /** The zone of each endpoint, or empty text. */
  readonly zones: readonly string[];
  /** The endpoint of the latest leader; empty if this node has known none. */
  readonly leaderEndpoint: string;
  /** The endpoints of degraded nodes. */
  readonly degradedEndpoints: readonly string[];
}

export interface SessionStartedReply extends SessionMembers {
  readonly protocol: number;
  readonly clusterId: number;
  readonly memberId: number;
  readonly window: number;
  readonly requestBytesMax: number;
  /**
   * The number of writes, and of reads, that the client may have in flight; 0 without a rate limit.
   */
  readonly inFlightMax: number;
  /** See {@link SessionLimits.bytesMax}. */
  readonly inFlightBytesMax: number;
  readonly degradationLevel: DegradationLevel;
  /** The feature level of the formats that the client may use. */
  readonly clusterVersion: FeatureLevel;
  /** A random number, which makes the ids of two copies of a client process differ. */
  readonly seed: number;
}

/**
 * Why the commands or the queries of a request failed. If `firstSequence` and `readId` are 0, the
 * node ends the stream.
 */
export interface SessionFailureReply {
  readonly firstSequence: number;
  readonly readId: number;
  readonly code: string;
  readonly message: string;
  readonly outcome: Outcome;
  readonly retryable: boolean;
}

/**
 * Called at the end of each request, for the audit log: with its operations or its queries, and
 * with the results of the operations or the failure of the whole request.
 */
export type RequestAudit = (
  requests: readonly (Operation | Read)[],
  results: readonly OperationResult[],
  failure?: unknown,
) => void;

/** Sends replies to the client of a session stream. No method is called after `ended`. */
export interface SessionSink {
  /**
   * Called at the start, and when the client addresses of the members, the degradation level or the
   * cluster version have changed.
   */
  started(reply: SessionStartedReply): void;
  results(firstSequence: number, results: Uint8Array): void;
  /** A large response has a `reservation`, which the sink must release. */
  readResults(
    readId: number,
    results: Uint8Array,
    staleness: Staleness,
    reservation?: ResponseReservation,
  ): void;
  failed(reply: SessionFailureReply): void;
  /** Stop reading from the client until `resume`. */
  pause(): void;
  resume(): void;
  /**
   * Called when the stream has sent its last reply. `byClient` says whether the client has ended
   * it.
   */
  ended(byClient: boolean): void;
}

/** The limits of a node and of its session streams. */
export interface SessionLimits {
  /**
   * The maximum number of unanswered requests of one stream. At this limit, the node stops reading
   * the stream.
   *
   * @default 64
   */
  readonly requestsMax: number;
  /**
   * The maximum size of these requests together, in bytes.
   *
   * @default 16777216 (16 MiB)
   */
  readonly bytesMax: number;
  /**
   * The maximum number of queries in one request.
   *
   * @default 1024
   */
  readonly queriesMax: number;
  /**
   * The maximum size of the results of one request's queries, in bytes.
   *
   * @default 67108864 (64 MiB)
   */
  readonly answerBytesMax: number;
  /**
   * The maximum number of workers that wait for jobs on one stream.
   *
   * @default 10000
   */
  readonly workersMax: number;
  /**
   * The maximum number of streams of one node.
   *
   * @default 10000
   */
  readonly streamsMax: number;
  /**
   * The maximum number of client spans to which one part of a request can belong. Further ones get
   * no spans of the node.
   *
   * @default 64
   */
  readonly tracesMax: number;
  /**
   * The time until a session ends after its client has closed it, in ms. It may take up to twice as
   * long. A node that has not applied the latest end of a session cannot open sessions
   * (decision 18), so this should be longer than the usual lag of a node.
   *
   * @default 10000
   */
  readonly closeDelayMs: Millis;
}

export const SESSION_LIMITS: SessionLimits = Object.freeze({
  requestsMax: 64,
  bytesMax: 16 * 1024 * 1024,
  queriesMax: 1024,
  answerBytesMax: 64 * 1024 * 1024,
  workersMax: 10_000,
  streamsMax: 10_000,
  tracesMax: 64,
  closeDelayMs: 10_000,
});

export type SessionRejectionCode =
  | "SESSION_PROTOCOL"
  | "SESSION_MISMATCH"
  | "PERMISSION_DENIED"
  | "INVALID_REQUEST"
  | "TOO_MANY_OPERATIONS"
  | "REQUEST_TOO_LARGE"
  | "TOO_MANY_QUERIES";

/**
 * The client violated the protocol. The node rejected commands, queries or the whole stream, and
 * proposed nothing.
 */
export class SessionRejectedError extends HoldfastError {
  readonly code: SessionRejectionCode;
  readonly outcome = "not-applied";

  constructor(code: SessionRejectionCode, message: string) {
    super(message);
    this.code = code;
  }
}

/**
 * This node reaches no quorum, so a request would only wait for its deadline. Nothing was proposed.
 */
export class NoQuorumError extends HoldfastError {
  readonly code = "NO_QUORUM";
  readonly outcome = "not-applied";
  override readonly retryable = true;
}

/**
 * Explains a rejection to users of the SDK. The texts of etcd name neither a limit nor a remedy.
 */
export function invalidBatchError(
  { reason, operation, message }: BatchRejection,
  { txnOperationsMax, requestBytesMax }: OperationLimits,
): SessionRejectedError {
  if (reason === "too-many-operations") {
    return new SessionRejectedError(
      "TOO_MANY_OPERATIONS",
      `the transaction exceeds ${txnOperationsMax} writes, reads or comparisons; split it, read a range instead of individual keys, or raise clients.txnOperationsMax`,
    );
  }
  if (reason === "request-too-large") {
    return new SessionRejectedError(
      "REQUEST_TOO_LARGE",
      `the request exceeds ${requestBytesMax} bytes; split the value or the transaction, or raise clients.requestBytesMax`,
    );
  }
  const where = operation === undefined ? "" : `operation ${operation}: `;
  return new SessionRejectedError("INVALID_REQUEST", `${where}${message}`);
}
