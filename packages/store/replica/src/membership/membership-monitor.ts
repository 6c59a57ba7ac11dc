import {
  type Clock,
  type ClusterId,
  hexId,
  type Logger,
  type MemberId,
  type Millis,
  RepeatedTask,
} from "@holdfast/base";
import type { Membership } from "@holdfast/raft";
import type { PeerIdentity, PeerNetwork } from "@holdfast/transport/interface";
import type { CoreLoop } from "../consensus/core-loop.ts";
import { type ConfiguredNode, otherAddressesOf } from "../peers/configured-node.ts";
import { majority } from "./plan-change.ts";
import type { OwnMembership } from "./removal.ts";

export interface MembershipMonitorDeps {
  readonly self: MemberId;
  readonly core: Pick<CoreLoop, "leader" | "status">;
  readonly own: Pick<OwnMembership, "membershipToAsk">;
  readonly clusterId: ClusterId;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly network: Pick<PeerNetwork, "hello">;
  /** All nodes of the cluster file. */
  readonly nodes: readonly ConfiguredNode[];
  /** The interval of the requests, in ms. */
  readonly everyMs: Millis;
  removed(): void;
  /** Called when {@link MembershipMonitor.foreignReason} has changed. */
  changed(): void;
}

/** The identity of the node at the address of the member `expected`. */
interface Answer extends PeerIdentity {
  readonly expected: MemberId;
}

/**
 * While this member knows no leader, asks the nodes at the addresses of the other members for their
 * identity, because the leader may send it nothing:
 *
 * - It was removed while it was down or disconnected (decision 8). It believes a single node that
 *   has confirmed its membership,
 * and otherwise a quorum.
 * - Its data directory is that of another cluster (decision 28).
 */
export class MembershipMonitor {
  readonly #deps: MembershipMonitorDeps;
  readonly #task: RepeatedTask;
  #isStopped = false;
  /** Whether a member of this cluster has responded, or was the leader, since the start. */
  #hasReachedCluster = false;
  #foreignReason: string | undefined;
  #settle: () => void = () => undefined;
  /** Resolves when a member of this cluster has responded, or all first requests have ended. */
  readonly settled: Promise<void>;

  constructor(deps: MembershipMonitorDeps) {
    this.#deps = deps;
    this.#task = new RepeatedTask(deps.clock, async () => {
      await this.#review();
      this.#settle();
      return deps.core.leader === undefined || !this.#hasReachedCluster ? deps.everyMs : undefined;
    });
    this.settled = new Promise((resolve) => {
      this.#settle = resolve;
    });
  }

  /** Why this node must not answer from its data: the other nodes belong to another cluster. */
  get foreignReason(): string | undefined {
    return this.#foreignReason;
  }

  start(): void {
    void this.#task.runNow();
  }

  /** Call this after each change of the role or the leader. */
  roleChanged(): void {
    this.#task.wake(this.#deps.everyMs);
  }

  stop(): void {
    this.#isStopped = true;
    void this.#task.stop();
    this.#settle();
  }

  async #review(): Promise<void> {
    const { core, own } = this.#deps;
    const membership = own.membershipToAsk(core.status().membership);
    const responses = core.leader === undefined ? await this.#ask(membership) : [];
    if (this.#isStopped) return;
    if (core.leader !== undefined) this.#reachedCluster();
    else if (this.#isRemoved(membership, responses)) this.#deps.removed();
    else if (!this.#hasReachedCluster) this.#noteForeign(responses);
  }

  async #ask({ profiles }: Membership): Promise<readonly Answer[]> {
    const { self, network, nodes, everyMs, clusterId } = this.#deps;
    const places = profiles
      .filter(({ id }) => id !== self)
      .flatMap((profile) =>
        [profile.peerAddress, ...otherAddressesOf(profile, nodes)].map((address) => ({
          expected: profile.id,
          address,
        })),
      );
    const responses = await Promise.all(
      places.map(async ({ expected, address }) => {
        const identity = await network.hello(address, everyMs).catch(() => undefined);
        if (identity?.clusterId === clusterId) this.#reachedCluster();
        return identity && { ...identity, expected };
      }),
    );
    return responses.filter((response) => response !== undefined);
  }

  #reachedCluster(): void {
    this.#hasReachedCluster = true;
    this.#settle();
    this.#setForeignReason(undefined);
  }

  #isRemoved(membership: Membership, responses: readonly Answer[]): boolean {
    const without = responses.filter((response) => this.#isWithoutSelf(response));
    // Member ids are never reused, so a confirmed membership without this id is later than this
    // member's removal.
    if (without.some(({ membershipConfirmed }) => membershipConfirmed)) return true;
    const voters = without.filter(({ expected, memberId }) => expected === memberId);
    return isQuorum(membership, this.#deps.self, new Set(voters.map(({ memberId }) => memberId)));
  }

  #isWithoutSelf({ clusterId, membership, membershipCommitted }: PeerIdentity): boolean {
    const { self } = this.#deps;
    if (clusterId !== this.#deps.clusterId || !membershipCommitted) return false;
    return membership?.profiles.every(({ id }) => id !== self) ?? false;
  }

  #noteForeign(responses: readonly Answer[]): void {
    const found = responses.flatMap(({ name, clusterId }) =>
      clusterId === undefined ? [] : [`${name}: ${hexId(clusterId)}`],
    );
    // Without a response nothing is known, so the former finding remains.
    if (found.length === 0) return;
    this.#setForeignReason(
      `this node belongs to cluster ${hexId(this.#deps.clusterId)} and has reached only members of other clusters (${found.join(", ")}): ` +
        "a node has the data directory of another cluster. Stop that node, move the directory aside, and give the node its own or a new one",
    );
  }

  #setForeignReason(reason: string | undefined): void {
    if (reason === this.#foreignReason) return;
    this.#foreignReason = reason;
    const { logger } = this.#deps;
    if (reason !== undefined)
      logger.warn({ code: "this-node-not-serving", reason }, "this node is not serving requests");
    else logger.info({}, "this node has reached a member of its cluster, and is serving requests");
    this.#deps.changed();
  }
}

/**
 * Whether `without`, the members with a committed membership that does not contain this member,
 * include a majority of the voters, or all other voters. A single voter may be so far behind that
 * it does not know this member yet. But a majority includes a voter that has seen the addition of
 * this member, so its membership without this member is later, and proves the removal.
 */
function isQuorum(
  { voters, outgoing }: Membership,
  self: MemberId,
  without: ReadonlySet<MemberId | undefined>,
): boolean {
  const includesMajority = (half: readonly MemberId[]): boolean => {
    const others = half.filter((id) => id !== self);
    const needed = Math.min(majority(half.length), others.length);
    return others.filter((id) => without.has(id)).length >= needed;
  };
  const isAlone = voters.every((id) => id === self);
  return !isAlone && includesMajority(voters) && includesMajority(outgoing);
}
