import {
  assert,
  type BootId,
  type Cancel,
  type Clock,
  HoldfastError,
  type Logger,
  type MemberId,
  type Millis,
  messageOf,
} from "@holdfast/base";
import type { PeerMessage, RequestMessage, ResponseMessage } from "@holdfast/transport/interface";
import { z } from "zod";
import {
  OverloadedError,
  PeerRequestError,
  ReplicaStoppedError,
  RequestTimedOutError,
  unknownOutcome,
} from "../replica-errors.ts";
import type { PeerCall, PeerNotification, PeerRequest } from "./request-declaration.ts";

/** The maximum number of requests of one type that wait for a response. */
export const PENDING_REQUESTS_MAX = 4096;
/** The maximum number of requests of one type that a member handles at a time. */
export const SERVED_REQUESTS_MAX = 4096;
/** The longest time that a handler gets for a request, in ms. */
export const REQUEST_MS_MAX = 60_000;
/** The time between two warnings about invalid bodies, in ms. */
const WARNING_EVERY_MS = 1_000;

const STOPPING = "the node is shutting down";

/** This process as a sender of messages. */
interface Sender {
  readonly bootId: BootId;
  /** `undefined` while the node is no member. */
  memberId(): MemberId | undefined;
  send(to: MemberId, message: PeerMessage): void;
}

interface PendingRequest {
  readonly to: MemberId;
  readonly request: Omit<RequestMessage, "kind" | "from">;
  resolve(body: unknown): void;
  reject(failure: HoldfastError): void;
}

interface Handler {
  /** The senders and ids of the requests that are being handled. */
  readonly running: Set<string>;
  readonly usesSideConnection: boolean | undefined;
  run(body: unknown, call: PeerCall): unknown;
}

/**
 * Sends requests to other members and serves theirs. It owns the ids, timeouts, repetitions and
 * limits of all types of requests, and checks each body against the schema of its type.
 */
export class PeerRequests {
  readonly #sender: Sender;
  readonly #clock: Clock;
  readonly #logger: Logger;
  readonly #handlers = new Map<string, Handler>();
  readonly #listeners = new Map<string, (body: unknown, from: MemberId) => void>();
  readonly #pending = new Map<string, PendingRequest>();
  /** The number of pending requests by the name of their type. */
  readonly #pendingCounts = new Map<string, number>();
  #sequence = 0;
  #nextWarningAt: Millis = Number.NEGATIVE_INFINITY;
  #isStopped = false;

  constructor(sender: Sender, clock: Clock, logger: Logger) {
    this.#sender = sender;
    this.#clock = clock;
    this.#logger = logger;
  }

  /**
   * Sets the handler of a type. If it throws a `HoldfastError`, the sender gets an error with the
   * same fields.
   */
  handle<Request, Response>(
    { name, request, usesSideConnection }: PeerRequest<Request, Response>,
    handler: (request: Request, call: PeerCall) => NoInfer<Response | Promise<Response>>,
  ): void {
    assert(!this.#handlers.has(name), `only one type of request has the name ${name}`);
    const run = (body: unknown, call: PeerCall) => {
      if (this.#isValid(request, body, name, call.from)) return handler(request.parse(body), call);
      throw notServed(
        `the member cannot decode the "${name}" request: it may be running a different version`,
      );
    };
    this.#handlers.set(name, { running: new Set(), usesSideConnection, run });
  }

  /** Whether a message is a request for one of the handlers here. */
  handles(message: PeerMessage): boolean {
    return message.kind === "request" && this.#handlers.has(message.name);
  }

  /**
   * Sends a request to a member, which may be this one, and resolves with the response.
   *
   * @throws {PeerRequestError} with the code of the handler's error; with `NOT_SERVED` if the
   * member has no handler for the request; with `OUTCOME_UNKNOWN` if the connection breaks or this
   * node stops.
   * @throws {RequestTimedOutError} after `timeoutMs`. The outcome is unknown.
   * @throws {OverloadedError | ReplicaStoppedError} if the request was not sent.
   */
  async request<Request, Response>(
    to: MemberId,
    type: PeerRequest<Request, Response>,
    body: NoInfer<Request>,
    timeoutMs: Millis,
  ): Promise<Response> {
    const { name, response, usesSideConnection, pendingMax = PENDING_REQUESTS_MAX } = type;
    if (this.#isStopped) throw new ReplicaStoppedError(STOPPING, "not-applied");
    const count = (): number => this.#pendingCounts.get(name) ?? 0;
    if (count() >= pendingMax) {
      throw new OverloadedError(`${pendingMax} "${name}" requests are already pending`);
    }
    // With the boot id, a late response to an earlier process matches no request of this one.
    const id = `${this.#sender.bootId}-${++this.#sequence}`;
    const request = { id, name, body, timeoutMs, usesSideConnection };
    const responded = new Promise((resolve, reject) =>
      this.#pending.set(id, { to, request, resolve, reject }),
    );
    this.#pendingCounts.set(name, count() + 1);
    const cancel = this.#sendUntilTimeout(to, request, type.repeatMs);
    try {
      const received = await responded;
      if (this.#isValid(response, received, name, to)) return response.parse(received);
      throw unknownOutcome(`invalid response to the "${name}" request`);
    } finally {
      cancel();
      this.#pending.delete(id);
      this.#pendingCounts.set(name, count() - 1);
    }
  }

  /** Sends the pending requests of a type to a member again, before their `repeatMs` is over. */
  repeatNow(member: MemberId, { name }: { readonly name: string }): void {
    for (const { to, request } of this.#pending.values()) {
      if (to === member && request.name === name)
        this.#send(to, (from) => ({ ...request, kind: "request", from }));
    }
  }

  /** Sets the listener of a type. A node ignores notifications without a listener. */
  listen<Body>(
    { name, request }: PeerNotification<Body>,
    listener: (body: Body, from: MemberId) => void,
  ): void {
    assert(!this.#listeners.has(name), `only one type of notification has the name ${name}`);
    this.#listeners.set(name, (body, from) => {
      if (this.#isValid(request, body, name, from)) listener(request.parse(body), from);
    });
  }

  /** Sends a notification once. */
  notify<Body>(to: MemberId, { name }: PeerNotification<Body>, body: NoInfer<Body>): void {
    this.#send(to, (from) => ({ kind: "notification", from, name, body }));
  }

  /** Ignores the kinds of messages that do not belong to requests. */
  received(message: PeerMessage): void {
    if (message.kind === "request") void this.#serve(message);
    else if (message.kind === "response") this.#settle(message);
    else if (message.kind === "notification") {
      this.#listeners.get(message.name)?.(message.body, message.from);
    }
  }

  disconnected(peer: MemberId): void {
    for (const { to, request, reject } of this.#pending.values()) {
      if (to === peer && !request.usesSideConnection)
        reject(unknownOutcome("lost the connection to the other member"));
    }
  }

  /** Fails the pending requests and all later ones. Responses and notifications are still sent. */
  stop(): void {
    this.#isStopped = true;
    for (const { reject } of this.#pending.values()) reject(unknownOutcome(STOPPING));
  }

  #sendUntilTimeout(
    to: MemberId,
    request: Omit<RequestMessage, "kind" | "from">,
    repeatMs = Number.POSITIVE_INFINITY,
  ): Cancel {
    const deadline = this.#clock.now() + request.timeoutMs;
    let cancel: Cancel;
    const timedOut = (): void => {
      const message = `the "${request.name}" request to another member timed out`;
      this.#pending.get(request.id)?.reject(new RequestTimedOutError(message, "unknown"));
    };
    const send = (): void => {
      const leftMs = Math.max(0, Math.ceil(deadline - this.#clock.now()));
      cancel = this.#clock.timer(Math.min(repeatMs, leftMs), repeatMs < leftMs ? send : timedOut);
      const timeoutMs = Math.min(leftMs, Number.MAX_SAFE_INTEGER);
      this.#send(to, (from) => ({ ...request, kind: "request", from, timeoutMs }));
    };
    send();
    return () => cancel();
  }

  #settle({ from, id, body, failure }: ResponseMessage): void {
    const pending = this.#pending.get(id);
    if (pending?.to !== from) return;
    if (failure === undefined) pending.resolve(body);
    else pending.reject(new PeerRequestError(failure));
  }

  async #serve(request: RequestMessage): Promise<void> {
    const { from: to, id, name, timeoutMs } = request;
    const handler = this.#handlers.get(name);
    const key = `${to} ${id}`;
    // The response to the first copy also answers a repetition.
    if (handler?.running.has(key)) return;
    const response = {
      kind: "response",
      id,
      usesSideConnection: handler?.usesSideConnection,
    } as const;
    try {
      if (handler === undefined) {
        throw notServed(
          "the member does not serve this request: it is starting, or running an older version",
        );
      }
      if (handler.running.size >= SERVED_REQUESTS_MAX) {
        throw new OverloadedError(
          `the member is already handling ${SERVED_REQUESTS_MAX} "${name}" requests`,
        );
      }
      handler.running.add(key);
      const deadline = this.#clock.now() + Math.min(timeoutMs, REQUEST_MS_MAX);
      const body = await handler.run(request.body, { from: to, deadline });
      this.#send(to, (from) => ({ ...response, from, body, failure: undefined }));
    } catch (thrown) {
      const { code, message, outcome, retryable } = this.#errorOf(thrown, request);
      const failure = { code, message, outcome, retryable };
      this.#send(to, (from) => ({ ...response, from, body: undefined, failure }));
    } finally {
      handler?.running.delete(key);
    }
  }

  #errorOf(thrown: unknown, { from, name }: RequestMessage): HoldfastError {
    if (thrown instanceof HoldfastError) return thrown;
    const fields = {
      code: "peer-request-failed-unexpectedly",
      member: from,
      request: name,
      failure: messageOf(thrown),
    };
    this.#logger.error(fields, "a peer request failed unexpectedly");
    return unknownOutcome(`the "${name}" request failed unexpectedly: see the other member's log`);
  }

  /**
   * Unlike `parse`, which also removes unknown fields, `validate` stops at the first of possibly
   * many errors.
   */
  #isValid(schema: z.ZodType, body: unknown, name: string, from: MemberId): boolean {
    if (z.validate(schema, body)) return true;
    if (this.#clock.now() >= this.#nextWarningAt) {
      this.#nextWarningAt = this.#clock.now() + WARNING_EVERY_MS;
      this.#logger.warn(
        { member: from, request: name },
        "a peer sent a body that does not match its schema",
      );
    }
    return false;
  }

  #send(to: MemberId, create: (from: MemberId) => PeerMessage): void {
    const from = this.#sender.memberId();
    if (from === to) this.received(create(from));
    else if (from !== undefined) this.#sender.send(to, create(from));
  }
}

function notServed(message: string): PeerRequestError {
  return new PeerRequestError({
    code: "NOT_SERVED",
    message,
    outcome: "not-applied",
    retryable: true,
  });
}
