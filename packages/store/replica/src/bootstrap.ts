import {
  assert,
  type Clock,
  type ClusterId,
  crc32c,
  type FeatureLevel,
  hexId,
  isWireId,
  type Logger,
  type MemberId,
  newerBuildMessage,
  OLDEST_LEVEL,
  type Random,
  randomWireId,
  type StoreId,
  skippedReleaseMessage,
} from "@holdfast/base";
import type { MemberProfile, Membership } from "@holdfast/raft";
import type { PeerIdentity, PeerNetwork } from "@holdfast/transport/interface";
import type { ConfiguredNode } from "./peers/configured-node.ts";

/** A store that is a member of a cluster from the beginning. */
export interface Founder {
  readonly name: string;
  readonly storeId: StoreId;
  readonly peerAddress: string;
  readonly clientAddress: string;
  /** The newest feature level that the node reads. */
  readonly readsLevel: FeatureLevel;
  /** Whether it is a standby. Otherwise it votes. */
  readonly isStandby?: boolean | undefined;
}

/** The first membership of a cluster, which writes what all founders read. */
export function bootstrapMembership(
  clusterId: ClusterId,
  founders: readonly Founder[],
): Membership {
  const profiles: MemberProfile[] = founders
    .map(({ name, storeId, peerAddress, clientAddress }) => ({
      id: founderId(clusterId, name, storeId),
      name,
      storeId,
      peerAddress,
      clientAddress,
    }))
    .sort((a, b) => a.id - b.id);
  const standbys = new Set(
    founders.filter(({ isStandby }) => isStandby === true).map(({ storeId }) => storeId),
  );
  const idsOf = (areStandbys: boolean): readonly MemberId[] =>
    profiles.filter(({ storeId }) => standbys.has(storeId) === areStandbys).map(({ id }) => id);
  return {
    voters: idsOf(false),
    outgoing: [],
    learners: idsOf(true),
    learnersNext: [],
    autoLeave: false,
    promotions: [],
    profiles,
    clusterVersion: Math.min(...founders.map(({ readsLevel }) => readsLevel)),
  };
}

/**
 * The member id of a founder: below 2^53, evenly distributed, and different for each store
 * (decision 28).
 */
function founderId(cluster: ClusterId, name: string, store: StoreId): MemberId {
  const text = `${cluster}/${name}/${store}`;
  const bytes = Uint8Array.from(text, (character) => character.charCodeAt(0) & 255);
  const high = crc32c(bytes) >>> 11;
  const low = crc32c(bytes, 0, bytes.length, 0x5eed);
  const id = high * 0x1_0000_0000 + low || 1;
  assert(isWireId(id), "a member id must be a valid wire id");
  return id as MemberId;
}

/**
 * Whether a member belongs to its cluster from the beginning. The ids of later members are random.
 */
export function isFounder(cluster: ClusterId, { id, name, storeId }: MemberProfile): boolean {
  return id === founderId(cluster, name, storeId);
}

export interface BootstrapDeps {
  readonly self: Founder;
  /** All nodes of the cluster file, including this one. */
  readonly nodes: readonly ConfiguredNode[];
  readonly network: Pick<PeerNetwork, "hello">;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  /** Whether to create a cluster from the nodes that answer, without waiting for the others. */
  readonly bootstrap: boolean;
  /** Whether the cluster exists already, so that this node must never create one. */
  readonly mustJoin?: boolean | undefined;
  /**
   * Runs before this node creates a cluster. Resolves with a reason to wait, if there is one, and
   * rejects if the cluster must not start empty.
   */
  readonly checkBootstrap?: (() => Promise<string | undefined>) | undefined;
  /**
   * The former store of this node was corrupted. Its cluster must not be replaced by an empty one.
   */
  readonly isRebuilt: boolean;
  /** Called whenever the reason for waiting changes. */
  waiting(reason: string): void;
}

/** The cluster that this node belongs to from now on. */
export interface JoinedCluster {
  readonly clusterId: ClusterId;
  /** A membership that contains this node. */
  readonly membership: Membership;
}

const HELLO_TIMEOUT_MS = 1000;
const ROUND_MS = 100;
const CHECK_AGAIN_MS = 1000;

interface Answer {
  readonly node: ConfiguredNode;
  /** `undefined` if the node did not respond. */
  readonly identity: PeerIdentity | undefined;
}

/**
 * Makes an uninitialized node a member of a cluster (decision 28). The node with the smallest name
 * creates a cluster, but only after *all* nodes of the cluster file have answered that they are
 * uninitialized, unless an operator sets `bootstrap`. So two wiped nodes of three cannot create an
 * empty cluster: the third node either does not respond, or names its cluster, which the wiped
 * nodes then join (decision 8).
 */
export class Bootstrap {
  readonly #deps: BootstrapDeps;
  #isStopped = false;
  #reason = "";
  /** Members of the cluster at addresses that the cluster file does not contain. */
  #otherMembers: readonly ConfiguredNode[] = [];
  #cluster: ClusterId | undefined;
  /** The state of {@link BootstrapDeps.checkBootstrap}. */
  #check: "pending" | "due" | "passed";

  constructor(deps: BootstrapDeps) {
    this.#deps = deps;
    this.#check = deps.checkBootstrap === undefined ? "passed" : "pending";
  }

  /** Resolves when this node belongs to a cluster, or with `undefined` when stopped. */
  async run(): Promise<JoinedCluster | undefined> {
    while (!this.#isStopped) {
      const joined = this.#review(await this.#sendHellos());
      if (joined !== undefined) return joined;
      // The check may be slow, so another round of responses follows it.
      await (this.#check === "due" ? this.#runCheck() : this.#pause(ROUND_MS));
    }
    return undefined;
  }

  stop(): void {
    this.#isStopped = true;
  }

  async #runCheck(): Promise<void> {
    const reason = await this.#deps.checkBootstrap?.();
    this.#check = reason === undefined ? "passed" : "pending";
    if (reason === undefined || this.#isStopped) return;
    this.#keepWaiting(reason);
    await this.#pause(CHECK_AGAIN_MS);
  }

  #sendHellos(): Promise<readonly Answer[]> {
    const { nodes, self, network } = this.#deps;
    // The leader, which admits nodes, may be a member that the file does not contain.
    const others = [...nodes, ...this.#otherMembers].filter(({ name }) => name !== self.name);
    return Promise.all(
      others.map((node) =>
        network.hello(node.peerAddress, HELLO_TIMEOUT_MS).then(
          (identity): Answer => ({ node, identity }),
          (): Answer => ({ node, identity: undefined }),
        ),
      ),
    );
  }

  #review(all: readonly Answer[]): JoinedCluster | undefined {
    const responses = all.filter((response) => this.#isRelevant(response));
    const wrong = responses.find(
      ({ node, identity }) => identity !== undefined && identity.name !== node.name,
    );
    if (wrong !== undefined) {
      const { node, identity } = wrong;
      return this.#keepWaiting(
        `${node.peerAddress} should be ${node.name}, but is ${identity?.name}: correct the cluster file`,
      );
    }
    const members = responses.flatMap(({ identity }) =>
      identity?.clusterId === undefined ? [] : [identity],
    );
    if (members.length > 0) return this.#join(members);
    if (this.#deps.mustJoin) {
      return this.#keepWaiting("no member of the existing cluster is responding");
    }
    const silent = responses.filter(({ identity }) => identity === undefined);
    if (silent.length > 0 && !this.#deps.bootstrap) {
      return this.#keepWaiting(
        `bootstrap requires a response from every node in the cluster file; no response from ${silent.map(({ node }) => `${node.name} (${node.peerAddress})`).join(", ")}`,
      );
    }
    return this.#create(responses, silent.length > 0);
  }

  /**
   * The nodes of the file always count. A member from another node's membership counts only if it
   * is still at that address.
   */
  #isRelevant({ node, identity }: Answer): boolean {
    if (identity === undefined || this.#deps.nodes.includes(node)) return true;
    return identity.name === node.name && identity.clusterId === this.#cluster;
  }

  #join(members: readonly PeerIdentity[]): JoinedCluster | undefined {
    const { self } = this.#deps;
    const clusters = new Set(members.map(({ clusterId }) => clusterId));
    if (clusters.size > 1) {
      const found = members
        .map(
          ({ name, clusterId }) =>
            `${name}: ${clusterId === undefined ? "none" : hexId(clusterId)}`,
        )
        .join(", ");
      return this.#keepWaiting(
        `the nodes in the cluster file belong to different clusters (${found}): correct the file`,
      );
    }
    const [first] = members;
    if (first?.clusterId === undefined) return undefined;
    const written = Math.max(...members.map(({ membership }) => membership?.clusterVersion ?? 0));
    const { readsLevel } = self;
    if (written > readsLevel) return this.#keepWaiting(newerBuildMessage(readsLevel, written));
    this.#otherMembers = this.#notInFile(members);
    this.#cluster = first.clusterId;
    const { name, storeId } = self;
    const admitting = members.find(
      ({ membership, membershipCommitted }) =>
        membershipCommitted && membership?.profiles.some((profile) => profile.storeId === storeId),
    );
    if (admitting?.membership !== undefined) {
      return { clusterId: first.clusterId, membership: admitting.membership };
    }
    const isNameKnown = members.some(({ membership }) =>
      membership?.profiles.some((profile) => profile.name === name),
    );
    return this.#keepWaiting(
      !isNameKnown
        ? `cluster ${hexId(first.clusterId)} has no member ${name}: add it there first`
        : `cluster ${hexId(first.clusterId)} has ${name} registered with a different store: the local store is empty, so this node will not vote or serve until it is admitted`,
    );
  }

  #notInFile(members: readonly PeerIdentity[]): readonly ConfiguredNode[] {
    const { nodes } = this.#deps;
    const others = new Map<string, ConfiguredNode>();
    for (const { membership } of members) {
      for (const { name, peerAddress, clientAddress } of membership?.profiles ?? []) {
        const isInFile = nodes.some((node) => node.peerAddress === peerAddress);
        if (!isInFile && name !== "") others.set(name, { name, peerAddress, clientAddress });
      }
    }
    return [...others.values()];
  }

  /** Call this when all nodes that have answered are uninitialized. */
  #create(responses: readonly Answer[], isIncomplete: boolean): JoinedCluster | undefined {
    const { self, random, logger, isRebuilt } = this.#deps;
    const former = isRebuilt
      ? self.name
      : responses.find(({ identity }) => identity?.isRebuilt)?.node.name;
    if (former !== undefined) {
      return this.#keepWaiting(
        `${former} was a member of a cluster, and no other node has its data: refusing to bootstrap a new cluster. ` +
          `The former store of ${former} is in the subdirectory "damaged" of its data directory`,
      );
    }
    const others = responses.flatMap(({ node, identity }) =>
      identity === undefined
        ? []
        : [
            {
              ...node,
              clientAddress: node.clientAddress || identity.clientAddress,
              storeId: identity.storeId,
              readsLevel: identity.readsLevel,
            },
          ],
    );
    const founders = [self, ...others].sort((a, b) => (a.name < b.name ? -1 : 1));
    const [first] = founders;
    const old = founders.find(({ readsLevel }) => readsLevel < OLDEST_LEVEL);
    if (old !== undefined)
      return this.#keepWaiting(skippedReleaseMessage(old.name, old.readsLevel));
    if (founders.every(({ isStandby }) => isStandby === true)) {
      return this.#keepWaiting("only standbys are responding, but a cluster requires a voter");
    }
    // If some nodes did not respond, only a node that was started with --bootstrap gets here.
    if (first !== undefined && first.name !== self.name && !isIncomplete) {
      return this.#keepWaiting(`${first.name} is bootstrapping the cluster`);
    }
    if (this.#check !== "passed") {
      this.#check = "due";
      return undefined;
    }
    const clusterId = randomWireId(random) as ClusterId;
    const membership = bootstrapMembership(clusterId, founders);
    logger.info(
      { code: "cluster-formed", clusterId, members: founders.map(({ name }) => name) },
      "cluster formed",
    );
    return { clusterId, membership };
  }

  #keepWaiting(reason: string): undefined {
    if (reason === this.#reason) return;
    this.#reason = reason;
    this.#deps.logger.info({ code: "waiting-for-cluster", reason }, "uninitialized: waiting");
    this.#deps.waiting(reason);
  }

  #pause(ms: number): Promise<void> {
    return new Promise((resume) => {
      this.#deps.clock.timer(ms, resume);
    });
  }
}
