import type { ClusterId, MemberId, Millis } from "@holdfast/base";
import type { Keyspace } from "@holdfast/keyspaces";
import { isReserved, type Membership } from "@holdfast/raft";
import type { Replica, ReplicaStatus } from "@holdfast/replica";
import type { PeerMessage } from "@holdfast/transport/interface";
import { votingNodes } from "../keyspaces/group-record.ts";
import { catalogueIn } from "../keyspaces/logged-catalogue.ts";
import type { Marks } from "../marks.ts";
import type { Plan } from "../plan/plan.ts";
import type { Timeline } from "../timeline.ts";
import { ensure } from "../violation.ts";

/** A report counts for 4 s on the clock of its receiver. */
const REPORT_AGE_MS = 4_500;
/** Clocks differ, and a leader observes the nodes only twice a second. */
const TOLERATED_SHARE = 0.9;
const TOLERATED_MS = 1_000;
const NEVER = Number.NEGATIVE_INFINITY;

/** When the messages of a node have arrived at one process. */
interface Heard {
  reportAt: Millis;
  responseAt: Millis;
  /** Since then, the responses to the leader have had no gap. */
  respondsSince: Millis;
  /** The last time at which they had had no gap for two election timeouts. */
  steadyAt: Millis;
}

interface Observer {
  readonly heard: Map<MemberId, Heard>;
  status: ReplicaStatus | undefined;
  leadsSince: Millis;
}

export function isReport(message: PeerMessage): boolean {
  return message.kind === "notification" && message.name === "replicas";
}

/**
 * Checks the limits of the controller (I41 to I45). It uses none of the controller's observations,
 * only the messages of the system group's leader, the catalogues in its log, and the memberships of
 * the keyspaces.
 */
export class ControllerChecker {
  /** The last time at which a leader began a move, or a keyspace changed its membership. */
  movedAt: Millis = 0;
  /** The number of replicas that leaders have begun to move. */
  moves = 0;
  readonly #plan: Plan;
  readonly #timeline: Timeline;
  readonly #marks: Marks;
  readonly #observers = new WeakMap<Replica, Observer>();
  /**
   * The nodes that vote in each keyspace, and those before the last swap: a report may still show
   * them.
   */
  readonly #voters = new Map<ClusterId, readonly (readonly string[])[]>();

  constructor(plan: Plan, timeline: Timeline, marks: Marks) {
    this.#plan = plan;
    this.#timeline = timeline;
    this.#marks = marks;
  }

  received(system: Replica, messages: readonly PeerMessage[]): void {
    const { now } = this.#timeline;
    const { electionTimeoutMs } = this.#plan.raft;
    for (const each of messages) {
      if (each.kind !== "raft") {
        if (isReport(each)) this.#heard(system, each.from).reportAt = now;
        continue;
      }
      const { kind, from } = each.message;
      if (kind !== "heartbeat-response" && kind !== "append-accepted") continue;
      const heard = this.#heard(system, from);
      const hasGap = now - heard.responseAt > electionTimeoutMs / 2 || !system.isConnected(from);
      if (hasGap) heard.respondsSince = now;
      heard.responseAt = now;
      if (now - heard.respondsSince > 2 * electionTimeoutMs + TOLERATED_MS) heard.steadyAt = now;
    }
  }

  sends(system: Replica, messages: readonly PeerMessage[]): void {
    for (const message of messages) {
      if (message.kind !== "request" || message.name !== "change-keyspace") continue;
      const { keyspace: id } = message.body as { readonly keyspace: ClusterId };
      const keyspace = catalogueIn(system.status().membership).keyspaces.find(
        (one) => one.id === id,
      );
      // A restore adds its replicas also while moves have stopped.
      if (keyspace?.isRestoring !== true) this.#checkMove(system, `a request to ${keyspace?.name}`);
    }
  }

  /** Call this after each change of a status in the system group. */
  changed(system: Replica, status: ReplicaStatus): void {
    const observer = this.#observer(system);
    const before = observer.status;
    observer.status = status;
    if (status.role !== "leader" || before?.role !== "leader" || before.term !== status.term) {
      observer.leadsSince = this.#timeline.now;
      return;
    }
    const { keyspaces, drained } = catalogueIn(status.membership);
    for (const former of catalogueIn(before.membership).keyspaces) {
      const { id, name, nodes } = keyspaces.find((one) => one.id === former.id) ?? former;
      const [leaving, ...more] = without(former.nodes, nodes);
      if (leaving === undefined) continue;
      const what = `the move of ${name} from ${former.nodes} to ${nodes}`;
      this.moves++;
      this.#checkMove(system, what);
      const voters = this.#voters.get(id);
      const isOneStep = voters?.some((names) => without(names, nodes).length <= 1) ?? true;
      ensure(
        more.length === 0 && isOneStep,
        "I44",
        () => `${what} begins while ${voters?.[0]} vote`,
      );
      if (drained.includes(leaving)) this.#marks.hit("replica left a drained node");
      else this.#checkDeadTime(system, leaving, what);
    }
  }

  /** Call this with each committed membership of a keyspace. */
  groupChanged({ id, name, replicas }: Keyspace, membership: Membership, before: Membership): void {
    this.movedAt = this.#timeline.now;
    const [voters, former] = [votingNodes(membership), votingNodes(before)];
    if (without(voters, former).length > 0) {
      this.#voters.set(id, former.length === 0 ? [voters] : [voters, former]);
    }
    const nodes = new Set(membership.profiles.map((profile) => profile.name));
    const isWhole = new Set(voters).size >= former.length && voters.length <= replicas;
    ensure(isWhole && nodes.size <= replicas + 1, "I44", () => {
      return `${name} has members on ${[...nodes]}, and its voters change from ${former} to ${voters}`;
    });
  }

  #checkMove(system: Replica, what: string): void {
    const { now } = this.#timeline;
    this.movedAt = now;
    ensure(
      !system.status().membership.healingPaused,
      "I41",
      () => `${what} while healing is paused`,
    );
    const nodes = [...this.#nodes(system)];
    const silent = nodes.filter(([, ids]) => this.#isSilent(system, ids));
    ensure(3 * silent.length <= nodes.length, "I42", () => {
      return `${what} while ${silent.length} of ${nodes.length} nodes are unreachable`;
    });
    for (const [name, ids] of silent) {
      const responds = (id: MemberId): boolean =>
        system.isConnected(id) &&
        now - this.#heard(system, id).steadyAt < this.#plan.raft.electionTimeoutMs / 2;
      ensure(
        !ids.some(responds),
        "I43",
        () => `${what} without a report of ${name}, which responds`,
      );
    }
  }

  #checkDeadTime(system: Replica, node: string, what: string): void {
    const ids = this.#nodes(system).get(node);
    if (ids === undefined) return;
    if (!this.#isSilent(system, ids)) return this.#marks.hit("replica left a working node");
    this.#marks.hit("replica left a dead node");
    const seenAt = ids.map((id) => this.#heard(system, id).steadyAt);
    const missedMs = this.#timeline.now - Math.max(this.#observer(system).leadsSince, ...seenAt);
    const { deadAfterMs } = this.#plan;
    ensure(missedMs >= TOLERATED_SHARE * deadAfterMs - TOLERATED_MS, "I45", () => {
      return `${what} after ${missedMs.toFixed(0)} ms without ${node}, instead of ${deadAfterMs.toFixed(0)}`;
    });
  }

  /** The members of the system group on each node. A node that replaces its store has two. */
  #nodes(system: Replica): ReadonlyMap<string, readonly MemberId[]> {
    const nodes = new Map<string, readonly MemberId[]>();
    for (const profile of system.status().membership.profiles) {
      if (!isReserved(profile))
        nodes.set(profile.name, [...(nodes.get(profile.name) ?? []), profile.id]);
    }
    return nodes;
  }

  #isSilent(system: Replica, ids: readonly MemberId[]): boolean {
    const reports = (id: MemberId): boolean =>
      system.isConnected(id) &&
      this.#timeline.now - this.#heard(system, id).reportAt <= REPORT_AGE_MS;
    return !ids.some((id) => id === system.status().memberId || reports(id));
  }

  #observer(system: Replica): Observer {
    const observer = this.#observers.get(system) ?? {
      heard: new Map(),
      status: undefined,
      leadsSince: 0,
    };
    this.#observers.set(system, observer);
    return observer;
  }

  #heard(system: Replica, from: MemberId): Heard {
    const { heard } = this.#observer(system);
    const found = heard.get(from) ?? {
      reportAt: NEVER,
      responseAt: NEVER,
      respondsSince: NEVER,
      steadyAt: NEVER,
    };
    heard.set(from, found);
    return found;
  }
}

function without(names: readonly string[], others: readonly string[]): readonly string[] {
  return names.filter((name) => !others.includes(name));
}
