import { status } from "@grpc/grpc-js";
import { type BootId, type Cancel, type Clock, type Logger, messageOf } from "@holdfast/base";
import type { CallStatus, OpenCall } from "@holdfast/grpc-http2";
import type { PeerMessage } from "../interface/peer-messages.ts";
import type { PeerIdentity } from "../interface/peer-network.ts";
import type { PeerLimits } from "../peer-limits.ts";
import type { PeerCounters } from "../peer-stats.ts";
import { decodeIdentity } from "./identity-codec.ts";
import { PeerClient } from "./peer-client.ts";
import type { SentFrame, WireIdentity } from "./peer-wire.ts";
import { StreamWriter } from "./stream-writer.ts";
import type { Dial } from "./tcp-probe.ts";

/**
 * A peer has two streams, so that elections, heartbeats, acknowledgements and reads never wait
 * behind a large append (decision 32).
 */
export type StreamName = "raft" | "heartbeat";

export const STREAM_NAMES: readonly StreamName[] = ["raft", "heartbeat"];

/** The stream that a message is sent on. */
export function streamNameOf(peerMessage: PeerMessage): StreamName {
  if (peerMessage.kind === "keyspace") return streamNameOf(peerMessage.message);
  if (peerMessage.kind === "forward" && peerMessage.isUrgent) return "heartbeat";
  if (peerMessage.kind === "notification" && peerMessage.name === "probe") return "heartbeat";
  if (peerMessage.kind !== "raft") return "raft";
  switch (peerMessage.message.kind) {
    case "append-request":

    case "snapshot-offer":
      return "raft";
    default:
      return "heartbeat";
  }
}

export interface PeerConnectionDeps {
  readonly address: string;
  readonly identity: WireIdentity;
  readonly limits: PeerLimits;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly counters: PeerCounters;
  readonly connect?: Dial | undefined;
}

export interface ConnectionEnd {
  readonly reason: string;
  /** One side does not accept the other as a peer. */
  readonly rejected: boolean;
}

/** Callbacks to the link that owns the connection. */
export interface PeerConnectionEvents {
  /** Called when the peer has identified itself. Returns why it is rejected, if it is. */
  answered(identity: PeerIdentity): string | undefined;
  /** Called when both streams are open. */
  ready(identity: PeerIdentity): void;
  /** Called when the connection has ended without {@link PeerConnection.close}; called once. */
  closed(end: ConnectionEnd): void;
}

/**
 * One connection to a peer with its two streams.
 *
 * If a stream breaks, the connection ends, and the link opens a new one.
 */
export class PeerConnection {
  readonly #deps: PeerConnectionDeps;
  readonly #events: PeerConnectionEvents;
  readonly #client: PeerClient;
  readonly #streams = new Map<StreamName, OpenCall<SentFrame>>();
  readonly #writers = new Map<StreamName, StreamWriter>();
  #bootId: BootId | undefined;
  #openStreams = 0;
  /** Called when both streams have ended. */
  #onEnd: () => void = () => undefined;
  #closed = false;
  #cancelHandshakeTimer: Cancel | undefined;

  constructor(deps: PeerConnectionDeps, events: PeerConnectionEvents) {
    this.#deps = deps;
    this.#events = events;
    this.#client = new PeerClient(deps.address, deps.clock, deps.limits, deps.connect);
  }

  get isReady(): boolean {
    return !this.#closed && this.#writers.size === STREAM_NAMES.length;
  }

  get queuedBytes(): number {
    let bytes = 0;
    for (const writer of this.#writers.values()) bytes += writer.queuedBytes;
    return bytes;
  }

  open(): void {
    const { clock, limits, identity } = this.#deps;
    this.#cancelHandshakeTimer = clock.timer(limits.handshakeTimeoutMs, () =>
      this.#fail(`no identity received within ${limits.handshakeTimeoutMs} ms`),
    );
    for (const name of STREAM_NAMES) {
      const stream = this.#client.exchange({
        received: (frame) => this.#answered(name, frame.identity ?? undefined),
        ended: (end) => this.#ended(end),
      });
      this.#streams.set(name, stream);
      this.#openStreams += 1;
      stream.write({ identity });
    }
  }

  /** Sends messages on their streams, or queues them. Returns how many were dropped. */
  send(messages: readonly PeerMessage[]): number {
    let dropped = 0;
    for (const message of messages) {
      if (this.#writers.get(streamNameOf(message))?.push(message) !== true) dropped += 1;
    }
    // The writers flush now, so that the peer works while this node writes its WAL and applies
    // entries.
    for (const writer of this.#writers.values()) writer.flush();
    return dropped;
  }

  /** Closes the connection immediately, without a callback. */
  close(): void {
    if (this.#closed) return;
    this.#retire();
    this.#client.disconnect();
  }

  /**
   * Sends all queued messages, then ends the streams. Resolves when the peer has received them, or
   * after a grace period.
   */
  finish(): Promise<void> {
    if (!this.isReady) {
      this.close();
      return Promise.resolve();
    }
    const { clock, limits } = this.#deps;
    return new Promise((resolve) => {
      const done = (): void => {
        cancel();
        this.#client.disconnect();
        resolve();
      };
      const cancel = clock.timer(limits.stopGraceMs, done);
      this.#onEnd = done;
      // The socket accepts the frames in flight before this tick, and the writers then send their
      // queues.
      process.nextTick(() => {
        this.#retire();
        for (const stream of this.#streams.values()) stream.end();
      });
    });
  }

  #answered(name: StreamName, wire: WireIdentity | undefined): void {
    if (this.#closed) return;
    if (wire === undefined || this.#writers.has(name)) {
      this.#fail("the peer sent no valid identity");
      return;
    }
    let identity: PeerIdentity;
    try {
      identity = decodeIdentity(wire);
    } catch (error) {
      this.#fail(messageOf(error), true);
      return;
    }
    const rejection = this.#events.answered(identity);
    if (this.#closed) return;
    if (rejection !== undefined || (this.#bootId ?? identity.bootId) !== identity.bootId) {
      this.#fail(rejection ?? "two processes responded on one connection", true);
      return;
    }
    this.#bootId = identity.bootId;
    this.#writers.set(name, this.#writerOf(name));
    if (!this.isReady) return;
    this.#cancelHandshakeTimer?.();
    this.#events.ready(identity);
  }

  #writerOf(name: StreamName): StreamWriter {
    const { limits, counters, logger } = this.#deps;
    const stream = this.#streams.get(name);
    return new StreamWriter(
      (messages, taken) => {
        if (!this.#closed) stream?.write({ messages }, taken);
      },
      counters,
      logger,
      limits,
    );
  }

  #ended({ code, details }: CallStatus): void {
    this.#openStreams -= 1;
    if (this.#openStreams === 0) this.#onEnd();
    const rejected = code === status.FAILED_PRECONDITION;
    this.#fail(rejected ? details : `${status[code]}: ${details}`, rejected);
  }

  #fail(reason: string, rejected = false): void {
    if (this.#closed) return;
    this.close();
    this.#events.closed({ reason, rejected });
  }

  #retire(): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#cancelHandshakeTimer?.();
    for (const writer of this.#writers.values()) {
      this.#deps.counters.messagesDropped += writer.close();
    }
  }
}
