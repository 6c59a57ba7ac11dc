import { type MemberId, messageOf } from "@holdfast/base";
import { profileOfCaller, UNKNOWN_PEERS_MAX } from "../handshake.ts";
import type { PeerIdentity, PeerTarget } from "../interface/peer-network.ts";
import { parsePeerAddress } from "../peer-address.ts";
import { PeerLink, type PeerLinkDeps } from "./peer-link.ts";

/**
 * The links to all peers: the members that the replica names, and callers that are not in this
 * node's membership, as long as they have a stream open.
 */
export class PeerLinks {
  readonly #deps: PeerLinkDeps;
  readonly #links = new Map<MemberId, PeerLink>();
  /** Callers that are not in this node's membership. */
  readonly #unknownPeers = new Set<MemberId>();
  /** The members that have streams open to this node, with the number of their streams. */
  readonly #callers = new Map<
    MemberId,
    { readonly identity: PeerIdentity; readonly open: number }
  >();
  #isClosed = false;

  constructor(deps: PeerLinkDeps) {
    this.#deps = deps;
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  get all(): readonly PeerLink[] {
    return [...this.#links.values()];
  }

  get(id: MemberId | undefined): PeerLink | undefined {
    return id === undefined ? undefined : this.#links.get(id);
  }

  /** The name of the member with this address; `undefined` if it has no link. */
  nameAt(address: string): string | undefined {
    const link = this.all.find(
      (one) => one.address === address || one.profile.peerAddress === address,
    );
    return link?.profile.name;
  }

  setPeers(peers: readonly PeerTarget[]): void {
    if (this.#isClosed) return;
    const own = this.#deps.identity().memberId;
    const wanted = new Map(peers.filter(({ id }) => id !== own).map((peer) => [peer.id, peer]));
    for (const [id, link] of this.#links) {
      const peer = wanted.get(id);
      if (peer === undefined && this.#unknownPeers.has(id)) continue;
      this.#unknownPeers.delete(id);
      if (peer?.storeId === link.profile.storeId) link.update(peer);
      else this.#remove(link);
    }
    for (const peer of wanted.values()) {
      if (this.#links.has(peer.id)) continue;
      this.#add(peer);
      // While a node catches up, it applies old memberships. They may have an old address of a
      // connected member, so the link first tries the address that the member announced.
      const caller = this.#callers.get(peer.id);
      if (caller !== undefined) this.get(peer.id)?.introducedItself(caller.identity);
    }
  }

  /** Call this when a caller has opened a stream. */
  streamOpened(caller: PeerIdentity): void {
    this.#countStreams(caller, 1);
    this.addUnknownPeer(caller);
    this.get(caller.memberId)?.introducedItself(caller);
  }

  /** Call this when a caller's stream has ended; `broken` unless both sides ended it. */
  streamEnded(caller: PeerIdentity, broken: boolean): void {
    const wasLast = this.#countStreams(caller, -1) === 0;
    const link = this.get(caller.memberId);
    if (link === undefined) return;
    if (wasLast && this.#unknownPeers.delete(link.profile.id)) this.#remove(link);
    else if (broken) link.incomingStreamBroke(caller.bootId);
  }

  /** Connects to a caller that is not in this node's membership, so that it gets responses. */
  addUnknownPeer(caller: PeerIdentity): void {
    if (this.#isClosed || this.get(caller.memberId) !== undefined) return;
    const peer = profileOfCaller(caller);
    if (peer === undefined || this.#unknownPeers.size >= UNKNOWN_PEERS_MAX) return;
    this.#unknownPeers.add(peer.id);
    this.#add(peer);
  }

  removeAll(): void {
    this.#unknownPeers.clear();
    for (const link of this.all) this.#remove(link);
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    const links = this.all;
    this.#links.clear();
    await Promise.all(links.map((link) => link.close()));
  }

  #add(peer: PeerTarget): void {
    try {
      peer.peerAddress.split(",").forEach(parsePeerAddress);
    } catch (error) {
      const fields = { peer: peer.name, reason: messageOf(error) };
      this.#deps.logger.error(fields, "cannot connect to peer");
      return;
    }
    const link = new PeerLink(peer, this.#deps);
    this.#links.set(peer.id, link);
    link.dial();
  }

  #remove(link: PeerLink): void {
    this.#links.delete(link.profile.id);
    void link.close();
  }

  /** Updates the number of the caller's open streams and returns it. */
  #countStreams(identity: PeerIdentity, change: 1 | -1): number {
    const { memberId } = identity;
    if (memberId === undefined) return 0;
    const open = (this.#callers.get(memberId)?.open ?? 0) + change;
    if (open > 0) this.#callers.set(memberId, { identity, open });
    else this.#callers.delete(memberId);
    return open;
  }
}
