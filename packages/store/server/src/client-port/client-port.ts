import type { Socket } from "node:net";
import type { Logger } from "@holdfast/base";
import { Listeners } from "@holdfast/base/node";
import { type CertificateFiles, RejectionLog, TlsHandshakes } from "@holdfast/certificates";
import {
  ClientConnection,
  CONNECTION_DEFAULTS,
  type ConnectionOptions,
  type Overload,
  type ServedMethods,
  type SharedLimits,
  SOCKET_OPTIONS,
} from "@holdfast/grpc-http2";
import { completesWithin } from "../completes-within.ts";
import type { HttpServers } from "../http/http-server.ts";
import type { RpcMetrics } from "../requests/rpc-metrics.ts";
import { listen, type TlsUse } from "./listen.ts";
import { type PeekFailure, peekProtocol } from "./peek-protocol.ts";
import { RECEIVE_BYTES_MAX } from "./shared-limits.ts";

/** When the node sends a ping to a silent client, and how long it waits for the response. */
export type ClientPings = Pick<ConnectionOptions, "pingMs" | "pingTimeoutMs">;

export interface ClientPortOptions
  extends ClientPings,
    Pick<ConnectionOptions, "streamsMax" | "messageBytesMax"> {
  /**
   * The endpoints, separated by commas. Those without a scheme use TLS if the port has
   * certificates.
   */
  readonly listen: string;
  /**
   * Maximum number of open connections. The node closes further ones at once.
   *
   * @default 10000
   */
  readonly connectionsMax: number;
  /**
   * How long a connection may take to send the bytes that show its protocol, in ms.
   *
   * @default 5000
   */
  readonly peekTimeoutMs: number;
}

export const CLIENT_PORT_DEFAULTS: Omit<ClientPortOptions, "listen"> = {
  streamsMax: CONNECTION_DEFAULTS.streamsMax,
  messageBytesMax: RECEIVE_BYTES_MAX,
  connectionsMax: 10_000,
  peekTimeoutMs: 5_000,
  pingMs: CONNECTION_DEFAULTS.pingMs,
  pingTimeoutMs: CONNECTION_DEFAULTS.pingTimeoutMs,
};

interface ByteCounts {
  received: number;
  sent: number;
}

export interface ClientPortDeps {
  /** {@link import("../routing/keyspace-dispatch.ts").KeyspaceDispatch} has their handlers. */
  readonly methods: ServedMethods;
  readonly overload: Overload;
  /** How long a new gRPC connection waits for the server's preface, in ms. Default: 0. */
  readonly handshakeDelayMs?: (peer: string) => number;
  /** The servers for HTTP/1.1, which do not listen themselves. */
  readonly http: HttpServers;
  readonly calls: Pick<RpcMetrics, "idle">;
  /** Optional: without it, only the limits of each connection apply. */
  readonly shared?: SharedLimits;
  /** Without certificates, the port does not use TLS. */
  readonly certificates?: CertificateFiles | undefined;
  readonly logger: Logger;
}

/**
 * The node sends pings only to gRPC clients. If another client is silent for
 * `keepAliveInitialDelay`, in ms, the operating system checks whether it is still connected.
 */
const KEPT_ALIVE = { ...SOCKET_OPTIONS, keepAlive: true, keepAliveInitialDelay: 30_000 };
/**
 * gRPC clients offer only h2. Clients that offer both are browsers, curl and other HTTP clients,
 * which the port serves over HTTP/1.1.
 */
const TLS_PROTOCOLS = ["http/1.1", "h2"];
/** How long a connection may take to send its last response after all calls have ended, in ms. */
const FLUSH_MS = 500;

/**
 * One port for gRPC and HTTP/1.1. The first bytes of each connection show its protocol
 * (decision 33).
 *
 * States: constructed, listening, draining, stopped. A drain rejects new connections and gRPC
 * calls, and waits for the calls in flight. `stop` waits only if a drain is in progress.
 */
export class ClientPort {
  readonly #deps: ClientPortDeps;
  readonly #options: ClientPortOptions;
  readonly #listeners: Listeners;
  readonly #handshakes: TlsHandshakes | undefined;
  readonly #rejections: RejectionLog;
  readonly #sockets = new Set<Socket>();
  readonly #grpcConnections = new Map<Socket, ClientConnection>();
  /** The bytes of closed gRPC connections. */
  readonly #closedBytes: ByteCounts = { received: 0, sent: 0 };
  #draining: Promise<void> | undefined;
  #resolveAllClosed: () => void = () => undefined;
  #rejected = 0;

  constructor(
    deps: ClientPortDeps,
    options: Pick<ClientPortOptions, "listen"> & Partial<ClientPortOptions>,
  ) {
    this.#deps = deps;
    this.#options = Object.freeze({ ...CLIENT_PORT_DEFAULTS, ...options });
    const { certificates: files } = deps;
    const logger = deps.logger.child({ port: "client" });
    const { connectionsMax } = this.#options;
    const dropped = (): void => this.#dropped();
    this.#listeners = new Listeners(logger, { ...KEPT_ALIVE, connectionsMax, dropped });
    this.#rejections = new RejectionLog(logger);
    this.#handshakes =
      files &&
      new TlsHandshakes(files, logger, (socket) => this.#serve(socket), {
        protocols: TLS_PROTOCOLS,
        timeoutMs: this.#options.peekTimeoutMs,
      });
  }

  /** @throws PortTakenError, ListenError */
  async start(): Promise<void> {
    // Node.js enforces the time limits of HTTP requests only after the "listening" event. These
    // servers never listen.
    const { http, sockets } = this.#deps.http;
    http.emit("listening");
    sockets.emit("listening");
    const hasTls = this.#handshakes !== undefined;
    await listen(this.#listeners, this.#options.listen, hasTls, (...given) =>
      this.#accept(...given),
    );
  }

  /** Where the port listens, after `start`. */
  get listening(): Pick<Listeners, "endpoints" | "port"> {
    return this.#listeners;
  }

  get connections(): number {
    return this.#sockets.size;
  }

  /** All bytes of gRPC connections, including the frame headers of HTTP/2. */
  get grpcBytes(): Readonly<ByteCounts> {
    const total = { ...this.#closedBytes };
    for (const socket of this.#grpcConnections.keys()) addBytes(total, socket);
    return total;
  }

  /**
   * The number of connections rejected because {@link ClientPortOptions.connectionsMax} were open.
   */
  get connectionsRejected(): number {
    return this.#rejected;
  }

  /**
   * Accepts no more connections and asks gRPC clients to use other nodes. Waits up to `graceMs` for
   * the calls in flight, then closes all connections.
   */
  drain(graceMs: number): Promise<void> {
    this.#draining ??= this.#drain(graceMs);
    return this.#draining;
  }

  stop(): Promise<void> {
    return this.drain(0);
  }

  async #drain(graceMs: number): Promise<void> {
    const { calls } = this.#deps;
    const { http, sockets } = this.#deps.http;
    const closed = this.#listeners.close();
    for (const connection of this.#grpcConnections.values()) connection.drain();
    http.closeIdleConnections();
    sockets.closeIdleConnections();
    await completesWithin(calls.idle(), graceMs);
    await completesWithin(this.#allClosed(), Math.min(graceMs, FLUSH_MS));
    http.close();
    sockets.close();
    for (const socket of this.#sockets) socket.destroy();
    this.#sockets.clear();
    await closed;
  }

  #allClosed(): Promise<void> {
    if (this.#sockets.size === 0) return Promise.resolve();
    return new Promise((resolve) => {
      this.#resolveAllClosed = resolve;
    });
  }

  #closed(socket: Socket): void {
    this.#sockets.delete(socket);
    if (this.#sockets.size === 0) this.#resolveAllClosed();
  }

  #accept(socket: Socket, tls: TlsUse): void {
    this.#sockets.add(socket);
    socket.once("close", () => this.#closed(socket));
    // A reset may arrive while no other listener is attached, such as before the HTTP server has
    // taken the socket.
    socket.on("error", ignoreReset);
    if (tls === true) this.#handshakes?.begin(socket);
    else this.#serve(socket, tls === "either");
  }

  #serve(socket: Socket, mayBeginTls = false): void {
    const { http, sockets } = this.#deps.http;
    peekProtocol(socket, this.#options.peekTimeoutMs, (outcome) => {
      switch (outcome) {
        case "http2":
          this.#acceptGrpc(socket);
          break;
        case "http1":
          http.emit("connection", socket);
          break;
        case "websocket":
          sockets.emit("connection", socket);
          break;
        case "tls":
          if (mayBeginTls) return this.#handshakes?.begin(socket);
          this.#rejections.add(
            socket.remoteAddress,
            "the client is using TLS, but this port is not",
          );
          // The HTTP server responds with the status 400.
          http.emit("connection", socket);
          break;
        default:
          this.#gaveUp(socket, outcome);
      }
    });
  }

  #acceptGrpc(socket: Socket): void {
    const delayMs =
      this.#deps.handshakeDelayMs?.(`${socket.remoteAddress}:${socket.remotePort}`) ?? 0;
    if (delayMs === 0) return this.#serveGrpc(socket);
    const timer = setTimeout(() => this.#serveGrpc(socket), delayMs);
    socket.once("close", () => clearTimeout(timer));
  }

  #serveGrpc(socket: Socket): void {
    const { pingMs, pingTimeoutMs, streamsMax, messageBytesMax } = this.#options;
    const connection = new ClientConnection(socket, this.#deps, {
      pingMs,
      pingTimeoutMs,
      streamsMax,
      messageBytesMax,
    });
    this.#grpcConnections.set(socket, connection);
    socket.once("close", () => {
      this.#grpcConnections.delete(socket);
      addBytes(this.#closedBytes, socket);
    });
    if (this.#draining !== undefined) connection.drain();
  }

  #gaveUp(socket: Socket, reason: PeekFailure): void {
    this.#deps.logger.debug(
      { reason, peer: socket.remoteAddress },
      "connection closed before protocol detection",
    );
    socket.destroy();
  }

  #dropped(): void {
    this.#rejected += 1;
    // Log the first rejection, then one in a thousand: a client that floods the port must not flood
    // the log.
    if (this.#rejected % 1000 !== 1) return;
    this.#deps.logger.warn(
      { connectionsMax: this.#options.connectionsMax, refused: this.#rejected },
      "too many client connections; connection rejected",
    );
  }
}

function addBytes(counts: ByteCounts, { bytesRead, bytesWritten }: Socket): void {
  counts.received += bytesRead;
  counts.sent += bytesWritten;
}

function ignoreReset(): void {
  // The "close" event follows, and its listener removes the socket.
}
