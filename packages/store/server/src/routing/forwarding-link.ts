import type { Duplex } from "node:stream";
import { OutgoingConnection } from "@holdfast/grpc-http2";
import { LargeHeaders } from "./large-headers.ts";

/** The bytes of one call that a node takes from another before it has passed them on. */
export const FORWARDING_WINDOW_BYTES: number = 1024 * 1024;
/** The time in which the other node must accept a new connection, in ms. */
const CONNECT_MS_MAX = 2_000;
/** A call that the local replica can run waits only this long after the dial, in ms. */
const PROMPT_MS = 100;
/**
 * The interval of pings, in ms. The node closes a connection that has had no call or no response
 * for a whole interval.
 */
const CHECK_MS = 15_000;
/**
 * New calls avoid a connection on which a ping has had no response for this long, in ms. TCP may
 * wait many seconds before it repeats a lost packet, and a path may lose all large ones.
 */
export const STUCK_MS = 1_500;
/** The time in which a node that has disconnected from this one must connect again, in ms. */
const RECONNECT_MS_MAX = 500;

/** The connection over which a node forwards the calls of one keyspace to one other node. */
export class ForwardingLink {
  readonly node: string;
  readonly connection: OutgoingConnection;
  readonly largeHeaders: LargeHeaders = new LargeHeaders();
  /** Whether the connection is open, or opens within moments of the dial. */
  opensPromptly: Promise<boolean>;
  readonly #socket: Duplex;
  /** Resolves when the other node has responded, or the connection has failed. */
  readonly #settled: Promise<void>;
  #closing: NodeJS.Timeout | undefined;
  #calls = 0;
  #wasUsed = true;
  #hasHeard = true;
  /** When the ping without a response was sent. */
  #pingedAt: number | undefined;
  /** Whether a call has left after that ping, so that its response says nothing about the call. */
  #owesPing = false;

  constructor(node: string, socket: Duplex) {
    this.node = node;
    this.#socket = socket;
    const options = {
      authority: "holdfast",
      streamWindowBytes: FORWARDING_WINDOW_BYTES,
      messageBytesMax: 0,
    };
    this.connection = new OutgoingConnection(socket, options);
    const connecting = setTimeout(() => this.connection.close(), CONNECT_MS_MAX).unref();
    const checks = setInterval(() => this.#check(), CHECK_MS).unref();
    socket.once("close", () => clearInterval(checks));
    socket.on("data", () => {
      this.#hasHeard = true;
    });
    this.#settled = new Promise<void>((resolve) => {
      this.connection.ping(resolve);
      socket.once("close", () => resolve());
    }).then(() => clearTimeout(connecting));
    this.opensPromptly = new Promise((resolve) => {
      setTimeout(resolve, PROMPT_MS, false).unref();
      void this.#settled.then(() => {
        this.opensPromptly = Promise.resolve(!this.connection.isClosed);
        resolve(this.opensPromptly);
      });
    });
  }

  /** A stuck link still completes its calls, if it can. */
  get takesCalls(): boolean {
    const isStuck = this.#pingedAt !== undefined && performance.now() - this.#pingedAt > STUCK_MS;
    return !isStuck && !this.connection.isClosed;
  }

  /**
   * Runs a call once the connection is open or has failed. So a failed dial never leaves the
   * outcome of a write unknown.
   */
  async use<Result>(call: (connection: OutgoingConnection) => Promise<Result>): Promise<Result> {
    this.#calls++;
    this.#wasUsed = true;
    try {
      await this.#settled;
      // The calls that have arrived together leave in one write.
      this.#socket.cork();
      process.nextTick(() => this.#socket.uncork());
      this.#ping();
      return await call(this.connection);
    } finally {
      this.#calls--;
    }
  }

  /**
   * A node that only changes its identity connects again at once, and its calls continue
   * (decision 71).
   */
  closeUnless(isConnected: () => boolean): void {
    if (isConnected()) return;
    this.#closing ??= setTimeout(() => {
      this.#closing = undefined;
      if (!isConnected()) this.connection.close();
    }, RECONNECT_MS_MAX).unref();
  }

  #check(): void {
    if (!this.#hasHeard || (this.#calls === 0 && !this.#wasUsed)) return this.connection.close();
    this.#hasHeard = false;
    this.#wasUsed = false;
    this.#ping();
  }

  /** The other node delays its responses to pings, so there are at most ten a second. */
  #ping(): void {
    this.#owesPing = this.#pingedAt !== undefined;
    if (this.#owesPing) return;
    this.#pingedAt = performance.now();
    this.connection.ping(() => {
      this.#pingedAt = undefined;
      if (this.#owesPing) this.#ping();
    });
  }
}
