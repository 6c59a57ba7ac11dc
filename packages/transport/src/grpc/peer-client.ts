import { Socket } from "node:net";
import { TLSSocket } from "node:tls";
import { type MethodDefinition, status } from "@grpc/grpc-js";
import { type Cancel, type Clock, type Millis, RepeatedTask } from "@holdfast/base";
import {
  type CallEvents,
  type CallStatus,
  type OpenCall,
  OutgoingConnection,
} from "@holdfast/grpc-http2";
import type { PeerLimits } from "../peer-limits.ts";
import {
  encodeWireFrame,
  PEER_SERVICE,
  type SentFrame,
  type WireFrame,
  type WireIdentity,
  type WireSnapshotChunk,
  type WireSnapshotRequest,
} from "./peer-wire.ts";
import { type Dial, dialTcp } from "./tcp-probe.ts";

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

/** Calls the `Peer` service of another node over one HTTP/2 connection (decision 36). */
export class PeerClient {
  readonly #connection: OutgoingConnection;
  readonly #clock: Clock;
  readonly #limits: PeerLimits;
  readonly #pings: RepeatedTask;
  #cancelTimer: Cancel = () => undefined;

  /** @param connect Opens the connection instead of `net.connect`. */
  constructor(address: string, clock: Clock, limits: PeerLimits, connect?: Dial) {
    this.#clock = clock;
    this.#limits = limits;
    this.#pings = new RepeatedTask(clock, () => {
      this.#expectResponse();
      this.#connection.ping(() => this.#pingLater());
      return undefined;
    });
    const socket = connect?.(address) ?? dialTcp(address);
    if (socket instanceof Socket) socket.setNoDelay(true);
    this.#connection = new OutgoingConnection(socket, {
      authority: address,
      streamWindowBytes: limits.streamWindowBytes,
      messageBytesMax: limits.wireBytesMax,
    });
    socket.once(socket instanceof TLSSocket ? "secureConnect" : "connect", () => {
      if (!socket.destroyed) this.#pingLater();
    });
    socket.once("close", () => {
      this.#cancelTimer();
      void this.#pings.stop();
    });
    this.#expectResponse();
  }

  get isClosed(): boolean {
    return this.#connection.isClosed;
  }

  /** @throws PeerCallError */
  hello(identity: WireIdentity, timeoutMs: Millis): Promise<WireIdentity> {
    return this.#ask("Hello", identity, timeoutMs);
  }

  /** @throws PeerCallError */
  fetchSnapshot(request: WireSnapshotRequest, timeoutMs: Millis): Promise<WireSnapshotChunk> {
    return this.#ask("FetchSnapshot", request, timeoutMs);
  }

  exchange(events: CallEvents<WireFrame>): OpenCall<SentFrame> {
    return this.#open("Exchange", events, encodeWireFrame);
  }

  /** Closes the connection, which ends all calls. */
  disconnect(): void {
    this.#connection.close();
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
      const cancel = this.#clock.timer(timeoutMs, () =>
        call.cancel({ code: status.DEADLINE_EXCEEDED, details }),
      );
      call.write(request);
      call.end();
    });
  }

  #open<Request extends object, Response extends object>(
    method: string,
    { received, ended }: CallEvents<Response>,
    encode?: (request: Request) => readonly Uint8Array[],
  ): OpenCall<Request> {
    const definition = PEER_SERVICE[method] as MethodDefinition<Request, Response>;
    const decode = (message: Buffer): void => {
      let response: Response;
      try {
        response = definition.responseDeserialize(message);
      } catch {
        call.cancel({ code: status.INTERNAL, details: "the response is not readable" });
        return;
      }
      received(response);
    };
    const call = this.#connection.call(definition.path, { received: decode, ended });
    const serialize = encode ?? definition.requestSerialize;
    return {
      write: (request, taken) => call.write(serialize(request), taken),
      end: call.end,
      cancel: call.cancel,
    };
  }

  /**
   * An idle connection gets pings, which detect a broken link, so that it is redialled soon
   * after it recovers.
   */
  #pingLater(): void {
    this.#cancelTimer();
    this.#pings.wake(this.#limits.pingMs);
  }

  #expectResponse(): void {
    const { pingTimeoutMs } = this.#limits;
    this.#cancelTimer = this.#clock.timer(pingTimeoutMs, () =>
      this.#connection.close(`the peer did not respond within ${pingTimeoutMs} ms`),
    );
  }
}
