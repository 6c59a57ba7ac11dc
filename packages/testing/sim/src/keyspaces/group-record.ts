import type { LogIndex, StoreId } from "@holdfast/base";
import { type Membership, NO_MEMBERSHIP } from "@holdfast/raft";
import type { Replica, ReplicaStatus } from "@holdfast/replica";
import { AgreementChecker } from "../invariants/agreement-checker.ts";
import type { Machine } from "../machine/machine.ts";

interface Running {
  readonly machine: Machine;
  readonly isOver: () => boolean;
  status: ReplicaStatus;
  checkedUpTo: LogIndex;
}

/**
 * What the replicas of one group have really committed. It does not rely on the reports of the
 * nodes.
 */
export class GroupRecord {
  /** The latest committed membership. */
  membership: Membership = NO_MEMBERSHIP;
  readonly #agreement = new AgreementChecker();
  readonly #running = new Map<Replica, Running>();
  readonly #committed: (membership: Membership, before: Membership) => void;
  #index: LogIndex = -1;

  constructor(committed: (membership: Membership, before: Membership) => void) {
    this.#committed = committed;
  }

  add(machine: Machine, replica: Replica): void {
    const { process } = machine;
    const isOver = (): boolean => machine.process !== process;
    this.#running.set(replica, { machine, isOver, status: replica.status(), checkedUpTo: 0 });
  }

  /** Call this after each change of a status, and before a process ends. Checks I1 and I17. */
  observe(): void {
    for (const [replica, running] of this.#running) {
      if (!running.isOver()) this.#observe(replica, running);
      if (running.isOver() || running.status.role === "stopped") this.#running.delete(replica);
    }
  }

  /** The leader with the highest term. */
  get leader(): Pick<Running, "machine" | "status"> | undefined {
    this.observe();
    const leaders = [...this.#running.values()].filter(({ status }) => status.role === "leader");
    return leaders.sort((a, b) => b.status.term - a.status.term)[0];
  }

  votes(store: StoreId): boolean {
    const { profiles, learners } = this.membership;
    return profiles.some(({ id, storeId }) => storeId === store && !learners.includes(id));
  }

  /**
   * Whether all voters follow one leader and have applied all its entries. Then the group survives
   * the loss of one.
   */
  get isRedundant(): boolean {
    const { term, lastIndex, membership } = this.leader?.status ?? {};
    if (membership === undefined || membership.outgoing.length > 0) return false;
    const current = [...this.#running.values()].flatMap(({ status }) =>
      status.term === term && status.applied === lastIndex ? [status.memberId] : [],
    );
    return membership.voters.length >= 3 && membership.voters.every((id) => current.includes(id));
  }

  #observe(replica: Replica, running: Running): void {
    const { status: before, machine } = running;
    const status = replica.status();
    running.status = status;
    this.#agreement.checkStatus(machine.name, status);
    running.checkedUpTo = this.#agreement.checkHashes(machine.name, replica, running.checkedUpTo);
    // A leader may commit one membership and append the next in one step.
    const isSameLog = before.role === "leader" && before.term === status.term;
    for (const { membership, membershipIndex } of isSameLog ? [before, status] : [status]) {
      const isNews = membershipIndex > this.#index && membership.profiles.length > 0;
      if (!isNews || membershipIndex > status.committed) continue;
      const former = this.membership;
      this.membership = membership;
      this.#index = membershipIndex;
      this.#committed(membership, former);
    }
  }
}

/** The names of the nodes that vote. In a joint membership, these are the new voters. */
export function votingNodes({ profiles, voters }: Membership): readonly string[] {
  return profiles.filter(({ id }) => voters.includes(id)).map(({ name }) => name);
}
