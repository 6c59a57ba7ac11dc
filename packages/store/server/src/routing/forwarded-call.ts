import { status } from "@grpc/grpc-js";
import {
  type CallStatus,
  MessageError,
  MessageReader,
  type OutgoingConnection,
  PREFIX_BYTES,
  StreamCall,
  StreamedResponse,
  type UnaryCall,
} from "@holdfast/grpc-http2";
import { responseRevision, txnReplyRevision } from "@holdfast/protocol";
import type { Attempt, Hop } from "@holdfast/replica-host";
import { TOO_MANY_REQUESTS } from "../grpc/too-many-requests.ts";
import { CONNECTION_LOST, ForwardingAttempt } from "./forwarding-attempt.ts";
import { FORWARDING_WINDOW_BYTES } from "./forwarding-link.ts";
import { bytesOf, type Respond, type RoutedCall, reject, STOPPED } from "./routed-call.ts";
import { sessionRevision } from "./session-revision.ts";

/**
 * Until its first response, the node keeps this much of the requests of a stream for another
 * attempt, in bytes.
 */
const KEPT_BYTES_MAX = 2 * 1024 * 1024;
/** What a decoded request needs in memory besides its bytes. */
const REQUEST_OVERHEAD_BYTES = 256;
/** `grpc-timeout` has at most 8 digits. */
const TIMEOUT_MS_MAX = 99_999_999;

const RANGE = "/etcdserverpb.KV/Range";
const WATCH = "/etcdserverpb.Watch/Watch";
/**
 * A `WatchRequest` with an empty `progress_request`, and the time allowed for its response, in ms.
 */
const PROGRESS_REQUEST = Buffer.of(0x1a, 0);
const PROGRESS_MS = 100;
const SESSION = "/holdfast.v1.Session/Open";
const OWN_TXN = "/holdfast.v1.KV/Txn";
const TAKE = "/holdfast.v1.Queue/Take";
/** Their responses do not begin with etcd's header. */
const OWN_SERVICES = "/holdfast.";

/**
 * Passes the requests of a client's call to another node, and the responses back. Each side waits
 * for the other.
 */
export class ForwardedCall {
  readonly path: string;
  readonly call: RoutedCall;
  readonly respond: Respond;
  /**
   * The requests of a stream that earlier attempts have taken; `undefined` if the node no longer
   * has all of them.
   */
  #kept: object[] | undefined = [];
  #attempt: ForwardingAttempt | undefined;
  #shown: Hop["shown"];
  #isHandedOver = false;

  constructor(path: string, call: RoutedCall, respond: Respond) {
    this.path = path;
    this.call = call;
    this.respond = respond;
    (call as UnaryCall).on("cancelled", () => this.#attempt?.close());
  }

  /** Whether a handler on this node could still read all requests. */
  get isUnread(): boolean {
    return this.call.request !== undefined || this.#attempt === undefined;
  }

  /** Whether the call may last long, and its client can continue it on another node. */
  get isResumable(): boolean {
    return this.call instanceof StreamCall || this.path === TAKE;
  }

  /** Runs the call over a connection. Unless it has `ended`, the client has got nothing. */
  async run(
    connection: OutgoingConnection,
    headers: readonly string[],
    shown: Hop["shown"],
  ): Promise<Attempt> {
    const { call } = this;
    this.#shown = shown;
    if (this.#endsEarly()) return "ended";
    const leftMs = Math.ceil(call.getDeadline() - Date.now());
    const timeout = leftMs > 0 && leftMs <= TIMEOUT_MS_MAX ? ["grpc-timeout", `${leftMs}m`] : [];
    const { budget } = call.connection;
    const attempt = new ForwardingAttempt(connection, this.path, [...headers, ...timeout], budget);
    const held = budget.open();
    this.#attempt = attempt;
    if (call.request !== undefined) {
      attempt.requests.write(bytesOf(call.request));
      attempt.requests.end();
    }
    try {
      return await (call instanceof StreamCall
        ? this.#stream(call, attempt, held.resize)
        : this.#unary(call, attempt, held.resize));
    } finally {
      attempt.close();
      held.release();
    }
  }

  /**
   * Ends a resumable call. Watches first get their progress, so that they resume at a recent
   * revision.
   */
  handOver(): void {
    const { call } = this;
    if (this.path === TAKE) {
      this.#isHandedOver = true;
      this.#attempt?.close();
    }
    if (!(call instanceof StreamCall)) return;
    if (this.path !== WATCH || call.readableEnded) return call.fail(STOPPED);
    this.#attempt?.requests.write(PROGRESS_REQUEST);
    setTimeout(() => call.fail(STOPPED), PROGRESS_MS);
  }

  fail(failure: CallStatus): void {
    // The server recognizes this object, and then reads less often from the client.
    reject(
      this.call,
      this.respond,
      failure.details === TOO_MANY_REQUESTS.details ? TOO_MANY_REQUESTS : failure,
    );
  }

  /** Returns whether the call needs no response of another node, and fails it after a handover. */
  #endsEarly(): boolean {
    if (this.#isHandedOver) this.fail(STOPPED);
    return this.#isHandedOver || this.call.cancelled;
  }

  async #unary(
    call: UnaryCall,
    attempt: ForwardingAttempt,
    hold: (bytes: number) => void,
  ): Promise<Attempt> {
    const parts: Buffer[] = [];
    let bytes = 0;
    // The revision of a write may be at the end of its response.
    const mayStream =
      call.takesStreamedResponse && (this.#shown === undefined || this.path === RANGE);
    for (let part = await attempt.next(); part !== undefined; part = await attempt.next()) {
      parts.push(part);
      bytes += part.length;
      hold(bytes);
      if (bytes <= FORWARDING_WINDOW_BYTES || !mayStream) continue;
      const begun = Buffer.concat(parts.splice(0));
      this.respond?.(null, new StreamedResponse(begun.readUInt32BE(1), partsOf(begun, attempt)));
      await call.delivery?.ended;
      return "ended";
    }
    const { end = CONNECTION_LOST, isUnserved } = attempt;
    if (this.#endsEarly()) return "ended";
    if (isUnserved) return "unserved";
    if (end === CONNECTION_LOST) return "lost";
    if (end.details === STOPPED.details) return "stopped";
    if (end.code === status.OK) this.#relay(Buffer.concat(parts).subarray(PREFIX_BYTES));
    else this.fail(end);
    return "ended";
  }

  #relay(response: Buffer): void {
    if (this.path === OWN_TXN) this.#shown?.(txnReplyRevision(response));
    else if (!this.path.startsWith(OWN_SERVICES)) this.#shown?.(responseRevision(response));
    this.respond?.(null, response);
  }

  async #stream(
    call: StreamCall,
    attempt: ForwardingAttempt,
    hold: (bytes: number) => void,
  ): Promise<Attempt> {
    const stop = call.request === undefined ? this.#sendRequests(call, attempt) : undefined;
    const reader = new MessageReader("identity", Number.POSITIVE_INFINITY);
    for (let part = await attempt.next(); part !== undefined; part = await attempt.next()) {
      this.#kept = undefined;
      const messages: Buffer[] = [];
      reader.push(part, (message) => messages.push(message));
      hold(reader.partBytes);
      for (const message of messages) {
        if (this.path === SESSION) this.#shown?.(sessionRevision(message));
        await new Promise((sent) => call.write(message, sent));
      }
    }
    stop?.();
    const { end = CONNECTION_LOST, isUnserved } = attempt;
    if (isUnserved && this.#kept !== undefined) return "unserved";
    if (end.code === status.OK) call.end();
    else this.fail(isUnserved ? STOPPED : end);
    return "ended";
  }

  /** Sends the client's requests while they arrive. Returns the function that stops that. */
  #sendRequests(call: StreamCall, { requests }: ForwardingAttempt): () => void {
    let unsentBytes = 0;
    let keptBytes = 0;
    let isStopped = false;
    const unsent = call.connection.budget.open();
    const count = (bytes: number): void => {
      unsentBytes += bytes;
      unsent.resize(unsentBytes + (this.#kept === undefined ? 0 : keptBytes));
      if (unsentBytes > FORWARDING_WINDOW_BYTES) call.pause();
      else if (!isStopped) call.resume();
    };
    const send = (request: object): void => {
      const bytes = bytesOf(request).length + REQUEST_OVERHEAD_BYTES;
      keptBytes += bytes;
      if (keptBytes > KEPT_BYTES_MAX) this.#kept = undefined;
      this.#kept?.push(request);
      count(bytes);
      requests.write(bytesOf(request), () => count(-bytes));
    };
    call.on("data", send).on("end", requests.end).resume();
    for (const request of this.#kept?.splice(0) ?? []) send(request);
    if (call.readableEnded) requests.end();
    return () => {
      isStopped = true;
      unsent.release();
      call.off("data", send).off("end", requests.end).pause();
    };
  }
}

/** Yields the parts of a large response, of which `begun` has arrived. */
async function* partsOf(begun: Buffer, attempt: ForwardingAttempt): AsyncGenerator<Buffer> {
  yield begun.subarray(PREFIX_BYTES);
  for (let part = await attempt.next(); part !== undefined; part = await attempt.next()) yield part;
  const { code, details } = attempt.end ?? CONNECTION_LOST;
  if (code !== status.OK) throw new MessageError(code, details);
}
