import { Metadata, status } from "@grpc/grpc-js";
import type {
  CallStatus,
  ConnectionBudget,
  OutgoingConnection,
  RelayedCall,
} from "@holdfast/grpc-http2";
import { NOT_HERE_TRAILER } from "./forwarded-headers.ts";

/** etcd's status for a request whose outcome is unknown after the loss of a connection. */
export const CONNECTION_LOST: CallStatus = {
  code: status.UNAVAILABLE,
  details: "etcdserver: request timed out, possibly due to connection lost",
};
const PASSED_TRAILER = /^(holdfast-|grpc-retry-|grpc-status-details-bin$)/;
/** What a received part needs in memory besides its bytes. */
const PART_OVERHEAD_BYTES = 128;

/**
 * One attempt to run a client's call on another node. That node sends only as fast as {@link next}
 * is called.
 */
export class ForwardingAttempt {
  readonly requests: RelayedCall;
  /** How the call has ended; `undefined` while it runs. */
  end: CallStatus | undefined;
  /** Whether the other node has certainly not started the call. */
  isUnserved = false;
  readonly #budget: ConnectionBudget;
  readonly #parts: Buffer[] = [];
  #trailers: Metadata | undefined;
  #wake: () => void = () => undefined;

  /** @param budget That of the client's connection. */
  constructor(
    connection: OutgoingConnection,
    path: string,
    headers: readonly string[],
    budget: ConnectionBudget,
  ) {
    this.#budget = budget;
    this.requests = connection.relay(path, {
      headers,
      received: (part) => {
        // A copy, because the part would keep the responses of other clients in memory.
        this.#parts.push(Buffer.from(part));
        budget.hold(part.length + PART_OVERHEAD_BYTES);
        this.#wake();
      },
      trailers: (fields) => {
        const passed = fields.filter(({ name }) => PASSED_TRAILER.test(name));
        this.#trailers = Metadata.fromHttp2Headers(
          Object.fromEntries(passed.map(({ name, value }) => [name, value])),
        );
        this.isUnserved = passed.some(({ name }) => name === NOT_HERE_TRAILER);
      },
      unserved: () => {
        this.isUnserved = true;
      },
      ended: (end) => {
        this.end =
          this.#trailers === undefined ? CONNECTION_LOST : { ...end, metadata: this.#trailers };
        this.#wake();
      },
    });
  }

  /** Returns the next bytes of the responses; `undefined` after the last. */
  async next(): Promise<Buffer | undefined> {
    while (this.#parts.length === 0 && this.end === undefined) {
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
      });
    }
    return this.#take();
  }

  /** Cancels the call if it still runs, and discards its responses. */
  close(): void {
    this.requests.cancel(CONNECTION_LOST);
    if (this.#parts.length > 0) this.end = CONNECTION_LOST;
    while (this.#take() !== undefined);
  }

  #take(): Buffer | undefined {
    const part = this.#parts.shift();
    if (part === undefined) return undefined;
    this.#budget.hold(-part.length - PART_OVERHEAD_BYTES);
    this.requests.consumed(part.length);
    return part;
  }
}
