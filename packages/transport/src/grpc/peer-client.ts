import {
  type ClientHttp2Session,
  connect,
  constants,
  type IncomingHttpHeaders,
  type IncomingHttpStatusHeader,
} from "node:http2";
import { connect as connectTcp } from "node:net";
import type { Duplex } from "node:stream";
import { type MethodDefinition, status } from "@grpc/grpc-js";
import type { Cancel, Clock, Millis } from "@holdfast/base";
import { type CallStatus, encodeMessage, MessageError, MessageReader } from "@holdfast/grpc-server";
import { endLater } from "@holdfast/protocol";
import { parsePeerAddress } from "../peer-address.ts";
import type { PeerLimits } from "../peer-limits.ts";
import {
  PEER_SERVICE,
  type WireFrame,
  type WireIdentity,
  type WireSnapshotChunk,
  type WireSnapshotRequest,
} from "./peer-wire.ts";
import type { Dial } from "./tcp-probe.ts";

type ResponseHeaders = IncomingHttpHeaders & IncomingHttpStatusHeader;

/** A call has ended without a response. */
export class PeerCallError extends Error {
  readonly code: status;
  readonly details: string;

  constructor({ code, details }: CallStatus) {
    super(`${status[code]}: ${details}`);
    this.code = code;
    this.details = details;
  }
}

export interface CallEvents<Response> {
  received(response: Response): void;
  /** Called once. */
  ended(end: CallStatus): void;
}

export interface OpenCall<Request> {
  /** Calls `taken` when the socket has accepted the request. */
  write(request: Request, taken?: () => void): void;
  /** Sends no more requests. */
  end(): void;
}

export interface PeerClientParts {
  readonly limits: PeerLimits;
  readonly clock: Clock;
  /** Opens the connection instead of `net.connect`. */
  readonly connect?: Dial | undefined;
}

/**
 * Calls the `Peer` service of another node over one HTTP/2 connection.
 *
 * It uses Node's HTTP/2 client directly, because grpc-js needs more CPU time for a message than the socket.
 */
export class PeerClient {
  readonly #session: ClientHttp2Session;
  readonly #parts: PeerClientParts;
  /** The socket, until it has connected. */
  #connecting: Duplex | undefined;
  #cancelTimer: Cancel = () => undefined;

  constructor(address: string, parts: PeerClientParts) {
    this.#parts = parts;
    const socket = parts.connect?.(address) ?? connectTcp(parsePeerAddress(address));
    this.#connecting = socket;
    // The limits of the queues apply instead of Node's memory limit.
    const options = {
      maxSessionMemory: Number.MAX_SAFE_INTEGER,
      settings: { initialWindowSize: parts.limits.streamWindowBytes },
      createConnection: () => socket,
    };
    this.#session = connect(`http://${address}`, options);
    // Each call reports the error.
    this.#session.on("error", () => undefined);
    this.#session.once("connect", () => {
      // Node.js emits this event for destroyed sessions too, and their methods throw.
      if (this.#session.destroyed) return;
      this.#connecting = undefined;
      // Otherwise the connection's window would limit a snapshot to 64 KiB for each round trip.
      this.#session.setLocalWindowSize(parts.limits.streamWindowBytes);
      this.#pingLater();
    });
    this.#session.once("close", () => this.#cancelTimer());
    this.#expectAnswer();
  }

  get isClosed(): boolean {
    return this.#session.closed || this.#session.destroyed;
  }

  /** @throws PeerCallError */
  hello(identity: WireIdentity, timeoutMs: Millis): Promise<WireIdentity> {
    return this.#ask("Hello", identity, timeoutMs);
  }

  /** @throws PeerCallError */
  fetchSnapshot(request: WireSnapshotRequest, timeoutMs: Millis): Promise<WireSnapshotChunk> {
    return this.#ask("FetchSnapshot", request, timeoutMs);
  }

  exchange(events: CallEvents<WireFrame>): OpenCall<WireFrame> {
    return this.#open("Exchange", events);
  }

  /** Closes the connection soon, which ends all calls. */
  disconnect(): void {
    endLater(() => this.#destroy());
  }

  #destroy(failure?: Error): void {
    this.#session.destroy(failure);
    // Node.js would keep the socket until it has connected, which takes minutes during a partition.
    this.#connecting?.destroy();
  }

  #ask<Request extends object, Response extends object>(
    method: string,
    request: Request,
    timeoutMs: Millis,
  ): Promise<Response> {
    return new Promise((resolve, reject) => {
      let response: Response | undefined;
      const ended = (end: CallStatus): void => {
        cancel();
        if (end.code === status.OK && response !== undefined) resolve(response);
        else reject(new PeerCallError(end));
      };
      const received = (message: Response): void => {
        response = message;
      };
      const call = this.#open<Request, Response>(method, { received, ended });
      const details = `no response within ${timeoutMs} ms`;
      const cancel = this.#parts.clock.timer(timeoutMs, () =>
        call.cancel({ code: status.DEADLINE_EXCEEDED, details }),
      );
      call.write(request);
      call.end();
    });
  }

  #open<Request extends object, Response extends object>(
    method: string,
    events: CallEvents<Response>,
  ): OpenCall<Request> & { cancel(reason: CallStatus): void } {
    const definition = PEER_SERVICE[method] as MethodDefinition<Request, Response>;
    const stream = this.#session.request(
      {
        ":method": "POST",
        ":path": definition.path,
        "content-type": "application/grpc+proto",
        te: "trailers",
      },
      { endStream: false },
    );
    const reader = new MessageReader("identity", this.#parts.limits.wireBytesMax);
    let end: CallStatus = { code: status.UNAVAILABLE, details: "the connection was closed" };
    let isOver = false;
    const finish = (as: CallStatus): void => {
      if (isOver) return;
      isOver = true;
      endLater(() => stream.close(constants.NGHTTP2_CANCEL));
      events.ended(as);
    };
    const takeStatus = (headers: ResponseHeaders): void => {
      end = statusOf(headers) ?? end;
    };
    stream.on("response", takeStatus);
    stream.on("trailers", takeStatus);
    stream.on("data", (chunk: Buffer) => {
      try {
        reader.push(chunk, (message) => {
          if (!isOver) events.received(decode(definition, message));
        });
      } catch (failure) {
        if (!(failure instanceof MessageError)) throw failure;
        finish(failure.status);
      }
    });
    stream.on("error", ({ message }) => finish({ code: status.UNAVAILABLE, details: message }));
    stream.on("end", () => finish(end));
    stream.on("close", () => finish(end));
    return {
      write: (request, taken) => {
        stream.write(encodeMessage(definition.requestSerialize(request)), (failure) => {
          if (!failure) taken?.();
        });
      },
      end: () => stream.end(),
      cancel: finish,
    };
  }

  /** An idle connection gets pings, which detect a broken link, so that it is dialled again soon after it recovers. */
  #pingLater(): void {
    this.#cancelTimer();
    this.#cancelTimer = this.#parts.clock.timer(this.#parts.limits.pingMs, () => {
      if (this.#session.destroyed) return;
      this.#expectAnswer();
      this.#session.ping((failure) => {
        if (failure === null) this.#pingLater();
      });
    });
  }

  #expectAnswer(): void {
    const { pingTimeoutMs } = this.#parts.limits;
    this.#cancelTimer = this.#parts.clock.timer(pingTimeoutMs, () =>
      this.#destroy(new Error(`the peer did not respond within ${pingTimeoutMs} ms`)),
    );
  }
}

/** @throws MessageError */
function decode<Response>(
  { responseDeserialize }: Pick<MethodDefinition<object, Response>, "responseDeserialize">,
  message: Buffer,
): Response {
  try {
    return responseDeserialize(message);
  } catch {
    throw new MessageError(status.INTERNAL, "the response is not readable");
  }
}

/** Returns the status in the headers or trailers of a response; `undefined` if they have none. */
function statusOf(headers: ResponseHeaders): CallStatus | undefined {
  const code = headers["grpc-status"];
  const http = headers[":status"];
  if (code !== undefined) {
    return { code: Number(code), details: decoded(String(headers["grpc-message"] ?? "")) };
  }
  return http === undefined || http === 200
    ? undefined
    : { code: status.UNAVAILABLE, details: `the peer responded with HTTP status ${http}` };
}

/** gRPC percent-encodes messages. An invalid one is used as it is. */
function decoded(message: string): string {
  try {
    return decodeURIComponent(message);
  } catch {
    return message;
  }
}
