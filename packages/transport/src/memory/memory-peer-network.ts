import { setMaxListeners } from "node:events";
import type { BootId, MemberId } from "@holdfast/base";
import { isAddressed, profileOfCaller, UNKNOWN_PEERS_MAX, wantsResponse } from "../handshake.ts";
import type { PeerMessage, SnapshotReply, SnapshotRequest } from "../interface/peer-messages.ts";
import type {
  NodeNetwork,
  PeerEndpoint,
  PeerEvents,
  PeerIdentity,
  PeerTarget,
  SnapshotSource,
} from "../interface/peer-network.ts";
import { PeerAddresses } from "../peer-address.ts";

/** One process on a {@link MemoryPeerHub}. */
export interface MemoryPeerDeps extends PeerEndpoint {
  /** The address for other processes. */
  readonly address: string;
  /**
   * Runs incoming events in the process: now, later or never.
   *
   * @default now
   */
  readonly run?: (task: () => void) => void;
}

/** The methods of the hub that a network uses. */
export interface MemoryWire {
  refresh(): void;
  /** The network of a member that is connected to `called`. */
  callerOf(called: MemoryPeerNetwork, id: MemberId): MemoryPeerNetwork | undefined;
  deliver(from: MemoryPeerNetwork, to: MemoryPeerNetwork, messages: readonly PeerMessage[]): void;
  hello(from: MemoryPeerNetwork, address: string, timeoutMs: number): Promise<PeerIdentity>;
  askSnapshot(
    from: MemoryPeerNetwork,
    address: string,
    question: MemorySnapshotRequest,
  ): Promise<SnapshotReply>;
}

/** A request for a snapshot chunk. */
export interface MemorySnapshotRequest {
  readonly request: SnapshotRequest;
  readonly timeoutMs: number;
  /** Aborted when the requester closes its connection. */
  readonly closed: AbortSignal;
}

/** The state of the connection to one peer. */
export interface MemoryLink {
  profile: PeerTarget;
  readonly addresses: PeerAddresses;
  /** The peer's network while connected. */
  connectedTo: MemoryPeerNetwork | undefined;
  /** The {@link MemoryPeerNetwork.generation} of that network at the handshake. */
  generation: number;
  /** The peer's last known process. */
  bootId: BootId | undefined;
  goneReported: boolean;
  /**
   * The peer is not in this node's membership. The link stays as long as the peer is connected to
   * this node.
   */
  isUnknown: boolean;
}

/**
 * An in-memory peer network with the same guarantees as the one over gRPC: `send` delivers nothing
 * synchronously, messages keep their order, and the same handshake admits connections.
 * Created by a `MemoryPeerHub`.
 */
export class MemoryPeerNetwork implements NodeNetwork {
  /** Counts the calls of {@link disconnectAll}. Earlier connections carry no messages. */
  generation = 0;
  readonly #wire: MemoryWire;
  readonly #deps: MemoryPeerDeps;
  readonly #links = new Map<MemberId, MemoryLink>();
  #memberId: MemberId | undefined;
  #running = true;

  constructor(wire: MemoryWire, deps: MemoryPeerDeps) {
    this.#wire = wire;
    this.#deps = deps;
  }

  get address(): string {
    return this.#deps.address;
  }

  /** Whether the process is alive. */
  get running(): boolean {
    return this.#running;
  }

  get links(): ReadonlyMap<MemberId, MemoryLink> {
    return this.#links;
  }

  get identity(): PeerIdentity {
    return this.#deps.identity();
  }

  get helloIdentity(): PeerIdentity {
    return this.#deps.helloIdentity?.() ?? this.identity;
  }

  disconnectAll(): void {
    this.generation++;
    this.#memberId = undefined;
    for (const id of [...this.#links.keys()]) this.forget(id);
    this.#wire.refresh();
  }

  /** `undefined` until the process is a member. Then fixed until {@link disconnectAll}. */
  get memberId(): MemberId | undefined {
    this.#memberId ??= this.identity.memberId;
    return this.#memberId;
  }

  /** Runs a task in the process if it is alive. */
  run(task: () => void): void {
    const { run = (now) => now() } = this.#deps;
    run(() => {
      if (this.#running) task();
    });
  }

  get events(): PeerEvents {
    return this.#deps.events;
  }

  setPeers(peers: readonly PeerTarget[]): void {
    if (!this.#running) return;
    const own = this.memberId;
    const wanted = new Map(peers.filter(({ id }) => id !== own).map((peer) => [peer.id, peer]));
    for (const [id, link] of this.#links) {
      const peer = wanted.get(id);
      if (peer === undefined && link.isUnknown) continue;
      link.isUnknown = false;
      if (peer?.storeId !== link.profile.storeId) this.forget(id);
      else {
        link.profile = peer;
        link.addresses.setKnown(peer);
      }
    }
    for (const profile of wanted.values()) {
      if (this.#links.has(profile.id)) continue;
      const link = this.#link(profile, false);
      // While a node catches up, it applies old memberships. They may have an old address of a
      // connected member, so the link first tries the address that the member announced.
      const caller = this.#wire.callerOf(this, profile.id);
      if (caller !== undefined) link.addresses.announce(caller.identity.peerAddress);
    }
    this.#wire.refresh();
  }

  /**
   * Call this when a peer has connected to this node. Connects back to the address that it
   * announces.
   */
  welcome(caller: PeerIdentity): void {
    const known = caller.memberId === undefined ? undefined : this.#links.get(caller.memberId);
    if (known !== undefined) this.#introducedItself(caller, known);
    const peer = profileOfCaller(caller);
    if (peer === undefined || this.#links.has(peer.id) || this.#unknownPeers >= UNKNOWN_PEERS_MAX)
      return;
    this.#link(peer, true);
    this.#wire.refresh();
  }

  #introducedItself({ bootId, peerAddress }: PeerIdentity, link: MemoryLink): void {
    const isNewPlace = !link.addresses.all.includes(peerAddress);
    link.addresses.announce(peerAddress);
    const isAnother = link.connectedTo !== undefined && link.bootId !== bootId;
    if (isAnother) {
      link.connectedTo = undefined;
      this.run(() => this.events.disconnected(link.profile.id));
    }
    if (isNewPlace || isAnother) this.#wire.refresh();
  }

  /** Removes a peer and disconnects from it. */
  forget(id: MemberId): void {
    const isConnected = this.#links.get(id)?.connectedTo !== undefined;
    this.#links.delete(id);
    if (isConnected) this.run(() => this.events.disconnected(id));
  }

  get #unknownPeers(): number {
    return [...this.#links.values()].filter(({ isUnknown }) => isUnknown).length;
  }

  #link(profile: PeerTarget, isUnknown: boolean): MemoryLink {
    const connectedTo = undefined;
    const bootId = undefined;
    const addresses = new PeerAddresses(profile);
    const link = {
      profile,
      addresses,
      connectedTo,
      generation: 0,
      bootId,
      goneReported: false,
      isUnknown,
    };
    this.#links.set(profile.id, link);
    return link;
  }

  send(to: MemberId, messages: readonly PeerMessage[]): void {
    const { connectedTo: target, generation } = this.#links.get(to) ?? {};
    if (
      this.#running &&
      target !== undefined &&
      target.generation === generation &&
      messages.length > 0
    ) {
      this.#wire.deliver(this, target, messages);
    }
  }

  hello(address: string, timeoutMs: number): Promise<PeerIdentity> {
    return this.#wire.hello(this, address, timeoutMs);
  }

  snapshotSource(from: MemberId): SnapshotSource {
    let address = "nowhere";
    const closing = new AbortController();
    // Each pipelined request has a listener. The fetcher limits their number.
    setMaxListeners(0, closing.signal);
    return {
      request: (request, timeoutMs) => {
        address = this.#links.get(from)?.addresses.current ?? address;
        const question = { request, timeoutMs, closed: closing.signal };
        return this.#wire.askSnapshot(this, address, question);
      },
      close: () => closing.abort(),
    };
  }

  /** Receives messages from the hub. */
  take(from: MemoryPeerNetwork, messages: readonly PeerMessage[]): void {
    if (!this.#running) return;
    const sender = from.memberId;
    const own = this.memberId;
    const mine = messages.filter((message) => isAddressed(message, sender, own));
    const isKnown = sender !== undefined && this.#links.has(sender);
    if (!isKnown && mine.some(wantsResponse)) this.welcome(from.identity);
    if (mine.length > 0) this.events.received(mine);
  }

  /** Kills the process; the hub informs the others. */
  end(): void {
    this.#running = false;
    this.#links.clear();
  }
}
