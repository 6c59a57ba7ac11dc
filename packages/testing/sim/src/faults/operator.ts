import { HoldfastError, type Millis } from "@holdfast/base";
import type { MembershipRequest, Replica } from "@holdfast/replica";
import {
  hasEmptyStore,
  isSettled,
  knowsItsRemoval,
  leaderOf,
  membersOf,
  statusOf,
  votersOf,
} from "../cluster-status.ts";
import type { Dice } from "../dice.ts";
import { storesOn } from "../keyspaces/found-store.ts";
import type { Machine } from "../machine/machine.ts";
import { Retries } from "../retries.ts";
import type { SimulatedCluster } from "../simulated-cluster.ts";

const VOTERS_LEAST = 2;
/** The longest deadline of a request, in election timeouts. */
const TIMEOUTS_MAX = 10;

/** Requests leadership transfers and membership changes from random nodes. */
export class Operator {
  readonly #cluster: SimulatedCluster;
  /** Until then, the cluster may still execute a removal. */
  #removesUntil: Millis = 0;

  constructor(cluster: SimulatedCluster) {
    this.#cluster = cluster;
  }

  transfer(dice: Dice): void {
    const cluster = this.#cluster;
    cluster.recordFault("transfer", "a leadership transfer is requested");
    this.#try(dice, (replica, deadline) =>
      replica.transferLeadership(undefined, { deadline }).then(() => {
        cluster.marks.hit("leadership transferred");
      }),
    );
  }

  /** Pauses healing, or resumes it. */
  pauseHealing(dice: Dice): void {
    const cluster = this.#cluster;
    const kind = dice.pick(["pause-healing", "resume-healing"] as const);
    cluster.recordFault("pauseHealing", `a node receives the request ${kind}`);
    this.#try(dice, (replica, deadline) =>
      replica.changeMembership({ kind }, { deadline }).then(() => {
        if (kind === "pause-healing") cluster.marks.hit("healing paused");
      }),
    );
  }

  resumeHealing(dice: Dice): Promise<void> {
    return this.#request(dice, (replica, deadline) =>
      replica.changeMembership({ kind: "resume-healing" }, { deadline }),
    ).then(() => undefined);
  }

  /**
   * Whether each named keyspace would keep a quorum and all acknowledged writes if a machine lost
   * its disk now.
   */
  get areKeyspacesRedundant(): boolean {
    const { keyspaces, machines, timeline } = this.#cluster;
    if (keyspaces === undefined) return true;
    if (timeline.now < this.#removesUntil || !isSettled(machines)) return false;
    // A restore that has begun has a single store.
    if (machines.flatMap(storesOn).some(({ suffix }) => suffix === "prepared")) return false;
    return keyspaces.present.every(({ group }) => group.isRedundant);
  }

  /** Adds or removes a random member. */
  changeMembership(dice: Dice): void {
    const cluster = this.#cluster;
    const members = membersOf(cluster.machines);
    const outside = cluster.machines.filter((machine) => !members.includes(machine));
    if (members.length === 0) return;
    const added = dice.pick(outside);
    if (added !== undefined && dice.chance(0.7)) this.#add(added, dice);
    else if (votersOf(cluster.machines).length > VOTERS_LEAST) {
      const machine = dice.pick(members) as Machine;
      if (this.#canRemove(machine) && this.areKeyspacesRedundant) this.#remove(machine, dice);
    }
  }

  /**
   * Whether another member is in the cluster files. Without one, the wiped nodes of the cluster
   * files would bootstrap a second cluster.
   */
  #canRemove(machine: Machine): boolean {
    const { machines, plan } = this.#cluster;
    return membersOf(machines).some(
      (one) =>
        one !== machine &&
        one.slot < plan.nodes + plan.standbys &&
        statusOf(one)?.memberId !== undefined,
    );
  }

  /**
   * Requests a leadership transfer, the addition of all nodes that are not members, and the end of
   * a pause of healing.
   */
  requestAll(dice: Dice): Retries {
    const cluster = this.#cluster;
    const retries = new Retries(cluster.timeline, (failure) => cluster.fail(failure));
    const members = membersOf(cluster.machines);
    const leader = leaderOf(cluster.machines)?.process?.replica;
    if (leader !== undefined && votersOf(cluster.machines).length > 1) {
      retries.add("a leadership transfer", () =>
        this.#request(dice, (replica, deadline) =>
          replica.transferLeadership(undefined, { deadline }),
        ),
      );
    }
    if (cluster.plan.faults.pauseHealing !== undefined) {
      retries.add("the end of the pause of healing", () => this.resumeHealing(dice));
    }
    for (const machine of cluster.machines) {
      if (members.includes(machine)) continue;
      retries.add(`the addition of ${machine.name}`, async () => {
        // An earlier attempt may have succeeded.
        if (membersOf(cluster.machines).includes(machine)) return;
        if (knowsItsRemoval(machine)) cluster.wipe(machine);
        if (!hasEmptyStore(machine)) throw new NotYetError("it is still a member");
        const request = requestFor(machine, "");
        await this.#request(dice, (replica, deadline) =>
          replica.changeMembership(request, { deadline }),
        );
      });
    }
    return retries;
  }

  #add(machine: Machine, dice: Dice): void {
    const cluster = this.#cluster;
    const { name } = machine;
    // A removed node must return with an empty disk.
    if (knowsItsRemoval(machine)) cluster.wipe(machine);
    else if (!hasEmptyStore(machine)) return;
    cluster.recordFault("membership", `node ${machine.slot} is to be added`);
    const request = requestFor(machine, dice.pick(["", name]));
    this.#try(dice, (replica, deadline) =>
      replica.changeMembership(request, { deadline }).then(() => {
        cluster.trace.note(cluster.timeline.now, "is added", 0, 0, 0, name);
        cluster.marks.hit("member added");
      }),
    );
  }

  /** Removes a member and wipes its disk, so that it can return as a new node. */
  #remove(machine: Machine, dice: Dice): void {
    const cluster = this.#cluster;
    const { storeId } = machine;
    const id = statusOf(machine)?.memberId;
    if (id === undefined) return;
    cluster.recordFault("membership", `node ${machine.slot} is to be removed`);
    this.#removesUntil =
      cluster.timeline.now + 2 * TIMEOUTS_MAX * cluster.plan.raft.electionTimeoutMs;
    this.#try(dice, (replica, deadline) =>
      replica.changeMembership({ kind: "remove", id }, { deadline }).then(() => {
        cluster.marks.hit("member removed");
        if (machine.storeId === storeId) cluster.wipe(machine);
      }),
    );
  }

  /** Ignores errors. */
  #try(dice: Dice, request: (replica: Replica, deadline: Millis) => Promise<void>): void {
    this.#request(dice, request).catch(() => undefined);
  }

  #request<Answer>(
    dice: Dice,
    request: (replica: Replica, deadline: Millis) => Promise<Answer>,
  ): Promise<Answer> {
    const cluster = this.#cluster;
    const { process } = dice.pick(cluster.machines) as Machine;
    const replica = process?.replica;
    if (process === undefined || replica === undefined) {
      return Promise.reject(new NotYetError("the node is down"));
    }
    return new Promise((resolve, reject) => {
      process.time.run(() => {
        const patience = cluster.plan.raft.electionTimeoutMs * dice.logarithmic(1, TIMEOUTS_MAX);
        // If the process ends, there is no response.
        cluster.timeline.after(2 * patience, () => reject(new NotYetError("no response")));
        request(replica, process.time.now() + patience).then(resolve, reject);
      });
    });
  }
}

class NotYetError extends HoldfastError {
  readonly code = "NOT_YET";
  readonly outcome = "not-applied";
  override readonly retryable = true;
}

function requestFor({ peerAddress }: Machine, name: string): MembershipRequest {
  return { kind: "add", name, peerAddress, clientAddress: "", learner: false };
}
