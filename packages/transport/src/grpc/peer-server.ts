import type { Socket } from "node:net";
import type { TLSSocket } from "node:tls";
import {
  type ServerUnaryCall,
  type sendUnaryData,
  status,
  type UntypedServiceImplementation,
} from "@grpc/grpc-js";
import { type Clock, codeOf, type Logger, type MemberId, messageOf } from "@holdfast/base";
import { Listeners } from "@holdfast/base/node";
import { TlsHandshakes } from "@holdfast/certificates";
import {
  ClientConnection,
  type ClientSocket,
  NEVER_OVERLOADED,
  ServedMethods,
} from "@holdfast/grpc-http2";
import { MalformedPeerDataError } from "../codec/peer-fields.ts";
import { HeldSocket } from "../faults/held-socket.ts";
import type { LinkFaults } from "../faults/link-faults.ts";
import { rejectionOfSnapshot } from "../handshake.ts";
import type { PeerEvents, PeerIdentity } from "../interface/peer-network.ts";
import { parsePeerAddress } from "../peer-address.ts";
import { PeerAddressError, PeerPortTakenError } from "../peer-errors.ts";
import type { PeerLimits } from "../peer-limits.ts";
import { ConnectionActivity } from "./connection-activity.ts";
import { encodeIdentity } from "./identity-codec.ts";
import {
  type InboundFilter,
  IncomingStream,
  type IncomingStreamDeps,
  type ServerStream,
} from "./incoming-stream.ts";
import { whyNoPeer } from "./peer-hosts.ts";
import type { PeerLinks } from "./peer-links.ts";
import type { PeerReceiver } from "./peer-receiver.ts";
import type { PeerTls } from "./peer-tls.ts";
import {
  PEER_SERVICE,
  type WireIdentity,
  type WireSnapshotChunk,
  type WireSnapshotRequest,
} from "./peer-wire.ts";
import { decodeSnapshotRequest, encodeSnapshotChunk } from "./snapshot-codec.ts";

/** The first bytes of every HTTP/2 connection (RFC 9113, section 3.4). */
const PREFACE = Buffer.from("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n", "latin1");
/**
 * A node sends these bytes before HTTP/2 on a connection for calls from its clients. As long as
 * {@link PREFACE}.
 */
export const FORWARDING_PREFACE: Buffer = Buffer.from("HOLDFAST FORWARDING/1.0\n", "latin1");
/**
 * The limit on such connections, as a multiple of the peer connection limit. They must not keep a
 * member from connecting.
 */
const FORWARDING_CONNECTIONS_FACTOR = 2;

export interface PeerServerDeps {
  readonly identity: () => PeerIdentity;
  readonly limits: PeerLimits;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly events: Pick<PeerEvents, "snapshotRequested">;
  readonly linkFaults?: LinkFaults | undefined;
  readonly tls?: PeerTls | undefined;
}

type IncomingConnection = Pick<IncomingStreamDeps, "activity" | "from" | "mayArrive">;

/**
 * The peer port's server.
 */
export class PeerServer {
  readonly #deps: PeerServerDeps;
  readonly #receiver: PeerReceiver;
  readonly #links: PeerLinks;
  readonly #listeners: Listeners;
  readonly #handshakes: TlsHandshakes | undefined;
  /** The TCP connections below TLS. */
  readonly #encrypted = new Set<Socket>();
  /** All open sockets, and the connections of those that have sent the HTTP/2 preface. */
  readonly #sockets = new Map<ClientSocket, ClientConnection | undefined>();
  readonly #streams = new Set<IncomingStream>();
  #serveForwarded: ((socket: ClientSocket) => void) | undefined;
  #forwarding = 0;
  #stopping: Promise<void> | undefined;

  constructor(deps: PeerServerDeps, receiver: PeerReceiver, links: PeerLinks) {
    this.#deps = deps;
    this.#receiver = receiver;
    this.#links = links;
    const { connectionsMax } = deps.limits;
    const uncounted = (): number => this.#forwarding;
    this.#listeners = new Listeners(deps.logger, { noDelay: true, connectionsMax, uncounted });
    const { files, memberAddresses } = deps.tls ?? {};
    const check =
      files &&
      memberAddresses &&
      ((socket: TLSSocket) => whyNoPeer(socket, memberAddresses(), files));
    this.#handshakes =
      deps.tls &&
      new TlsHandshakes(
        deps.tls.files,
        deps.logger.child({ port: "peer" }),
        (socket) => this.#opened(socket),
        { protocols: ["h2"], timeoutMs: deps.limits.handshakeTimeoutMs, check },
      );
  }

  /** The port in use, for an address with port 0. */
  get port(): number | undefined {
    return this.#listeners.port;
  }

  /**
   * @throws PeerPortTakenError if another process listens there.
   * @throws PeerAddressError if the address is not one of this host.
   */
  async listen(addresses: string, serveForwarded?: (socket: ClientSocket) => void): Promise<void> {
    this.#serveForwarded = serveForwarded;
    for (const address of addresses.split(",")) {
      const endpoint = parsePeerAddress(address);
      try {
        await this.#listeners.listen(endpoint, (socket) => this.#accept(socket));
      } catch (cause) {
        if (codeOf(cause) === "EADDRINUSE") throw new PeerPortTakenError(address, { cause });
        throw new PeerAddressError(
          `cannot listen on ${address}: ${messageOf(cause)}; if peers reach this node through a non-local address, set listen.peer`,
          { cause },
        );
      }
    }
  }

  /** Closes the port, ends every stream with a status, and closes all connections. */
  stop(): Promise<void> {
    this.#stopping ??= this.#stopAll();
    return this.#stopping;
  }

  endStreams(reason: string): void {
    for (const stream of this.#streams) stream.end(status.UNAVAILABLE, reason);
  }

  #stopAll(): Promise<void> {
    const { clock, limits } = this.#deps;
    return new Promise((resolve) => {
      const cancel = clock.timer(limits.stopGraceMs, () => {
        for (const socket of [...this.#sockets.keys(), ...this.#encrypted]) socket.destroy();
      });
      void this.#listeners.close().then(() => {
        cancel();
        resolve();
      });
      this.endStreams("the node is shutting down");
      for (const [socket, connection] of this.#sockets) {
        if (connection === undefined) socket.destroy();
        else connection.drain();
      }
    });
  }

  #accept(accepted: Socket): void {
    if (this.#handshakes === undefined) return this.#opened(accepted);
    this.#encrypted.add(accepted);
    accepted.on("error", () => undefined);
    accepted.once("close", () => this.#encrypted.delete(accepted));
    this.#handshakes.begin(accepted);
  }

  #opened(accepted: Socket): void {
    const socket = this.#deps.linkFaults?.accept(accepted) ?? accepted;
    this.#sockets.set(socket, undefined);
    // The "close" event follows an error.
    socket.on("error", () => undefined);
    socket.on("close", () => this.#sockets.delete(socket));
    this.#awaitPreface(socket);
  }

  /** Serves a socket once the HTTP/2 preface has arrived, and closes other connections. */
  #awaitPreface(socket: ClientSocket): void {
    const { clock, limits } = this.#deps;
    const cancel = clock.timer(limits.handshakeTimeoutMs, () => socket.destroy());
    socket.once("close", cancel);
    let seen = Buffer.alloc(0);
    const look = (): void => {
      const chunk: unknown = socket.read();
      if (!Buffer.isBuffer(chunk)) return;
      seen = Buffer.concat([seen, chunk]);
      const compared = Math.min(seen.length, PREFACE.length);
      const preface = seen[0] === PREFACE[0] ? PREFACE : FORWARDING_PREFACE;
      if (preface.compare(seen, 0, compared, 0, compared) !== 0) socket.destroy();
      if (socket.destroyed) return;
      // Since Node.js 26, `read` returns only the first of the buffered chunks.
      if (seen.length < PREFACE.length) return look();
      cancel();
      socket.off("readable", look);
      if (preface !== PREFACE) return this.#handOver(socket, seen.subarray(preface.length));
      socket.unshift(seen);
      this.#serve(socket);
    };
    socket.on("readable", look);
    socket.once("end", () => socket.destroy());
  }

  #handOver(socket: ClientSocket, received: Buffer): void {
    const { limits } = this.#deps;
    const serveForwarded = this.#serveForwarded;
    const isFull = this.#forwarding >= FORWARDING_CONNECTIONS_FACTOR * limits.connectionsMax;
    if (serveForwarded === undefined || isFull) return void socket.destroy();
    this.#forwarding++;
    socket.once("close", () => this.#forwarding--);
    socket.unshift(received);
    serveForwarded(socket);
  }

  #serve(socket: ClientSocket): void {
    const { clock, logger, limits } = this.#deps;
    const activity = new ConnectionActivity(socket, clock, limits.idleMs);
    const from = `${socket.remoteAddress}:${socket.remotePort}`;
    const mayArrive: InboundFilter = (member) =>
      member === undefined || !(socket instanceof HeldSocket) || socket.identified(member);
    const methods = new ServedMethods();
    methods.addService(PEER_SERVICE, this.#handlers({ activity, from, mayArrive }));
    const deps = { methods, overload: NEVER_OVERLOADED, logger };
    const connection = new ClientConnection(socket, deps, {
      messageBytesMax: limits.wireBytesMax,
      streamWindowBytes: limits.streamWindowBytes,
      streamWindowBytesMax: limits.streamWindowBytesMax,
      // Pings detect a peer that lost power without closing its connection.
      pingMs: limits.idleMs,
      pingTimeoutMs: limits.pingTimeoutMs,
    });
    this.#sockets.set(socket, connection);
  }

  #handlers(connection: IncomingConnection): UntypedServiceImplementation {
    const { activity, mayArrive } = connection;
    return {
      hello: (
        { request }: ServerUnaryCall<WireIdentity, WireIdentity>,
        answer: sendUnaryData<WireIdentity>,
      ) => {
        if (!mayArrive(request.name)) return;
        activity.heard();
        void this.#receiver.hello(request).then(
          (identity) => answer(null, encodeIdentity(identity)),
          (failure: unknown) => answer({ code: status.UNAVAILABLE, details: messageOf(failure) }),
        );
      },
      exchange: (call: ServerStream) => this.#exchange(call, connection),
      fetchSnapshot: (
        { request }: ServerUnaryCall<WireSnapshotRequest, WireSnapshotChunk>,
        answer: sendUnaryData<WireSnapshotChunk>,
      ) => {
        const caller = this.#links.get(Number(request.from) as MemberId);
        if (!mayArrive(caller?.profile.name)) return;
        activity.heard();
        handleSnapshotRequest(request, this.#deps, answer);
      },
    };
  }

  #exchange(call: ServerStream, connection: IncomingConnection): void {
    const stream = new IncomingStream(call, {
      ...this.#deps,
      receiver: this.#receiver,
      links: this.#links,
      ...connection,
      ended: () => this.#streams.delete(stream),
    });
    this.#streams.add(stream);
    stream.start();
  }
}

/**
 * Serves one chunk request, if it comes from a member of this cluster and is meant for this
 * node.
 */
function handleSnapshotRequest(
  wire: WireSnapshotRequest,
  { identity, events }: PeerServerDeps,
  answer: sendUnaryData<WireSnapshotChunk>,
): void {
  const reject = (code: status, details: string): void => answer({ code, details });
  let decoded: ReturnType<typeof decodeSnapshotRequest>;
  try {
    decoded = decodeSnapshotRequest(wire);
  } catch (error) {
    if (!(error instanceof MalformedPeerDataError)) throw error;
    return reject(status.INVALID_ARGUMENT, error.message);
  }
  const rejection = rejectionOfSnapshot(identity(), decoded.caller);
  if (rejection !== undefined) return reject(status.FAILED_PRECONDITION, rejection);
  void events.snapshotRequested(decoded.request).then((found) => {
    if (found.kind === "gone") reject(status.NOT_FOUND, found.reason);
    else answer(null, encodeSnapshotChunk(found.chunk));
  });
}
