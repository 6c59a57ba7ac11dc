import type { Millis } from "@holdfast/base";
import type { ReplicaStatus } from "@holdfast/replica";
import { leaderOf, statusOf } from "../cluster-status.ts";
import type { Machine } from "../machine/machine.ts";
import type { Marks } from "../marks.ts";
import type { Network } from "../network/network.ts";
import type { Plan } from "../plan/plan.ts";
import { ensure } from "../violation.ts";

/** The times at which a machine last worked as a member. */
interface Observed {
  /** When it began to work; `undefined` while it does not. */
  since: Millis | undefined;
  until: Millis;
  /** The last time at which it had worked without a break for `#steadyMs`. */
  steadyUntil: Millis;
}

interface Leadership {
  readonly term: number;
  readonly since: Millis;
  /** Whether the last status had a voter that becomes a standby. */
  isReplacing: boolean;
}

/** Clocks differ, and the checker observes the machines only from time to time. */
const TOLERATED_SHARE = 0.9;
const TOLERATED_MS = 500;
/** A voter must be missing for at least this many election timeouts. */
const ELECTION_TIMEOUTS_MIN = 3;

/**
 * Checks that a leader replaces only voters that it has missed for long enough, by standbys that
 * work, and only while a majority of the voters and two thirds of the members work (I28). It
 * replaces none while healing is paused (I29).
 */
export class HealingChecker {
  readonly #machines: readonly Machine[];
  readonly #network: Pick<Network, "delay" | "isCut">;
  readonly #marks: Marks;
  readonly #plan: Plan;
  readonly #observed = new Map<Machine, Observed>();
  readonly #leaderships = new Map<Machine, Leadership>();

  constructor(
    machines: readonly Machine[],
    network: Pick<Network, "delay" | "isCut">,
    marks: Marks,
    plan: Plan,
  ) {
    this.#machines = machines;
    this.#network = network;
    this.#marks = marks;
    this.#plan = plan;
  }

  /** Call this often. */
  observe(now: Millis): void {
    const leader = leaderOf(this.#machines);
    for (const machine of this.#machines) {
      const observed = this.#observedOf(machine);
      if (!this.#works(machine, leader)) {
        observed.since = undefined;
        continue;
      }
      // With a stalled disk, a member may or may not respond to the leader. It counts as working,
      // but not as steady.
      if (machine.disk.isStalled) observed.since = undefined;
      observed.since ??= now;
      observed.until = now;
      if (now - observed.since >= this.#steadyMs) observed.steadyUntil = now;
    }
  }

  /** Call this after each change of a status. */
  changed(machine: Machine, { role, term, membership }: ReplicaStatus, now: Millis): void {
    if (role !== "leader") {
      this.#leaderships.delete(machine);
      return;
    }
    const isReplacing = membership.learnersNext.length > 0;
    const leadership = this.#leaderships.get(machine);
    if (leadership?.term !== term) {
      // A new leader completes the change of the previous one.
      this.#leaderships.set(machine, { term, since: now, isReplacing });
      return;
    }
    if (isReplacing && !leadership.isReplacing) {
      this.#marks.hit("voter replaced");
      // A member may have connected since the last observation.
      this.observe(now);
      ensure(membership.healingPaused !== true, "I29", () => "a voter is replaced during a pause");
      this.#check(membership, now, leadership.since);
    }
    leadership.isReplacing = isReplacing;
  }

  #check(
    { voters, outgoing, learnersNext, profiles }: ReplicaStatus["membership"],
    now: Millis,
    leadsSince: Millis,
  ): void {
    const observedOf = (id: number): Observed => {
      const store = profiles.find((profile) => profile.id === id)?.storeId;
      const machine = this.#machines.find(({ storeId }) => storeId === store);
      return machine === undefined ? unseen() : this.#observedOf(machine);
    };
    const isAway = (id: number): boolean => now - observedOf(id).until > this.#steadyMs;
    const { deadAfterMs, raft } = this.#plan;
    const requiredMs = Math.max(deadAfterMs, ELECTION_TIMEOUTS_MIN * raft.electionTimeoutMs);
    const neededMs = TOLERATED_SHARE * requiredMs - TOLERATED_MS;
    for (const id of learnersNext) {
      const missedMs = now - Math.max(observedOf(id).steadyUntil, leadsSince);
      ensure(missedMs >= neededMs, "I28", () => {
        return `voter ${id} is replaced after ${missedMs.toFixed(0)} ms instead of ${requiredMs.toFixed(0)}`;
      });
    }
    const standbys = voters.filter((id) => !outgoing.includes(id));
    ensure(!standbys.some(isAway), "I28", () => `standby ${standbys.join()} is away, too`);
    const missing = outgoing.filter(isAway).length;
    ensure(2 * missing < outgoing.length, "I28", () => {
      return `a leader replaces a voter while ${missing} of ${outgoing.length} voters are away`;
    });
    // A member that was added and has not joined yet has no store.
    const joined = profiles.filter(({ storeId }) =>
      this.#machines.some((one) => one.storeId === storeId),
    );
    const lost = joined.filter(({ id }) => isAway(id)).length;
    ensure(3 * lost <= joined.length, "I28", () => {
      return `a leader replaces a voter while ${lost} of ${joined.length} members are away`;
    });
  }

  /** Whether a machine runs, and exchanges messages with the leader. */
  #works(machine: Machine, leader: Machine | undefined): boolean {
    if (machine.process === undefined || machine.process.time.isPaused) return false;
    if (machine === leader) return true;
    const id = statusOf(machine)?.memberId;
    const replica = leader?.process?.replica;
    if (leader === undefined || id === undefined || replica?.isConnected(id) !== true) return false;
    const isFast = (from: Machine, to: Machine): boolean =>
      !this.#network.isCut(from.slot, to.slot) &&
      this.#network.delay(from.slot, to.slot) < this.#plan.raft.electionTimeoutMs / 4;
    return isFast(leader, machine) && isFast(machine, leader);
  }

  get #steadyMs(): Millis {
    return 2 * this.#plan.raft.electionTimeoutMs + TOLERATED_MS;
  }

  #observedOf(machine: Machine): Observed {
    const observed = this.#observed.get(machine) ?? unseen();
    this.#observed.set(machine, observed);
    return observed;
  }
}

function unseen(): Observed {
  return { since: undefined, until: Number.NEGATIVE_INFINITY, steadyUntil: 0 };
}
