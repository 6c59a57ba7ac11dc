import type { Cancel, Clock, Millis } from "@holdfast/protocol/runtime";
import { RequestError, rejected } from "../base/request-error.ts";
import type {
  SessionFrame,
  SessionReply,
  SessionStream,
  SessionTransport,
  StartedReply,
} from "./session-transport.ts";

export interface AttemptEvents {
  received(attempt: Attempt, reply: SessionReply): void;
  /** Called when the stream has broken, or the node has not accepted it in time. */
  failed(attempt: Attempt, why: RequestError): void;
}

/** One attempt to connect, and its stream. */
export class Attempt {
  readonly address: string;
  /** When the stream came into use. */
  startedAt: Millis | undefined;
  /** The node's latest `started`. */
  report: StartedReply | undefined;
  readonly #stream: SessionStream;
  readonly #cancelTimeout: Cancel;

  constructor(
    { clock, transport }: { readonly clock: Clock; readonly transport: SessionTransport },
    { address, openMs }: { readonly address: string; readonly openMs: Millis },
    events: AttemptEvents,
  ) {
    this.address = address;
    const failed = (reason: string, cause?: unknown): void =>
      events.failed(this, unavailable(address, reason, cause));
    this.#cancelTimeout = clock.timer(openMs, () =>
      failed(`the node did not respond within ${openMs} ms`),
    );
    this.#stream = transport.open(address, {
      received: (reply) => {
        if (reply.kind === "started") {
          this.#cancelTimeout();
          this.report = reply;
        }
        events.received(this, reply);
      },
      ended: failed,
    });
  }

  send(frame: SessionFrame): void {
    this.#stream.send(frame);
  }

  close(): void {
    this.#cancelTimeout();
    this.#stream.close();
  }
}

/** The error of a failed attempt. */
export function unavailable(address: string, reason: string, cause?: unknown): RequestError {
  const message = `${address}: ${reason}`;
  return new RequestError({ ...rejected("UNAVAILABLE", message), retryable: true, cause });
}
