import type { Millis } from "@holdfast/base";
import { describeNodes, leaderOf, membersOf, votersOf } from "../cluster-status.ts";
import { KeyspaceOperator } from "../faults/keyspace-operator.ts";
import type { Operator } from "../faults/operator.ts";
import {
  balanceProblems,
  leakedStores,
  redundancyProblems,
} from "../invariants/placement-problems.ts";
import type { Machine } from "../machine/machine.ts";
import { Retries } from "../retries.ts";
import type { SimulatedCluster } from "../simulated-cluster.ts";
import { ensure } from "../violation.ts";
import type { SimulatedKeyspaces } from "./simulated-keyspaces.ts";

/** The controller pauses up to this time between two transfers of a leadership, in ms. */
const TRANSFER_PAUSE_MS = 300_000;
/** The moves have stopped if there is none in this time plus the time after which a node counts as dead, in ms. */
const QUIET_MS = 5_000;
/** Without faults, each keyspace needs at most this number of moves on average. */
const MOVES_MAX = 8;
/** A node deletes a store within this time, in ms. After a failed write it pauses for up to 30 s. */
const DELETION_MS = 40_000;
const CHECK_MS = 500;

/** What keyspaces must achieve without random faults. */
export class KeyspacePhases {
  readonly #cluster: SimulatedCluster;
  readonly #keyspaces: SimulatedKeyspaces;
  readonly #operator: KeyspaceOperator;
  readonly #patienceMs: Millis;

  /** @param patienceMs The time limit for one group to settle. */
  constructor(cluster: SimulatedCluster, keyspaces: SimulatedKeyspaces, patienceMs: Millis) {
    this.#cluster = cluster;
    this.#keyspaces = keyspaces;
    this.#operator = new KeyspaceOperator(cluster, keyspaces);
    this.#patienceMs = patienceMs;
  }

  async createAll(): Promise<void> {
    const operator = this.#operator;
    await this.#succeed(
      "liveness",
      operator.names.map((name) => [`the creation of ${name}`, () => operator.create(name)]),
    );
  }

  /** The keyspaces must leave a dead machine, if the others suffice (I46). Then an empty machine takes its place. */
  async replaceDead(operator: Operator): Promise<void> {
    const cluster = this.#cluster;
    const dead = cluster.machines.find(({ isDead }) => isDead);
    if (dead === undefined) return;
    const dice = cluster.stream("operator");
    await this.#succeed("liveness", [["the end of the pause", () => operator.resumeHealing(dice)]]);
    await this.#require("I46", () => {
      const usable = this.#usable;
      if (leaderOf(cluster.machines) === undefined) return ["the system group has no leader"];
      return redundancyProblems(
        this.#keyspaces.present.filter(({ keyspace }) => keyspace.replicas <= usable.length),
        usable,
      );
    });
    cluster.marks.hit("dead machine replaced");
    dead.isDead = false;
    cluster.wipe(dead);
  }

  /** All keyspaces must become redundant and balanced, and then stay in place (I46). No store may be left over (I47). */
  async requirePlacement(): Promise<void> {
    const { machines, plan, timeline } = this.#cluster;
    const keyspaces = this.#keyspaces;
    if (keyspaces.present.some(({ keyspace }) => keyspace.replicas > this.#usable.length)) {
      await this.#succeed(
        "liveness",
        keyspaces.catalogue.drained.map((node) => [
          `the end of the drain of ${node}`,
          () => this.#operator.request((on, call) => on.drain(node, false, call)),
        ]),
      );
    }
    const movesMax = keyspaces.controller.moves + MOVES_MAX * plan.keyspaces;
    let leaderships = "";
    let changedAt = 0;
    const problems = (): readonly string[] => {
      const { present, controller } = keyspaces;
      ensure(controller.moves <= movesMax, "I46", () => "replicas move back and forth");
      const terms = present.map(({ group }) => group.leader?.status.term).join();
      if (terms !== leaderships) [leaderships, changedAt] = [terms, timeline.now];
      const quietMs = timeline.now - Math.max(changedAt, controller.movedAt);
      if (quietMs < plan.deadAfterMs + QUIET_MS) return ["the moves do not stop"];
      return [
        ...redundancyProblems(present, this.#usable),
        ...balanceProblems(present, this.#usable),
      ];
    };
    await this.#require("I46", problems, this.#patienceMs + TRANSFER_PAUSE_MS);
    await this.#require("I47", () => leakedStores(keyspaces.present, machines), DELETION_MS);
  }

  /**
   * All machines lose power, and a majority of the system group's voters stays off. Each keyspace that has a majority
   * on the other machines must serve (I48).
   */
  async requireServiceWithoutSystem(): Promise<void> {
    const cluster = this.#cluster;
    const voters = cluster.stream("minority").shuffled(votersOf(cluster.machines));
    const off = voters.slice(0, Math.ceil(voters.length / 2));
    for (const machine of cluster.machines) cluster.turnOff(machine, true);
    for (const machine of cluster.machines) if (!off.includes(machine)) cluster.start(machine);
    const able = this.#keyspaces.present.filter(({ group: { membership } }) => {
      const lost = membership.profiles.filter(({ name }) => off.some((one) => one.name === name));
      return 2 * lost.length < membership.voters.length;
    });
    await this.requireData("I48", able);
    if (able.length > 0) cluster.marks.hit("keyspace served without the system group");
    cluster.startAll();
  }

  /** Each keyspace must serve, and have the writes of its own clients and no others. */
  async requireData(
    invariant = "liveness",
    all: SimulatedKeyspaces["present"] = this.#keyspaces.present,
  ): Promise<void> {
    await this.#require("I18", () =>
      all.flatMap(({ keyspace, clients }) =>
        clients.callers.openCalls > 0 ? [`a call to ${keyspace.name} did not end`] : [],
      ),
    );
    await this.#succeed(
      invariant,
      all.map(({ keyspace, clients }) => [`a call to ${keyspace.name}`, () => clients.check()]),
    );
  }

  get #usable(): readonly Machine[] {
    const { drained } = this.#keyspaces.catalogue;
    return membersOf(this.#cluster.machines).filter(
      ({ name, isDead }) => !isDead && !drained.includes(name),
    );
  }

  /** Repeats each request until it succeeds. */
  #succeed(
    invariant: string,
    requests: readonly (readonly [string, () => Promise<unknown>])[],
  ): Promise<void> {
    const retries = new Retries(this.#cluster.timeline, (failure) => this.#cluster.fail(failure));
    for (const [name, request] of requests) retries.add(`${name} does not succeed`, request);
    return this.#require(invariant, () => retries.open);
  }

  /** Runs the cluster until there are no problems. */
  async #require(
    invariant: string,
    problems: () => Iterable<string>,
    withinMs: Millis = this.#patienceMs,
  ): Promise<void> {
    const { timeline, machines } = this.#cluster;
    const end = timeline.now + withinMs;
    for (let found = [...problems()]; found.length > 0; found = [...problems()]) {
      ensure(timeline.now < end, invariant, () => {
        const decisions = leaderOf(machines)?.process?.keyspaces?.explain().join("; ");
        return `${found.join("; ")}. The controller says: ${decisions ?? describeNodes(machines)}`;
      });
      await this.#cluster.run(CHECK_MS);
    }
  }
}
