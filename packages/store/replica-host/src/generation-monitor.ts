import { type ClusterId, hexId, type Millis, RepeatedTask } from "@holdfast/base";
import {
  decodeGeneration,
  type Generation,
  isRestore,
  type KnownCatalogue,
  type NodeLinks,
  replaces,
  type SystemGroup,
} from "@holdfast/keyspaces";
import { isReserved, type Membership } from "@holdfast/raft";
import { majority, NoLeaderError, otherAddressesOf } from "@holdfast/replica";
import type { NodeNetwork, PeerIdentity } from "@holdfast/transport/interface";
import type { NodeDeps } from "./node-deps.ts";

/** The interval and the timeout of the requests to disconnected members, in ms. */
const ASK_MS: Millis = 1_000;

/**
 * Compares the generation of this node with those of others (decision 73). The node enters a later
 * one that includes it, and is superseded by one that does not.
 *
 * Only a *response* can supersede a node, because it comes from an address that the node has for
 * its cluster. A caller may be a copy that somebody has forced or restored elsewhere.
 */
export class GenerationMonitor {
  readonly #system: SystemGroup;
  readonly #links: NodeLinks;
  readonly #catalogue: KnownCatalogue;
  readonly #deps: NodeDeps;
  readonly #steps: RepeatedTask;
  #isAsking = false;

  constructor(system: SystemGroup, links: NodeLinks, catalogue: KnownCatalogue, deps: NodeDeps) {
    this.#system = system;
    this.#links = links;
    this.#catalogue = catalogue;
    this.#deps = deps;
    this.#steps = new RepeatedTask(deps.clock, async () => {
      await this.ask(system.membership);
      this.#isAsking = this.#disconnected(system.membership).length > 0;
      return this.#isAsking ? ASK_MS : undefined;
    });
    links.onChange(() => {
      if (this.#isAsking || this.#disconnected(system.membership).length === 0) return;
      this.#isAsking = true;
      // Most connections return sooner, and a failover needs the time.
      this.#steps.wake(ASK_MS);
    });
  }

  /** Why the node serves no keyspace; `undefined` unless it is superseded. */
  get supersededReason(): string | undefined {
    const { successor } = this.#system.generation;
    if (successor === undefined) return undefined;
    const next = decodeGeneration(successor);
    const how =
      next === undefined || next.cluster === (this.#cluster ?? next.cluster)
        ? "recovered without it"
        : `restored as cluster ${hexId(next.cluster)}`;
    return `this node is not serving any keyspace, because its cluster was ${how}. Keep its directory: it may hold writes that the cluster is missing. See docs/guides/troubleshoot.md#nodes-that-return`;
  }

  /**
   * Returns a network whose `hello` compares the generations, and hides the nodes of former ones.
   */
  guard(network: NodeNetwork): NodeNetwork {
    return {
      setPeers: (peers) => network.setPeers(peers),
      send: (to, messages) => network.send(to, messages),
      snapshotSource: (from) => network.snapshotSource(from),
      disconnectAll: () => network.disconnectAll(),
      hello: async (address, timeoutMs) => {
        const other = await network.hello(address, timeoutMs);
        await this.#responded(other);
        // A member must see another cluster, to report that it may have the wrong directory.
        const { clusterId = other.clusterId } = this.#system.replica.status();
        if (this.#isFormer(other) && (clusterId === other.clusterId || this.#system.isAbsent))
          throw new NoLeaderError(`${other.name} predates a recovery or restore`);
        return other;
      },
    };
  }

  /** Handles the `Hello` of another node. Returns whether `default` may act on it. */
  async calledBy(caller: PeerIdentity): Promise<boolean> {
    const theirs = decodeGeneration(caller.generation);
    if (theirs !== undefined && this.#isSurvivor(theirs))
      await this.#system.generation.enter(theirs);
    const { generation, clusterId } = this.#system.identity();
    return (
      caller.generation === generation ||
      (generation === undefined && theirs?.cluster !== clusterId)
    );
  }

  /** Sends `Hello` to the members that are not connected. Never rejects. */
  async ask(membership: Membership): Promise<void> {
    const { network, generation } = this.#system;
    const found = await Promise.all(
      this.#disconnected(membership).map(async (profile) => {
        const addresses = [profile.peerAddress, ...otherAddressesOf(profile, this.#deps.nodes)];
        const other = await Promise.any(
          addresses.map((address) => network.hello(address, ASK_MS)),
        ).catch(() => undefined);
        const theirs = other && this.#generationOf(other);
        const isRestored = theirs?.restoredFrom !== undefined && theirs.cluster !== this.#cluster;
        // A later restore may have taken only some machines of an earlier one so far.
        const own = generation.current?.at;
        const isLater = isRestored && own !== 0 && theirs.at > (own ?? 0);
        return isLater && membership.voters.includes(profile.id) ? [theirs] : [];
      }),
    );
    // After a second restore, the new cluster no longer names this one as its source.
    const [restored, ...more] = found.flat();
    if (restored !== undefined && 1 + more.length >= majority(membership.voters.length))
      await generation.supersede(restored).catch(() => undefined);
  }

  stop(): void {
    void this.#steps.stop();
  }

  get #cluster(): ClusterId | undefined {
    const { storage } = this.#deps;
    const { clusterId = this.#system.identity().clusterId } = this.#system.replica.identity();
    return clusterId ?? (storage.isLocked ? storage.identity().clusterId : undefined);
  }

  #disconnected({ profiles }: Membership): Membership["profiles"] {
    return profiles
      .filter((one) => !isReserved(one) && !this.#system.generation.isLost(one))
      .filter(({ name }) => name !== this.#deps.self.name && this.#links.named(name) === undefined);
  }

  /**
   * Ignores another restored cluster until it has had a quorum. An operator may have restored the
   * directory of a single member by mistake.
   */
  #generationOf({
    generation,
    clusterId,
    membershipConfirmed,
  }: PeerIdentity): Generation | undefined {
    const theirs = decodeGeneration(generation);
    const isOtherRestore =
      theirs && isRestore(theirs) && clusterId !== undefined && clusterId !== this.#cluster;
    return isOtherRestore && !membershipConfirmed ? undefined : theirs;
  }

  async #responded(other: PeerIdentity): Promise<void> {
    const known = this.#system.generation;
    const theirs = this.#generationOf(other);
    if (theirs === undefined || this.#isFormer(other)) return;
    const isEmpty = this.#cluster === undefined && this.#catalogue.current.version === 0;
    if (isEmpty) return other.clusterId === theirs.cluster ? known.enter(theirs) : undefined;
    if (!replaces(theirs, this.#cluster ?? known.current?.cluster ?? theirs.cluster, known.current))
      return;
    const isMember = (storeId: string): boolean =>
      other.membership?.profiles.some((one) => one.storeId === storeId) === true &&
      theirs.lost.every((one) => one.storeId !== storeId);
    const belongs = this.#isSurvivor(theirs) || (known.isUnknown && this.#stores.some(isMember));
    return belongs ? known.enter(theirs) : known.supersede(theirs);
  }

  /** A node whose store of `default` is being replaced has two. */
  get #stores(): readonly string[] {
    return [this.#system.identity().storeId, this.#system.replica.identity().storeId];
  }

  #isSurvivor(generation: Generation): boolean {
    const { cluster, survivors } = generation;
    // A restored cluster has had no earlier generation, so this node has only lost its file.
    if (isRestore(generation)) return cluster === this.#cluster;
    return survivors.some((store) => this.#stores.includes(store));
  }

  #isFormer({ clusterId, generation }: PeerIdentity): boolean {
    const { current, successor } = this.#system.generation;
    if (successor !== undefined) return true;
    return (
      current !== undefined &&
      clusterId !== undefined &&
      replaces(current, clusterId, decodeGeneration(generation))
    );
  }
}
