import { isWireId, type MemberId, type Millis } from "@holdfast/base";
import { z } from "zod";

/**
 * Declares a message to another member that gets no response. It may be lost.
 *
 * A body may contain plain objects, arrays, strings, numbers, booleans, `undefined`, `Uint8Array`
 * and `bigint` of 64 bits.
 */
export interface PeerNotification<Request> {
  /** Identifies the type between members, so it never changes. */
  readonly name: string;
  /** The receiver checks the body with this schema before it calls the handler. */
  readonly request: z.ZodType<Request>;
}

/** Declares a request to another member. CONTRIBUTING.md shows how to add one. */
export interface PeerRequest<Request, Response> extends PeerNotification<Request> {
  readonly response: z.ZodType<Response>;
  /**
   * The interval at which the sender repeats a request that has no response, in ms. The handler
   * must then be safe to run twice. By default, the sender sends the request once.
   */
  readonly repeatMs?: Millis;
  /**
   * The maximum number of these requests that wait for a response. @default PENDING_REQUESTS_MAX
   */
  readonly pendingMax?: number;
  /**
   * Whether the request and its response avoid the connection that carries the log (decision 32).
   * Both must be small. Such a request outlasts a disconnect, so it needs `repeatMs`.
   */
  readonly usesSideConnection?: boolean;
}

/** What a handler knows about a request besides its body. */
export interface PeerCall {
  readonly from: MemberId;
  /** The time at which the sender stops waiting, by this node's clock. */
  readonly deadline: Millis;
}

/** The schema of an integer from 0 to 2^53 - 1. */
export const COUNT: z.ZodType<number> = z.custom<number>(
  (value) => typeof value === "number" && Number.isSafeInteger(value) && value >= 0,
);

export const MEMBER_ID: z.ZodType<MemberId> = z.custom<MemberId>(
  (value) => typeof value === "number" && isWireId(value),
);
