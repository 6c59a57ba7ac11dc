import { type ByteString, type Millis, toByteString } from "@holdfast/base";
import type { Operation, TxnBranchOperation } from "@holdfast/protocol/commands";
import type { RequestProgress } from "@holdfast/replica";
import { accessOf, type Read } from "@holdfast/state-machine";

/** When a request began and ended its phases. */
export interface RequestTimes extends RequestProgress {
  readonly since: Millis;
  /** `undefined` if the request was never admitted, or needs no admission. */
  readonly admittedAt?: Millis | undefined;
  /**
   * The spans of the client to which the request belongs, in the format of the header
   * `traceparent`.
   */
  readonly traceParents?: readonly string[] | undefined;
  /** The header `tracestate` that came with them. */
  readonly traceState?: string | undefined;
}

/** One part of the time that a request took. */
export interface Phase {
  readonly name: "queue" | "consensus" | "disk" | "apply" | "response";
  readonly from: Millis;
  readonly to: Millis;
}

/**
 * Returns the phases that a request has ended at the time `now`. The disk phase is a part of the
 * consensus phase.
 */
export function phasesOf(
  { since, admittedAt, phases }: RequestTimes,
  now: Millis,
): readonly Phase[] {
  const queue: readonly Phase[] =
    admittedAt === undefined ? [] : [{ name: "queue", from: since, to: admittedAt }];
  if (phases === undefined) return queue;
  const { appliedAt, diskMs } = phases;
  const startedAt = admittedAt ?? since;
  // A client repeats a write if it gets no response, and the write may be committed by then.
  const committedAt = Math.max(phases.committedAt, startedAt);
  return [
    ...queue,
    { name: "consensus", from: startedAt, to: committedAt },
    { name: "disk", from: startedAt, to: Math.min(startedAt + diskMs, committedAt) },
    { name: "apply", from: committedAt, to: appliedAt },
    { name: "response", from: appliedAt, to: now },
  ];
}

/** Who sent a request. For a forwarded call this is the client, not the forwarding node. */
export interface RequestClient {
  /** What the client calls itself, in printable ASCII; empty if it has sent no name. */
  readonly name: string;
  /** Empty while authentication is off. */
  readonly user: string;
  readonly host: string;
  /** The client's end of the connection; 0 if there is none. */
  readonly port: number;
}

/** The application of an embedded store, which needs no connection. */
export const EMBEDDED_CLIENT: RequestClient = { name: "", user: "", host: "embedded", port: 0 };

/** What a client requested. The node describes only few requests, because that takes time. */
export interface RequestDescription {
  readonly method: string;
  readonly client: RequestClient;
  /** The number of operations in a request of the SDK. */
  readonly operations?: number;
  /** The gRPC status code of an etcd client's request. */
  readonly statusCode?: number;
  /** The error of a failed request of the SDK. */
  readonly failure?: unknown;
  /** Returns the first key of an operation. */
  keyOf(operation: number): ByteString | undefined;
}

/** Returns the first key that an operation writes, or else the first one that it reads. */
export function firstKey(request: Operation | Read): ByteString | undefined {
  if ("kind" in request && request.kind === "txn") {
    // `accessOf` would convert all keys, which takes milliseconds for a large transaction.
    const key = firstKeyIn(request, "written") ?? firstKeyIn(request, "read");
    return key && toByteString(key);
  }
  const { writes, reads } = accessOf(request);
  return (writes[0] ?? reads[0])?.from;
}

function firstKeyIn(
  operation: TxnBranchOperation,
  use: "written" | "read",
): Uint8Array | undefined {
  if (operation.kind === "range") return use === "read" ? operation.query.key : undefined;
  if (operation.kind !== "txn") return "queue" in operation ? operation.queue : operation.key;
  let key = use === "read" ? operation.compares[0]?.key : undefined;
  for (const inner of operation.success) key ??= firstKeyIn(inner, use);
  for (const inner of operation.failure) key ??= firstKeyIn(inner, use);
  return key;
}
