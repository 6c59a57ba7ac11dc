import { type Millis, messageOf } from "@holdfast/base";
import type { OpenReplica } from "@holdfast/replica-host";
import {
  QUIET_MS as BACKUP_QUIET_MS,
  COMMAND_MS,
  HEALS_MS,
  hasHealthyBackup,
} from "../backup/backup-phases.ts";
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
/**
 * The moves have stopped if there is none in this time plus the time after which a node counts as
 * dead, in ms.
 */
const QUIET_MS = 5_000;
/** Without faults, each keyspace needs at most this number of moves on average. */
const MOVES_MAX = 8;
/**
 * A node deletes a store within this time, in ms. After a failed write it pauses for up to 30 s.
 */
const DELETION_MS = 40_000;
const CHECK_MS = 500;
/** The rate limit under a flood, in requests a second, and the duration of the flood. */
const FLOOD = { perSecond: 10, ms: 8_000 };
/** The replicas learn of each other's requests with a delay, and their clocks differ. */
const RATE_TOLERANCE = 1.5;
const CALL_MS = 20_000;
const WRITE_PAUSE_MS = 10;
/**
 * If a leader retains fewer bytes of its log, the load of a trial ends after this time. Otherwise
 * the leader could compact its log during each snapshot, and a learner would never catch up.
 */
const SHORT_LOG = { bytes: 100_000, loadMs: 10_000 };

type Present = SimulatedKeyspaces["present"][number];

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

  /**
   * The keyspaces must leave a dead machine, if the others suffice (I46). Then an empty machine
   * takes its place.
   */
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

  /**
   * All keyspaces must become redundant and balanced, and then stay in place (I46). No store may be
   * left over (I47).
   */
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
   * All machines lose power, and a majority of the system group's voters stays off. Each keyspace
   * that has a majority on the other machines must serve (I48).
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

  /** Puts one keyspace through one of three trials. All of them in each run would take too long. */
  async tryOne(): Promise<void> {
    const dice = this.#cluster.stream("trial");
    // A slow restore may still run. It serves no client, and needs all its nodes.
    const tenant = dice.pick(
      this.#keyspaces.present.filter(({ keyspace }) => !keyspace.isRestoring),
    );
    if (tenant === undefined) return;
    const machines = dice.shuffled(
      this.#usable.filter(({ name }) => tenant.keyspace.nodes.includes(name)),
    );
    if (machines.length < tenant.keyspace.replicas) return;
    await dice.pick([
      () => this.#requireRateLimit(tenant),
      () => this.#requireUnnoticedMove(tenant, machines),
      () => this.#requireVoteOfCorruptNode(tenant, machines),
    ])();
  }

  /** All nodes together must keep the rate limit of a keyspace (I49). */
  async #requireRateLimit(tenant: Present): Promise<void> {
    const { timeline, marks } = this.#cluster;
    await this.#limitRate(tenant, FLOOD.perSecond);
    const since = timeline.now;
    const members = membersOf(this.#cluster.machines);
    const { written } = await this.#writeDuring(tenant, [...members, ...members], () =>
      this.#cluster.run(FLOOD.ms),
    );
    const allowed = (FLOOD.perSecond * (timeline.now - since)) / 1000;
    ensure(written <= RATE_TOLERANCE * allowed, "I49", () => {
      return `${tenant.keyspace.name} took ${written} writes, but its limit allows ${allowed.toFixed(0)}`;
    });
    if (written > allowed / 2) marks.hit("rate limit reached");
  }

  /** No write may fail because its replica leaves a drained node (I50). */
  async #requireUnnoticedMove(tenant: Present, [leaving]: readonly Machine[]): Promise<void> {
    const { keyspace, group } = tenant;
    // The leader rejects the drain if any keyspace would have too few nodes.
    const needed = Math.max(...this.#keyspaces.present.map((one) => one.keyspace.replicas));
    if (leaving === undefined || this.#usable.length <= needed) return;
    await this.#limitRate(tenant, 0);
    const { failures } = await this.#writeDuring(tenant, [leaving, leaving, leaving], async () => {
      await this.#succeed("liveness", [
        [
          "the drain",
          () => this.#operator.request((on, call) => on.drain(leaving.name, true, call)),
        ],
      ]);
      await this.#require("I46", () =>
        group.membership.profiles.flatMap(({ name }) =>
          name === leaving.name ? `${keyspace.name} stays on ${name}` : [],
        ),
      );
    });
    ensure(failures.length === 0, "I50", () => {
      return `a write failed while ${keyspace.name} left ${leaving.name}: ${messageOf(failures[0])}`;
    });
    this.#cluster.marks.hit("replica moved under load");
    await this.requirePlacement();
  }

  /**
   * A keyspace must serve if its majority needs a node that has lost the log of `default` (I51).
   */
  async #requireVoteOfCorruptNode(
    tenant: Present,
    [corrupted, ...others]: readonly Machine[],
  ): Promise<void> {
    const cluster = this.#cluster;
    if (corrupted === undefined || votersOf(cluster.machines).length < 3) return;
    for (const machine of others.slice(others.length / 2)) cluster.turnOff(machine, true);
    cluster.corrupt(corrupted, "it loses its log", (disk) => disk.remove("wal"));
    await this.requireData("I51", [tenant]);
    cluster.marks.hit("keyspace served by a corrupted node");
    cluster.startAll();
    await this.requirePlacement();
  }

  async #limitRate({ keyspace: { name } }: Present, requestsPerSecond: number): Promise<void> {
    const update = () =>
      this.#operator.request((on, call) => on.update(name, { requestsPerSecond }, call));
    await this.#succeed("liveness", [[`the update of ${name}`, update]]);
    await this.#cluster.run(QUIET_MS);
  }

  /** Runs one writer on each of the machines until `work` has ended. */
  async #writeDuring(
    { clients }: Present,
    machines: readonly Machine[],
    work: () => Promise<void>,
  ) {
    const cluster = this.#cluster;
    const counts = { written: 0, failures: [] as unknown[] };
    const isShort = cluster.plan.raft.retainBytesMax < SHORT_LOG.bytes;
    let end = isShort ? cluster.timeline.now + SHORT_LOG.loadMs : Number.POSITIVE_INFINITY;
    const loops = machines.map(async (machine, writer) => {
      while (cluster.timeline.now < end) {
        await clients.callers.putUnique(writer, CALL_MS, machine).then(
          () => counts.written++,
          (failure: unknown) => counts.failures.push(failure),
        );
        await cluster.timeline.pause(cluster.stream("trial").exponential(WRITE_PAUSE_MS));
      }
    });
    await work();
    end = 0;
    await cluster.runUntilResolved(Promise.all(loops), 2 * CALL_MS);
    return counts;
  }

  /**
   * The backup of each keyspace must become healthy, and then restore its leader's state
   * (I31, I32).
   */
  async requireBackups(): Promise<void> {
    const cluster = this.#cluster;
    const { backups } = cluster;
    if (backups === undefined) return;
    await cluster.run(BACKUP_QUIET_MS);
    for (const { keyspace, group } of this.#keyspaces.present) {
      const leader = () =>
        group.leader?.machine.process?.node?.router.local(keyspace.name, "member");
      await this.#require(
        "liveness",
        () =>
          hasHealthyBackup(leader()) ? [] : [`the backup of ${keyspace.name} stays unhealthy`],
        HEALS_MS,
      );
      const { replica } = leader() as OpenReplica;
      const { checker, record } = backups.of(keyspace);
      await cluster.runUntilResolved(
        checker.requireRestorable(replica, record, replica.status().revision),
        COMMAND_MS,
      );
      await cluster.runUntilResolved(checker.restoreAny(), COMMAND_MS);
      cluster.marks.hit("keyspace restored from its backup");
    }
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
