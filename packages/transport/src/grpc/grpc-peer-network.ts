import { Socket } from "node:net";
import type { Duplex } from "node:stream";
import type { Clock, Logger, MemberId, Random } from "@holdfast/base";
import type { ClientSocket } from "@holdfast/grpc-http2";
import type { LinkFaults } from "../faults/link-faults.ts";
import type { PeerMessage } from "../interface/peer-messages.ts";
import type {
  NodeNetwork,
  PeerEndpoint,
  PeerIdentity,
  PeerTarget,
  SnapshotSource,
} from "../interface/peer-network.ts";
import { parsePeerAddress } from "../peer-address.ts";
import { PeerAddressError } from "../peer-errors.ts";
import { type PeerLimits, resolvePeerLimits } from "../peer-limits.ts";
import type { PeerStats } from "../peer-stats.ts";
import { GrpcSnapshotSource } from "./grpc-snapshot-source.ts";
import { PeerLinks } from "./peer-links.ts";
import { PeerReceiver } from "./peer-receiver.ts";
import { FORWARDING_PREFACE, PeerServer } from "./peer-server.ts";
import { dialWithTls, type PeerTls } from "./peer-tls.ts";
import { sendHello } from "./send-hello.ts";
import { type Dial, dialTcp } from "./tcp-probe.ts";

export interface GrpcPeerNetworkDeps extends PeerEndpoint {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly limits?: Partial<PeerLimits>;
  /**
   * Injects faults into all connections. Without it, the connections use their sockets directly.
   */
  readonly linkFaults?: LinkFaults | undefined;
  /** Without it, the peers are not authenticated. */
  readonly tls?: PeerTls | undefined;
  /** Returns the addresses that the node dials only if a caller announces them. */
  readonly abandonedAddresses?: () => readonly string[];
}

/**
 * The peer network over gRPC. Each node opens the streams that it sends on.
 *
 * Call `listen` before `setPeers`, which starts the dials. No events are emitted after `stop`.
 */
export class GrpcPeerNetwork implements NodeNetwork {
  readonly #deps: GrpcPeerNetworkDeps;
  readonly #limits: PeerLimits;
  readonly #connect: Dial | undefined;
  readonly #links: PeerLinks;
  readonly #sources = new Set<GrpcSnapshotSource>();
  readonly #server: PeerServer;
  #stopping: Promise<void> | undefined;

  constructor(deps: GrpcPeerNetworkDeps) {
    this.#deps = deps;
    this.#limits = resolvePeerLimits(deps.limits);
    const { linkFaults, tls } = deps;
    const dial: Dial | undefined =
      linkFaults &&
      ((address) => linkFaults.connect(parsePeerAddress(address), this.#links.nameAt(address)));
    this.#connect = tls === undefined ? dial : dialWithTls(tls, dial);
    const limited = { ...deps, limits: this.#limits, dial, connect: this.#connect };
    this.#links = new PeerLinks(limited);
    this.#server = new PeerServer(limited, new PeerReceiver(deps, this.#links), this.#links);
  }

  /** The port in use, for an address with port 0. */
  get port(): number | undefined {
    return this.#server.port;
  }

  /**
   * Opens the peer port on a list of addresses, separated by commas.
   *
   * @param serveForwarded Accepts connections from {@link dialForwarding}. Default: closes them.
   * @throws PeerPortTakenError if another process listens there.
   * @throws PeerAddressError if the address is not one of this host.
   */
  listen(address: string, serveForwarded?: (socket: ClientSocket) => void): Promise<void> {
    return this.#server.listen(address, serveForwarded);
  }

  disconnectAll(): void {
    this.#server.endStreams("the node's identity has changed");
    this.#links.removeAll();
  }

  /** Closes the port, ends the streams and closes all connections. */
  stop(): Promise<void> {
    this.#stopping ??= this.#stopAll();
    return this.#stopping;
  }

  setPeers(peers: readonly PeerTarget[]): void {
    this.#links.setPeers(
      peers.flatMap((peer) => {
        const [peerAddress, ...otherAddresses] = [peer.peerAddress, ...(peer.otherAddresses ?? [])]
          .map((list) => this.#dialable(list))
          .filter((list) => list !== "");
        return peerAddress === undefined ? [] : { ...peer, peerAddress, otherAddresses };
      }),
    );
  }

  send(to: MemberId, messages: readonly PeerMessage[]): void {
    if (messages.length > 0) this.#links.get(to)?.send(messages);
  }

  async hello(addresses: string, timeoutMs: number): Promise<PeerIdentity> {
    const { clock, identity, helloIdentity = identity } = this.#deps;
    const dialable = this.#dialable(addresses);
    if (dialable === "") throw new PeerAddressError(`no node has the address "${addresses}"`);
    return sendHello(dialable, helloIdentity(), timeoutMs, {
      clock,
      limits: this.#limits,
      connect: this.#connect,
    });
  }

  /**
   * Opens a separate connection to the peer. Its requests reject while the peer's address is
   * unknown.
   */
  snapshotSource(from: MemberId): SnapshotSource {
    const { identity, clock } = this.#deps;
    const source: GrpcSnapshotSource = new GrpcSnapshotSource({
      address: () => this.#links.get(from)?.address,
      limits: this.#limits,
      clock,
      connect: this.#connect,
      identity,
      closed: () => this.#sources.delete(source),
    });
    this.#sources.add(source);
    return source;
  }

  /**
   * Opens a connection for calls from clients to the member with this name; `undefined` if it is
   * not a peer.
   */
  dialForwarding(name: string): Duplex | undefined {
    const address = this.#links.all.findLast(({ profile }) => profile.name === name)?.address;
    if (address === undefined) return undefined;
    const socket = this.#connect?.(address) ?? dialTcp(address);
    if (socket instanceof Socket) socket.setNoDelay(true);
    socket.write(FORWARDING_PREFACE);
    return socket;
  }

  stats(): readonly PeerStats[] {
    return this.#links.all.map((link) => link.stats());
  }

  #dialable(list: string): string {
    const abandoned = this.#deps.abandonedAddresses?.() ?? [];
    return list
      .split(",")
      .filter((address) => !abandoned.includes(address))
      .join(",");
  }

  async #stopAll(): Promise<void> {
    for (const source of [...this.#sources]) source.close();
    // Closed first, so that closing the incoming streams triggers no redials.
    const links = this.#links.close();
    await Promise.all([this.#server.stop(), links]);
  }
}
