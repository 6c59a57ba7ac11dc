import type { Metadata } from "@grpc/grpc-js";
import {
  type handleUnaryCall,
  type ServerUnaryCall,
  type StatusObject,
  type sendUnaryData,
  status,
} from "@grpc/grpc-js";
import {
  type CallContext,
  type Caller,
  type Identity,
  RecipeRejectedError,
  type RequestClient,
  type ResponseReservation,
} from "@holdfast/api";
import {
  type AbortSignalLike,
  HoldfastError,
  type Millis,
  type Priority,
  priorityOf,
} from "@holdfast/base";
import { StreamedResponse, type UnaryCall } from "@holdfast/grpc-http2";
import { statusOfError, type WireStatus } from "@holdfast/protocol";
import { OverloadedError, type RequestPhases } from "@holdfast/replica";
import { clientOf } from "../requests/request-client.ts";
import type { MeasuredCall, MethodCalls } from "../requests/rpc-metrics.ts";
import type { Counted } from "./counted-methods.ts";
import { TOO_MANY_REQUESTS } from "./too-many-requests.ts";

/** The server sends such a response as it is, if the method's serializer has `acceptEncoded`. */
type Encoded = Buffer | StreamedResponse;
type Plain<Served> = Exclude<Awaited<Served>, Encoded>;

/** How a unary method runs a request and encodes the result. */
export interface UnaryMethod<Request, Served, Response> {
  /**
   * Runs a request. Returns a promise only if it has to wait. `signal` creates a signal that is
   * aborted when the caller no longer waits.
   */
  serve(request: Request, context: CallContext, signal: () => AbortSignal): Served;
  /** Returns the status of a result that is a rejection; otherwise `undefined`. */
  rejection?(result: NoInfer<Plain<Served>>): WireStatus | undefined;
  encode(result: Plain<Served>): Response;
  /** Maps an error to a status of its own. Without this function the client gets etcd's status. */
  failed?(failure: HoldfastError, usualStatus: WireStatus): Partial<StatusObject>;
}

/** Returns the gRPC handler of a method. It counts the calls and maps errors to etcd's statuses. */
export function unaryCall<Request, Served, Response>(
  method: UnaryMethod<Request, Served, Response>,
): Counted<handleUnaryCall<Request, Response>> {
  return (calls) => (call, callback) => {
    const caller = new GrpcCaller(call, calls);
    try {
      const served = method.serve(call.request, contextOf(call, caller), () => abortSignalOf(call));
      if (!(served instanceof Promise)) {
        return answer(method, callback, served as Awaited<Served>, caller);
      }
      served.then(
        (result: Awaited<Served>) => answer(method, callback, result, caller),
        (failure: unknown) => fail(method, callback, failure, caller),
      );
    } catch (error) {
      fail(method, callback, error, caller);
    }
  };
}

/** Returns the time until the deadline of a call, and whether the call requires a leader. */
export function contextOf(
  call: Pick<ServerUnaryCall<unknown, unknown>, "getDeadline" | "metadata">,
  caller?: CallContext["caller"],
): CallContext {
  return {
    caller,
    identity: identityOf(call),
    timeoutMs: remainingMs(call.getDeadline()),
    requireLeader: requiresLeader(call),
  };
}

export function requiresLeader({ metadata }: { readonly metadata: Metadata }): boolean {
  return metadata.get("hasleader")[0] === "true";
}

/** Returns the user that the authorization has recognized, which the types of grpc-js lack. */
export function identityOf(call: object): Identity | undefined {
  return (call as { readonly identity?: Identity }).identity;
}

type GrpcCall = Pick<
  ServerUnaryCall<unknown, unknown>,
  "cancelled" | "getPeer" | "metadata" | "on" | "off" | "request"
> &
  Partial<Pick<UnaryCall, "delivery" | "takesStreamedResponse">>;

/**
 * The caller of a gRPC call. Each connection counts as one client, because an etcd client has one
 * connection to a node.
 */
class GrpcCaller implements Caller, MeasuredCall, AbortSignalLike {
  /** Both are the object itself, to save an allocation for each call. */
  readonly signal: AbortSignalLike = this;
  readonly interrupt: AbortSignalLike = this;
  readonly calls: MethodCalls;
  readonly since: Millis;
  admittedAt: Millis | undefined;
  phases: RequestPhases | undefined;
  readonly #call: GrpcCall;
  #reservation: ResponseReservation | undefined;

  constructor(call: GrpcCall, calls: MethodCalls) {
    this.#call = call;
    this.calls = calls;
    this.since = calls.started();
  }

  get request(): object {
    return this.#call.request as object;
  }

  get traceParents(): readonly string[] {
    return this.#call.metadata.get("traceparent").slice(0, 1).map(String);
  }

  get traceState(): string {
    return this.#call.metadata.get("tracestate").join(",");
  }

  get client(): string {
    return this.#call.getPeer();
  }

  get priority(): Priority {
    return requestPriority(this.#call.metadata);
  }

  get aborted(): boolean {
    return this.#call.cancelled;
  }

  get takesParts(): boolean {
    return this.#call.takesStreamedResponse === true;
  }

  describeClient(): RequestClient {
    return clientOf(this.#call.metadata, this.client, identityOf(this.#call));
  }

  keep(reservation: ResponseReservation): void {
    this.#reservation?.release();
    this.#reservation = reservation;
  }

  /**
   * Call this after the callback. A large response keeps its reservation until the client has
   * received it.
   */
  responded(): void {
    const reservation = this.#reservation;
    if (reservation === undefined) return;
    const { delivery } = this.#call;
    if (delivery === undefined) return reservation.release();
    reservation.sending(delivery.abort);
    void delivery.ended.then(reservation.release);
  }

  addEventListener(_type: "abort", listener: () => void): void {
    this.#call.on("cancelled", listener);
  }

  removeEventListener(_type: "abort", listener: () => void): void {
    this.#call.off("cancelled", listener);
  }
}

/**
 * Returns a signal that is aborted when the caller cancels the call, its deadline passes, or its
 * connection breaks.
 */
export function abortSignalOf(call: Pick<ServerUnaryCall<unknown, unknown>, "on">): AbortSignal {
  const controller = new AbortController();
  call.on("cancelled", () => controller.abort());
  return controller.signal;
}

/**
 * The deadline is wall-clock time, and a client resets its call when that has passed. So if the
 * deadline of an open call has passed, the wall clock has probably jumped since the headers
 * arrived. The server's own timeout applies to such a call.
 */
function remainingMs(deadline: Date | number): number {
  const leftMs = Number(deadline) - Date.now();
  return leftMs > 0 ? leftMs : Number.POSITIVE_INFINITY;
}

function answer<Request, Served, Response>(
  method: UnaryMethod<Request, Served, Response>,
  callback: sendUnaryData<Response>,
  result: Awaited<Served>,
  caller: GrpcCaller,
): void {
  let response: Response;
  try {
    const isEncoded = result instanceof Buffer || result instanceof StreamedResponse;
    const rejected = isEncoded ? undefined : method.rejection?.(result as Plain<Served>);
    if (rejected !== undefined) {
      reject(callback, rejected, caller);
      return;
    }
    response = isEncoded ? (result as Response) : method.encode(result as Plain<Served>);
  } catch (error) {
    fail(method, callback, error, caller);
    return;
  }
  callback(null, response);
  caller.responded();
  caller.calls.ended(status.OK, caller);
}

function fail<Request, Served, Response>(
  method: UnaryMethod<Request, Served, Response>,
  callback: sendUnaryData<Response>,
  failure: unknown,
  caller: GrpcCaller,
): void {
  const known = knownStatus(failure);
  const sent =
    known !== undefined && failure instanceof HoldfastError
      ? (method.failed?.(failure, known) ?? retryHint(failure, known))
      : undefined;
  reject(callback, known ?? caller.calls.unexpected(failure), caller, sent);
}

/** Returns the status of a failure; `undefined` if the failure is unexpected. */
export function knownStatus(failure: unknown): WireStatus | undefined {
  if (!(failure instanceof RecipeRejectedError)) return statusOfError(failure);
  return { code: status[failure.status], details: failure.message };
}

function retryHint(failure: HoldfastError, known: WireStatus): Partial<StatusObject> {
  return failure instanceof OverloadedError ? TOO_MANY_REQUESTS : known;
}

function reject<Response>(
  callback: sendUnaryData<Response>,
  rejected: WireStatus,
  caller: GrpcCaller,
  sent: Partial<StatusObject> = rejected,
): void {
  callback(sent);
  caller.responded();
  caller.calls.ended(rejected.code, caller, rejected.details);
}

/** Returns the priority that a client has set for a call. */
export function requestPriority(metadata: Metadata): Priority {
  return priorityOf(metadata.get("holdfast-priority")[0]);
}
