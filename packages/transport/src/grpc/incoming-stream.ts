import { type ServerDuplexStream, status } from "@grpc/grpc-js";
import type { Cancel, Clock, Logger } from "@holdfast/base";
import { MalformedPeerDataError } from "../codec/peer-fields.ts";
import type { PeerIdentity } from "../interface/peer-network.ts";
import { decodePeerFrame } from "../peer-codec.ts";
import type { PeerLimits } from "../peer-limits.ts";
import type { ConnectionActivity } from "./connection-activity.ts";
import { decodeIdentity, encodeIdentity } from "./identity-codec.ts";
import type { PeerLinks } from "./peer-links.ts";
import type { PeerReceiver } from "./peer-receiver.ts";
import type { WireFrame, WireIdentity } from "./peer-wire.ts";

/** The server side of a stream. */
export type ServerStream = ServerDuplexStream<WireFrame, WireFrame>;

/** Called with the name of the member at the other end of a connection. */
export type InboundFilter = (member: string | undefined) => boolean;

export interface IncomingStreamDeps {
  readonly identity: () => PeerIdentity;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly limits: PeerLimits;
  readonly receiver: PeerReceiver;
  readonly links: PeerLinks;
  /** The address and port of the caller. */
  readonly from: string;
  readonly activity: ConnectionActivity;
  /** Returns false if an injected fault blocks the data of this caller. */
  readonly mayArrive: InboundFilter;
  /** Called once, when the stream has ended. */
  ended(): void;
}

/**
 * A stream that a peer has opened: first an identity, then frames. After invalid data only this
 * stream ends, with a status that gives the reason.
 */
export class IncomingStream {
  readonly #call: ServerStream;
  readonly #deps: IncomingStreamDeps;
  #caller: PeerIdentity | undefined;
  #ended = false;
  #cancelHandshakeTimer: Cancel | undefined;
  /** Tells `activity` that the stream has ended. */
  #leaveConnection: (() => void) | undefined;

  constructor(call: ServerStream, deps: IncomingStreamDeps) {
    this.#call = call;
    this.#deps = deps;
  }

  start(): void {
    const { clock, limits } = this.#deps;
    const { handshakeTimeoutMs } = limits;
    this.#cancelHandshakeTimer = clock.timer(handshakeTimeoutMs, () =>
      this.end(status.DEADLINE_EXCEEDED, `no identity received within ${handshakeTimeoutMs} ms`),
    );
    this.#call.on("data", (frame: WireFrame) => this.#guard(() => this.#receive(frame)));
    this.#call.on("end", () => {
      this.#over(false);
      this.#call.end();
    });
    this.#call.on("cancelled", () => this.#over(true));
    this.#call.on("close", () => this.#over(true));
  }

  /** Ends the stream with a status that the peer logs. */
  end(code: status, details: string): void {
    if (this.#ended) return;
    this.#over(false);
    this.#call.emit("error", { code, details });
  }

  #receive(frame: WireFrame): void {
    if (this.#ended) return;
    const caller = this.#caller;
    if (frame.identity !== undefined && frame.identity !== null) {
      if (caller !== undefined)
        throw new MalformedPeerDataError("duplicate identity on the stream");
      this.#introduced(frame.identity);
      return;
    }
    if (frame.messages === undefined || frame.messages === null) {
      throw new MalformedPeerDataError("the frame contains neither an identity nor messages");
    }
    if (caller === undefined)
      throw new MalformedPeerDataError("messages arrived before an identity");
    const { messages } = decodePeerFrame(frame.messages);
    this.#deps.receiver.received(caller, messages, frame.messages.length);
  }

  #introduced(wire: WireIdentity): void {
    const caller = decodeIdentity(wire);
    const { identity, receiver, links, activity, mayArrive } = this.#deps;
    if (!mayArrive(caller.name)) return;
    const rejection = receiver.rejectionOf(caller);
    if (rejection !== undefined) {
      this.end(status.FAILED_PRECONDITION, rejection);
      return;
    }
    this.#cancelHandshakeTimer?.();
    this.#caller = caller;
    this.#call.write({ identity: encodeIdentity(identity()) });
    this.#leaveConnection = activity.introduced();
    links.streamOpened(caller);
  }

  #guard(work: () => void): void {
    try {
      work();
    } catch (error) {
      if (!(error instanceof MalformedPeerDataError)) throw error;
      const from = this.#caller?.name ?? this.#deps.from;
      this.#deps.logger.warn({ from, reason: error.message }, "peer stream rejected");
      // An unreadable identity means another version; an unreadable frame means corrupted data.
      const code =
        this.#caller === undefined ? status.FAILED_PRECONDITION : status.INVALID_ARGUMENT;
      this.end(code, error.message);
    }
  }

  #over(broken: boolean): void {
    if (this.#ended) return;
    this.#ended = true;
    this.#cancelHandshakeTimer?.();
    this.#deps.ended();
    this.#leaveConnection?.();
    if (this.#caller !== undefined) this.#deps.links.streamEnded(this.#caller, broken);
  }
}
