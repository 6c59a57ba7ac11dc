import type { FeatureLevel, Outcome, Priority } from "@holdfast/protocol/runtime";

/** The version of the Session protocol that this client speaks. */
export const SESSION_PROTOCOL = 1;

export const SESSION_ID_BYTES = 16;

/** A message from the client on a Session stream. The first one is a `start`. */
export type SessionFrame = StartFrame | RequestFrame | EndFrame;

export interface StartFrame {
  readonly kind: "start";
  readonly protocol: number;
  /** 16 bytes. */
  readonly sessionId: Uint8Array;
}

/** The requests of one event-loop iteration: commands, queries, or both. */
export interface RequestFrame {
  readonly kind: "request";
  /** An encoded command batch. */
  readonly commands: Uint8Array;
  /** 0 if there are no queries. */
  readonly readId: number;
  /** Encoded queries. */
  readonly queries: Uint8Array;
  readonly timeoutMs: number;
  readonly serializable: boolean;
  readonly priority: Priority;
  /** See {@link CallConstraints.traceParent}. */
  readonly commandTraces: readonly string[];
  readonly queryTraces: readonly string[];
}

/** Ends the session. The node then closes the stream. */
export interface EndFrame {
  readonly kind: "end";
}

export type SessionReply = StartedReply | ResultsReply | ReadResultsReply | FailureReply;

export interface StartedReply {
  readonly kind: "started";
  readonly protocol: number;
  readonly clusterId: number;
  readonly memberId: number;
  /** Maximum number of operations in flight; 0 if the node sets no limit. */
  readonly window: number;
  /** Maximum size of one request; 0 if the node sets no limit. */
  readonly requestBytesMax: number;
  /**
   * The number of writes, and of reads, in flight that suits the rate limit of the keyspace; 0 or
   * absent without one.
   */
  readonly inFlightMax?: number;
  /** The node stops reading the stream at this many bytes in flight; 0 without a limit. */
  readonly inFlightBytesMax: number;
  /** Client addresses of the members, `host:port`. */
  readonly endpoints: readonly string[];
  /** The zone of each endpoint, or an empty string. */
  readonly zones: readonly string[];
  /** The endpoint of the latest leader; empty if the node has known none. */
  readonly leaderEndpoint: string;
  /** The endpoints of degraded nodes. */
  readonly degradedEndpoints?: readonly string[];
  /** What the node rejects (docs/reference/diagnostics.md#degradation-level). */
  readonly degradationLevel: number;
  /** The feature level of the formats that a batch may have; 0 or absent: at most 6. */
  readonly clusterVersion?: FeatureLevel;
  /** A random number from the node. */
  readonly seed?: number;
}

export interface ResultsReply {
  readonly kind: "results";
  readonly firstSequence: number;
  readonly results: Uint8Array;
}

export interface ReadResultsReply {
  readonly kind: "read-results";
  readonly readId: number;
  readonly results: Uint8Array;
  /** How stale the node's state may be; 0 if unknown or linearizable. */
  readonly ageMs: number;
  /** Keys with a deadline up to this time have expired, but may still exist; usually 0. */
  readonly overdueMs: number;
}

/** Rejects a batch or a group of queries, or the whole stream if both ids are 0. */
export interface FailureReply {
  readonly kind: "failure";
  readonly firstSequence: number;
  readonly readId: number;
  readonly code: string;
  readonly message: string;
  readonly outcome: Outcome;
  readonly retryable: boolean;
}

/** Events of a stream. None occurs before `open` has returned or after `close`. */
export interface SessionStreamHandlers {
  received(reply: SessionReply): void;
  /**
   * Called when the stream has broken or the server has ended it. This is the last event. `reason`
   * names no address; `cause` is the transport's own error.
   */
  ended(reason: string, cause?: unknown): void;
}

export interface SessionStream {
  /** Sends frames in order; drops the frame if the stream is broken. Never waits, never throws. */
  send(frame: SessionFrame): void;
  /** Closes the stream; no further event occurs. Idempotent. */
  close(): void;
}

/**
 * Opens Session streams to nodes: over gRPC in production, in memory in tests and in the simulator
 * (decision 23).
 */
export interface SessionTransport {
  /** The name with which the client logs in, for messages. */
  readonly userName?: string | undefined;
  /**
   * Starts to open a stream to `address`. Reports a failure with `ended`, never as an exception.
   */
  open(address: string, handlers: SessionStreamHandlers): SessionStream;
}
