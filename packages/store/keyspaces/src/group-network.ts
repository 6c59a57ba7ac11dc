import type { ClusterId, MemberId, Millis } from "@holdfast/base";
import { COUNT, MEMBER_ID, type PeerRequest, type Replica } from "@holdfast/replica";
import type {
  KeyspaceMessage,
  PeerIdentity,
  PeerMessage,
  PeerNetwork,
  SnapshotSource,
} from "@holdfast/transport/interface";
import { z } from "zod";
import { KEYSPACE_ID, STORE_ID } from "./catalogue.ts";
import type { KeyspaceHost } from "./keyspace-host.ts";
import type { LinkedNode, NodeLinks } from "./node-links.ts";
import { BOOT_ID } from "./reports.ts";

type SentIdentity = Omit<PeerIdentity, "membership"> & {
  readonly membership: Uint8Array | undefined;
};

const IDENTITY: z.ZodType<SentIdentity> = z.object({
  name: z.string(),
  storeId: STORE_ID,
  bootId: BOOT_ID,
  clusterId: z.union([KEYSPACE_ID, z.undefined()]),
  memberId: z.union([MEMBER_ID, z.undefined()]),
  membership: z.union([z.instanceof(Uint8Array), z.undefined()]),
  membershipCommitted: z.boolean(),
  membershipConfirmed: z.boolean(),
  readsLevel: COUNT,
  isRebuilt: z.boolean(),
  heartbeatMs: z.number(),
  electionTimeoutMs: z.number(),
  peerAddress: z.string(),
  clientAddress: z.string(),
});

/** `Hello` between two replicas of a keyspace. */
export const HELLO: PeerRequest<
  { readonly keyspace: ClusterId; readonly caller: SentIdentity },
  SentIdentity
> = {
  name: "keyspace-hello",
  request: z.object({ keyspace: KEYSPACE_ID, caller: IDENTITY }),
  response: IDENTITY,
};

/**
 * The network of one replica of a keyspace. It opens no connections: a peer counts as connected
 * while its node is connected and reports that the peer runs. The address of a peer is the name of
 * its node.
 */
export class GroupNetwork implements PeerNetwork {
  readonly #keyspace: ClusterId;
  readonly #replica: Replica;
  readonly #links: NodeLinks;
  readonly #host: KeyspaceHost;
  #connected = new Map<MemberId, LinkedNode>();
  /** The last peer on each node, by the node's id. */
  readonly #lastPeers = new Map<MemberId, MemberId>();
  #self: MemberId | undefined;

  constructor(keyspace: ClusterId, replica: Replica, links: NodeLinks, host: KeyspaceHost) {
    this.#keyspace = keyspace;
    this.#replica = replica;
    this.#links = links;
    this.#host = host;
  }

  /** The reports name the peers. This call only shows that the replica has become a member. */
  setPeers(): void {
    this.#self = this.#replica.responder().memberId;
    this.#host.eventLoop.defer(() => this.linksChanged());
  }

  send(to: MemberId, messages: readonly PeerMessage[]): void {
    const node = this.#connected.get(to);
    if (node !== undefined) this.#links.send(node.id, this.#keyspace, to, messages);
  }

  async hello(node: string, timeoutMs: Millis): Promise<PeerIdentity> {
    const request = { keyspace: this.#keyspace, caller: this.#identity() };
    return this.#decoded(await this.#links.request(node, HELLO, request, timeoutMs));
  }

  snapshotSource(from: MemberId): SnapshotSource {
    return this.#links.snapshotSource(this.#keyspace, () => this.#connected.get(from)?.id);
  }

  received({ to, message }: KeyspaceMessage): void {
    // The message may be for a former store of this node.
    if (to === this.#self) this.#replica.events.received([message]);
  }

  async helloReceived(caller: SentIdentity): Promise<SentIdentity> {
    const membershipConfirmed = await this.#replica.events.identityRequested(this.#decoded(caller));
    return { ...this.#identity(), membershipConfirmed };
  }

  /** Call this after a report, and when a node connects or disconnects. */
  linksChanged(): void {
    if (this.#self === undefined) return;
    const { events } = this.#replica;
    const before = this.#connected;
    this.#connected = new Map();
    for (const [name, { member }] of this.#links.group(this.#keyspace).replicas) {
      const node = this.#links.named(name);
      if (member && node && name !== this.#host.self.name) this.#connected.set(member.id, node);
    }
    for (const [peer, { name }] of before) {
      if (this.#connected.has(peer)) continue;
      events.disconnected(peer);
      // Its own node says that the peer has stopped, so an election need not wait for a timeout.
      if (this.#links.named(name)?.report !== undefined) events.gone(peer);
    }
    for (const [peer, node] of this.#connected) {
      this.#lastPeers.set(node.id, peer);
      if (!before.has(peer)) events.connected(peer, node, node.name);
    }
  }

  /** Call this when the process of a node has ended. */
  nodeGone(node: MemberId): void {
    const peer = this.#lastPeers.get(node);
    this.#lastPeers.delete(node);
    if (peer !== undefined && !this.#connected.has(peer)) this.#replica.events.gone(peer);
  }

  #identity(): SentIdentity {
    const { membership, ...others } = this.#replica.identity();
    return { ...others, membership: membership && this.#host.membershipCodec.encode(membership) };
  }

  #decoded({ membership, ...others }: SentIdentity): PeerIdentity {
    return { ...others, membership: membership && this.#host.membershipCodec.decode(membership) };
  }
}
