import {
  type ClusterSafety,
  HoldfastError,
  type MemberId,
  mainAddress,
  type Outcome,
} from "@holdfast/base";
import { isReserved } from "@holdfast/raft";
import {
  isCritical,
  type MembershipRequest,
  NoLeaderError,
  type ReplicaApi,
} from "@holdfast/replica";
import type { CallContext, ReplicaCalls } from "./call-context.ts";
import { confirmRoot } from "./identity.ts";

/** A member of the cluster, for clients. */
export interface ClusterMember {
  readonly id: number;
  /** Empty if the node that joins from the peer address chooses the name. */
  readonly name: string;
  readonly peerAddress: string;
  /** Empty if the node announces it when it joins. */
  readonly clientAddress: string;
  /** All endpoints for clients, separated by commas. `clientAddress` is one of them. */
  readonly clientEndpoints: string;
  /** Whether its node has joined. */
  readonly isStarted: boolean;
  /** False for a member that was added as a voter, even while it catches up (decision 8). */
  readonly isLearner: boolean;
  /** Whether it becomes a voter once it has caught up. */
  readonly becomesVoter: boolean;
  /** The member that it replaces when it becomes a voter. */
  readonly replaces: number | undefined;
  /** Whether this node is connected to the member. */
  readonly isConnected: boolean;
  /** The zone of the node in the cluster file. Empty if it has none. */
  readonly zone: string;
  readonly isReadReplica: boolean;
  /** During a joint change: whether it votes only with the new or only with the old voters. */
  readonly jointHalf: "both" | "new" | "old";
}

/** Finds the addresses of a node by its name. The membership of a named keyspace lacks them. */
export type AddressesOf = (
  name: string,
) => Pick<ClusterMember, "peerAddress" | "clientAddress"> | undefined;

/** The cluster would lose its quorum if this node stopped. */
export class NodeCriticalError extends HoldfastError {
  readonly code = "NODE_CRITICAL";
  readonly outcome: Outcome = "not-applied";
  override readonly retryable = true;
}

export interface MembershipChange {
  /** The member that was added, changed or removed. */
  readonly member: number;
  /** All members after the change; those before it if this node could not catch up. */
  readonly members: readonly ClusterMember[];
}

/** Lists and changes the members of the cluster. */
export class ClusterService {
  /** Whether another node can vote. A node accepts connections before that. */
  hasStarted: (node: string) => boolean = () => true;
  readonly #replica: ReplicaApi;
  readonly #calls: ReplicaCalls;
  readonly #zones: Pick<ReadonlyMap<string, string>, "get">;
  readonly #addressesOf: AddressesOf | undefined;

  /** @param zones The zones of the nodes by their names. */
  constructor(
    replica: ReplicaApi,
    calls: ReplicaCalls,
    zones: Pick<ReadonlyMap<string, string>, "get">,
    addressesOf?: AddressesOf,
  ) {
    this.#addressesOf = addressesOf;
    this.#replica = replica;
    this.#calls = calls;
    this.#zones = zones;
  }

  /**
   * Returns the members as this node knows them. With `linearizable` it catches up with the leader
   * first.
   */
  async members(
    context: CallContext & { readonly linearizable: boolean },
  ): Promise<readonly ClusterMember[]> {
    const call = this.#calls.call(context);
    await this.#replica.untilStarted(call);
    if (context.linearizable) await this.#replica.barrier(call);
    return this.knownMembers();
  }

  /**
   * @throws {NoLeaderError} that names the missing nodes, if this node is connected to too few
   * voters for a quorum.
   */
  checkQuorum(): void {
    const { lacksQuorum, notServingReason = "no leader" } = this.#replica.status();
    if (lacksQuorum) throw new NoLeaderError(notServingReason);
  }

  /** Whether this node knows the member. */
  has(id: MemberId): boolean {
    return this.#replica.status().membership.profiles.some((profile) => profile.id === id);
  }

  /**
   * Resolves when the change is committed, with the members as this node then knows them.
   *
   * @throws {import("@holdfast/base").HoldfastError} with the code of the leader's rejection.
   */
  async change(request: MembershipRequest, context: CallContext): Promise<MembershipChange> {
    const call = this.#calls.call(context);
    await confirmRoot(this.#replica, call, context.identity);
    const member = await this.#replica.changeMembership(request, call);
    // Catches up with the leader, so that the response contains the change. That fails if this node
    // was removed.
    await this.#replica.barrier(call).catch(() => undefined);
    return { member, members: this.knownMembers() };
  }

  /**
   * Returns one sentence for each decision about the voters and standbys.
   *
   * @throws {import("@holdfast/replica").NoLeaderError} if this node is not the leader.
   */
  async explainHealing(): Promise<readonly string[]> {
    return this.#replica.explainHealing();
  }

  /** Resolves with the new leader. */
  async moveLeader(to: number | undefined, context: CallContext): Promise<MemberId> {
    const call = this.#calls.call(context);
    await confirmRoot(this.#replica, call, context.identity);
    return this.#replica.transferLeadership(to as MemberId | undefined, call);
  }

  /**
   * Resolves if the other connected voters have a quorum, also in each named keyspace, so that this
   * node may stop.
   *
   * @throws NodeCriticalError
   */
  async checkStop(context: CallContext, keyspaces?: { safety(): ClusterSafety }): Promise<void> {
    await this.#replica.barrier(this.#calls.call(context));
    const { name, memberId, membership } = this.#replica.status();
    const connected = this.knownMembers().flatMap(({ id, isConnected }) => (isConnected ? id : []));
    const needing = keyspaces?.safety().of(name).processNeededBy ?? [];
    if (needing.length > 0) {
      throw new NodeCriticalError(
        `${name} is critical: without it, these keyspaces would lose quorum: ${needing.join(", ")}`,
      );
    }
    if (!isCritical(memberId, membership, (id) => connected.includes(id))) return;
    throw new NodeCriticalError(
      `${name} is critical: without it, the connected voters would lose quorum`,
    );
  }

  /** Returns the members as this node knows them now; none before it has opened its state. */
  knownMembers(): readonly ClusterMember[] {
    const { voters, outgoing, learners, promotions, profiles } = this.#replica.status().membership;
    const jointHalf = (id: MemberId): ClusterMember["jointHalf"] => {
      if (outgoing.length === 0 || voters.includes(id) === outgoing.includes(id)) return "both";
      return voters.includes(id) ? "new" : "old";
    };
    return profiles.map((profile) => {
      const { id, name } = profile;
      const { peerAddress, clientAddress } = this.#addressesOf?.(name) ?? profile;
      const promotion = promotions.find(({ learner }) => learner === id);
      return {
        id,
        name,
        peerAddress,
        clientAddress: mainAddress(clientAddress),
        clientEndpoints: clientAddress,
        isStarted: !isReserved(profile),
        isLearner: learners.includes(id) && promotion === undefined,
        becomesVoter: promotion !== undefined,
        replaces: promotion?.replaces,
        isConnected: this.#replica.isConnected(id) && this.hasStarted(name),
        zone: this.#zones.get(name) ?? "",
        isReadReplica: this.#replica.isReadReplica(id),
        jointHalf: jointHalf(id),
      };
    });
  }
}
