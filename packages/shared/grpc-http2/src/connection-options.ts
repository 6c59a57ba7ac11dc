import { type Metadata, type StatusObject, status } from "@grpc/grpc-js";
import type { BytePool } from "@holdfast/base";
import type { CallConnection } from "./calls.ts";
import { INITIAL_WINDOW_BYTES } from "./http2/frames.ts";
import type { SharedBudget } from "./limits/connection-budget.ts";
import type { LargeRequests } from "./limits/large-requests.ts";
import type { TransferBudget } from "./limits/transfer-budget.ts";
import type { ServedMethods } from "./served-methods.ts";

/** Rejects calls as soon as their headers arrive, before the server reads the requests. */
export interface Overload {
  /** The status of rejected calls. */
  readonly status: Partial<StatusObject>;
  /**
   * The longest pause in reading a connection after a rejection, in ms. By default, the pauses grow
   * to about a second.
   */
  readonly pauseMsMax?: number | undefined;
  rejects(path: string, peer: string, metadata: Metadata, connection: CallConnection): boolean;
}

/** No call is rejected. */
export const NEVER_OVERLOADED: Overload = {
  status: { code: status.RESOURCE_EXHAUSTED, details: "the server is overloaded" },
  rejects: () => false,
};

/** Receives errors that only a bug can cause. Pino's loggers have this method. */
export interface ErrorLog {
  error(fields: Readonly<Record<string, unknown>>, message: string): void;
}

/** The limits for all connections of a server together. */
export interface SharedLimits extends SharedBudget {
  /** Requests that are incomplete, or that wait until the client has read earlier responses. */
  readonly requests: BytePool;
  /** Responses that the clients have not read. */
  readonly responses: BytePool;
  /** Large requests that are read, and messages that are decompressed. */
  readonly reads: TransferBudget;
  readonly writes: TransferBudget;
  /** Default: no request waits for memory. */
  readonly large?: LargeRequests | undefined;
}

export interface ConnectionDeps {
  readonly methods: ServedMethods;
  readonly overload: Overload;
  readonly logger: ErrorLog;
  /** Optional: without it, only the limits of each connection apply. */
  readonly shared?: SharedLimits | undefined;
}

export interface ConnectionOptions {
  /** After this time without data from the client, the server sends a ping, in ms. */
  readonly pingMs: number;
  /** How long the client may take to answer a ping, in ms. */
  readonly pingTimeoutMs: number;
  /** Maximum number of concurrent calls on one connection. */
  readonly streamsMax: number;
  /**
   * Frames without a request that the server reads in one second: resets, pings, settings,
   * priorities, empty DATA, trailers of closed streams, and those that break a stream. After more
   * of them it pauses.
   */
  readonly controlFramesMax: number;
  /** The size limit of a request message, in bytes. */
  readonly messageBytesMax: number;
  /** Maximum size of the responses of a connection that wait for the client, in bytes. */
  readonly unreadResponseBytesMax: number;
  /**
   * If responses of this size wait for the client, in bytes, the server starts no further calls of
   * the connection.
   */
  readonly waitingBytesMax: number;
  /** Maximum size of the headers of the open calls, in bytes. Default: 16 MiB. */
  readonly openHeaderBytesMax?: number;
  /**
   * How many bytes a client may send on one stream before the handler has read them (RFC 9113,
   * section 5.2).
   */
  readonly streamWindowBytes: number;
  /** With this, the windows follow the link, up to this size. Only for trusted clients. */
  readonly streamWindowBytesMax?: number;
}

/**
 * A client does not close its connection when its host loses power or its network. Without pings
 * the server would keep the connection and its streams until it stops.
 */
export const CONNECTION_DEFAULTS: ConnectionOptions = Object.freeze({
  pingMs: 30_000,
  pingTimeoutMs: 10_000,
  streamsMax: 16_384,
  controlFramesMax: 10_000,
  messageBytesMax: 4 * 1024 * 1024,
  unreadResponseBytesMax: 512 * 1024 * 1024,
  waitingBytesMax: 32 * 1024 * 1024,
  streamWindowBytes: INITIAL_WINDOW_BYTES,
});

/** The options of `net.createServer` for the sockets of {@link ClientConnection}. */
export const SOCKET_OPTIONS = {
  noDelay: true,
  /**
   * A paused socket reads once more, and then leaves all further data in the kernel. By default it
   * would read many small packets of a rejected client, and that is most of the cost of a
   * rejection. Node.js uses the same value for writes.
   */
  highWaterMark: 1,
} as const;
