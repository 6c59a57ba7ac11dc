import { type handleServerStreamingCall, type ServerWritableStream, status } from "@grpc/grpc-js";
import type { CallContext } from "@holdfast/api";
import type { WireStatus } from "@holdfast/protocol";
import type { MethodCalls } from "../requests/rpc-metrics.ts";
import type { Counted } from "./counted-methods.ts";
import { abortSignalOf, contextOf, knownStatus } from "./unary-call.ts";

/**
 * Creates the messages of a stream, only as fast as the client reads. After the client has left,
 * the generator is closed at its next message. `signal` is aborted at once, for a generator that
 * waits long between messages.
 */
type StreamMethod<Request, Response> = (
  request: Request,
  context: CallContext,
  signal: AbortSignal,
) => AsyncIterable<Response>;

/** Ends a call with a status. A generator throws it to end its stream. */
export class RejectedCallError extends Error {
  readonly status: WireStatus;

  constructor(rejected: WireStatus) {
    super(rejected.details);
    this.status = rejected;
  }
}

/** Maximum number of messages of one stream that wait to be sent. */
const UNTAKEN_MESSAGES_MAX = 2;

/**
 * Returns the gRPC handler of a method. It counts the calls, waits for the client, and maps errors
 * to etcd's statuses.
 */
export function serverStream<Request, Response>(
  method: StreamMethod<Request, Response>,
): Counted<handleServerStreamingCall<Request, Response>> {
  return (calls) => (call) => {
    calls.started();
    void send(method, call, calls).then((code) => calls.ended(code));
  };
}

async function send<Request, Response>(
  method: StreamMethod<Request, Response>,
  call: ServerWritableStream<Request, Response>,
  calls: MethodCalls,
): Promise<status> {
  const writer = new StreamWriter(call);
  try {
    for await (const message of method(call.request, contextOf(call), abortSignalOf(call))) {
      if (!(await writer.write(message))) return status.CANCELLED;
    }
    if (call.cancelled) return status.CANCELLED;
    call.end();
    return status.OK;
  } catch (error) {
    if (call.cancelled) return status.CANCELLED;
    const final =
      error instanceof RejectedCallError
        ? error.status
        : (knownStatus(error) ?? calls.unexpected(error));
    call.emit("error", final);
    return final.code;
  }
}

/**
 * Writes messages to a call. At most {@link UNTAKEN_MESSAGES_MAX} wait to be sent, because the
 * client reads slowly.
 */
class StreamWriter<Response> {
  readonly #call: ServerWritableStream<unknown, Response>;
  #untaken = 0;
  #wake: () => void = () => undefined;

  constructor(call: ServerWritableStream<unknown, Response>) {
    this.#call = call;
    call.on("cancelled", () => this.#wake());
  }

  /** Resolves when the next message may be written; `false` if the client has left. */
  async write(message: Response): Promise<boolean> {
    if (this.#call.cancelled) return false;
    this.#untaken++;
    this.#call.write(message, () => {
      this.#untaken--;
      this.#wake();
    });
    while (this.#untaken >= UNTAKEN_MESSAGES_MAX && !this.#call.cancelled) {
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
      });
    }
    return !this.#call.cancelled;
  }
}
