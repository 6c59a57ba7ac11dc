import { type Millis, NEWEST_LEVEL } from "@holdfast/base";
import type { SimulatedBackups } from "../backup/simulated-backups.ts";
import { isSettled, leaderOf, membersOf, statusOf, votersOf } from "../cluster-status.ts";
import type { Dice } from "../dice.ts";
import { valueFilesOn } from "../invariants/received-files.ts";
import { storesOn } from "../keyspaces/found-store.ts";
import type { SimulatedKeyspaces } from "../keyspaces/simulated-keyspaces.ts";
import { type Machine, peerAddressOf } from "../machine/machine.ts";
import { cutsOneWay, type DirectedLink, drawPartition } from "../network/partition.ts";
import { type FaultKind, NEXT_LEVEL } from "../plan/plan.ts";
import type { Retries } from "../retries.ts";
import type { SimulatedCluster } from "../simulated-cluster.ts";
import { formatMs } from "../trace.ts";
import { Violation } from "../violation.ts";
import { KeyspaceOperator } from "./keyspace-operator.ts";
import { Operator } from "./operator.ts";

/** The pause between two restores during the faults, in ms. */
const RESTORE_EVERY_MS = 4_000;
/** A node that is sent corrupted files discards at most this many snapshots in this time, in ms. */
const DISCARDED_MAX = 4;
const CORRUPT_SENDER_MS = 10_000;

/** Causes random faults. Named after Jepsen's fault injector. */
export class Nemesis {
  readonly operator: Operator;
  readonly #cluster: SimulatedCluster;
  #active = false;
  /** The number of moves so far, which makes new addresses unique. */
  #moves = 0;
  /** Repairs a corrupted sender. If no transfer has read the file, the final checks would. */
  #repairSender: (() => void) | undefined;

  constructor(cluster: SimulatedCluster) {
    this.#cluster = cluster;
    this.operator = new Operator(cluster);
  }

  start(): void {
    this.#active = true;
    this.#every("crash", (dice) => this.#crash(dice));
    this.#every("restart", (dice) => this.#restart(dice));
    this.#every("pause", (dice) => this.#pause(dice));
    this.#every("partition", (dice) => this.#partition(dice));
    this.#every("diskStall", (dice) => this.#stall(dice));
    this.#every("writeError", (dice) => this.#failWrite(dice));
    this.#every("breakStreams", (dice) => this.#breakStreams(dice));
    this.#every("transfer", (dice) => this.operator.transfer(dice));
    this.#every("wipe", (dice) => this.#wipe(dice));
    this.#every("membership", (dice) => this.operator.changeMembership(dice));
    this.#every("move", (dice) => this.#move(dice));
    this.#every("build", (dice) => this.#changeBuild(dice));
    this.#every("damage", (dice) => this.#corruption(dice));
    this.#every("corruptSender", (dice) => this.#corruptSender(dice));
    this.#every("goBack", (dice) => this.#goBack(dice));
    this.#every("absence", (dice) => this.#turnOff(dice));
    this.#every("pauseHealing", (dice) => this.operator.pauseHealing(dice));
    const { backups, keyspaces } = this.#cluster;
    if (keyspaces !== undefined) this.#disturbKeyspaces(keyspaces);
    if (backups === undefined) return;
    backups.target.isFaulty = true;
    this.#every("backupTarget", (dice) => this.#disturbTarget(backups, dice));
    this.#restoreMeanwhile(backups).catch((failure: unknown) => this.#cluster.fail(failure));
  }

  /**
   * Ends all faults: links and disks work, and all processes run. Then restarts older builds as the
   * newest one.
   */
  stop(): void {
    this.#active = false;
    const cluster = this.#cluster;
    const { clientSlot } = cluster;
    const slots = [...cluster.machines.map(({ slot }) => slot), clientSlot];
    cluster.trace.note(cluster.timeline.now, "the faults end", 0);
    cluster.network.faulty = false;
    cluster.backups?.target.heal();
    for (const from of slots) for (const to of slots) cluster.network.heal(from, to);
    for (const machine of cluster.machines) {
      machine.plannedCrash = undefined;
      machine.reportsLostUntil = 0;
      machine.disk.heal();
      machine.process?.time.resume();
      cluster.start(machine);
    }
    this.#repairSender?.();
    this.#upgradeAll();
  }

  #disturbKeyspaces(keyspaces: SimulatedKeyspaces): void {
    const operator = new KeyspaceOperator(this.#cluster, keyspaces);
    this.#every("keyspaceRequest", () => operator.changeAny());
    this.#every("drain", () => operator.drainAny());
    this.#every("keyspaceDamage", (dice) => this.#corruptKeyspace(keyspaces, dice));
    this.#every("lostReports", (dice) => this.#loseReports(dice));
    this.#every("death", (dice) => this.#destroy(dice));
  }

  #corruptKeyspace({ harmed }: SimulatedKeyspaces, dice: Dice): void {
    const cluster = this.#cluster;
    const machine = this.#drawTarget(dice);
    const store = dice.pick(storesOn(machine));
    if (store === undefined || !this.operator.areKeyspacesRedundant) return;
    const part = `${store.path}/${dice.pick(machine.disk.list(store.path))}`;
    const [action, path] = dice.pick<readonly ["flipByte" | "remove", string]>([
      ["flipByte", `${store.path}/wal`],
      ["flipByte", "keyspaces/catalogue"],
      ["remove", part],
      ["remove", store.path],
    ]);
    const reason = `${path} ${action === "remove" ? "disappears" : "is corrupted"}`;
    cluster.recordFault("keyspaceDamage", `on node ${machine.slot}, ${reason}`);
    cluster.crash(machine, { powerLost: true, reason });
    machine.disk[action](path);
    if (path.startsWith(store.path)) harmed.add(store.storeId);
  }

  #loseReports(dice: Dice): void {
    const cluster = this.#cluster;
    const machine = dice.pick(cluster.machines) as Machine;
    const forMs = dice.logarithmic(3_000, 15_000);
    cluster.recordFault(
      "lostReports",
      `the reports of node ${machine.slot} are lost for ${formatMs(forMs)}`,
    );
    machine.reportsLostUntil = cluster.timeline.now + forMs;
  }

  /** Destroys at most one machine in a run. */
  #destroy(dice: Dice): void {
    const cluster = this.#cluster;
    if (!this.#canLoseStore() || cluster.machines.some(({ isDead }) => isDead)) return;
    const machine = dice.pick(membersOf(cluster.machines)) as Machine;
    cluster.recordFault("death", `node ${machine.slot} never starts again`);
    machine.isDead = true;
    cluster.turnOff(machine, true);
  }

  #disturbTarget({ target }: SimulatedBackups, dice: Dice): void {
    const cluster = this.#cluster;
    if (dice.chance(0.3)) {
      const lost = dice.chance(0.3) ? target.names : dice.shuffled(target.names).slice(0, 1);
      cluster.recordFault("backupTarget", `the backup target loses ${lost.length} of its objects`);
      return target.lose(lost);
    }
    const outage = dice.pick(["everything", "writes", "snapshots"] as const);
    const forMs = dice.logarithmic(1_000, 30_000);
    cluster.recordFault(
      "backupTarget",
      `the backup target rejects ${outage} for ${formatMs(forMs)}`,
    );
    target.startOutage(outage, forMs);
  }

  async #restoreMeanwhile({ checker, clocks }: SimulatedBackups): Promise<void> {
    while (this.#active) {
      await this.#cluster.timeline.pause(RESTORE_EVERY_MS);
      clocks.disturb(this.#cluster.machines, 0.5);
      await checker.restoreAny();
    }
  }

  #upgradeAll(): void {
    const cluster = this.#cluster;
    if (cluster.plan.faults.build === undefined) return;
    for (const machine of cluster.machines) {
      if (machine.readsLevel < NEXT_LEVEL) cluster.changeBuild(machine, NEXT_LEVEL);
    }
  }

  /**
   * Restarts a node with another build. An older build refuses to start if the cluster version has
   * risen above it.
   */
  #changeBuild(dice: Dice): void {
    const cluster = this.#cluster;
    const machine = this.#drawTarget(dice);
    const level = dice.pick([NEWEST_LEVEL, NEXT_LEVEL]);
    if (machine.process === undefined || level === machine.readsLevel) return;
    cluster.marks.hit("build changed");
    cluster.recordFault("build", `node ${machine.slot} restarts with a build of level ${level}`);
    cluster.changeBuild(machine, level);
  }

  /** Stops as many voters as possible without losing the quorum, and returns them. */
  stopMinority(): readonly Machine[] {
    const cluster = this.#cluster;
    const dice = cluster.stream("minority");
    const members = dice.shuffled(votersOf(cluster.machines));
    const stopped = members.slice(0, Math.floor((members.length - 1) / 2));
    for (const machine of stopped) cluster.turnOff(machine, dice.chance(0.5));
    if (stopped.length > 0) cluster.marks.hit("minority stopped");
    return stopped;
  }

  /** Requests membership changes and a leadership transfer, which must succeed without faults. */
  requestAdministration(): Retries {
    return this.operator.requestAll(this.#cluster.stream("operator"));
  }

  #every(kind: FaultKind, act: (dice: Dice) => void): void {
    const cluster = this.#cluster;
    const mean = cluster.plan.faults[kind];
    if (mean === undefined) return;
    const dice = cluster.stream(`faults/${kind}`);
    cluster.timeline.after(dice.exponential(mean), () => {
      if (!this.#active) return;
      act(dice);
      this.#every(kind, act);
    });
  }

  #crash(dice: Dice): void {
    const cluster = this.#cluster;
    const { powerShare, diskShare } = cluster.plan.faults;
    const machine = this.#drawTarget(dice);
    const powerLost = dice.chance(powerShare);
    const isDuringWrite = dice.chance(diskShare);
    const what = `node ${machine.slot} ${powerLost ? "loses power" : "is killed"}`;
    const when = isDuringWrite ? " during one of its next writes" : "";
    cluster.recordFault("crash", `${what}${when}`);
    if (isDuringWrite) machine.plannedCrash = { crashPoints: dice.between(1, 12), powerLost };
    else cluster.crash(machine, { powerLost, reason: "a fault" });
  }

  /** Turns a node off for so long that a standby may replace it. */
  #turnOff(dice: Dice): void {
    const cluster = this.#cluster;
    const machine = this.#drawTarget(dice);
    if (machine.process === undefined) return;
    const forMs = cluster.plan.deadAfterMs * dice.logarithmic(0.5, 4);
    cluster.recordFault("absence", `node ${machine.slot} is off for ${formatMs(forMs)}`);
    cluster.turnOff(machine, dice.chance(0.5));
    cluster.timeline.after(forMs, () => {
      if (this.#active) cluster.start(machine);
    });
  }

  #restart(dice: Dice): void {
    const cluster = this.#cluster;
    const machine = this.#drawTarget(dice);
    cluster.recordFault("restart", `node ${machine.slot} receives SIGTERM`);
    cluster.restart(machine);
  }

  #pause(dice: Dice): void {
    const cluster = this.#cluster;
    const max = dice.chance(0.15) ? 10_000 : 4 * this.#electionTimeoutMs;
    const machine = this.#drawTarget(dice);
    const forMs = dice.logarithmic(20, max);
    if (!cluster.pause(machine, forMs)) return;
    cluster.marks.hit("process paused");
    cluster.recordFault("pause", `node ${machine.slot} is paused for ${formatMs(forMs)}`);
  }

  #partition(dice: Dice): void {
    const cluster = this.#cluster;
    const { clientSlot } = cluster;
    const { machines, network, timeline, trace, marks } = cluster;
    const slots = machines.map(({ slot }) => slot);
    const links = drawPartition(dice, dice.chance(0.3) ? [...slots, clientSlot] : slots);
    if (links.length > 0) marks.hit(cutsOneWay(links) ? "links cut one way" : "links cut");
    const cutMs = this.#electionTimeoutMs * dice.logarithmic(0.3, 10);
    if (links.length > 0) cluster.recordFault("partition", this.#describeCut(links, cutMs));
    for (const [from, to] of links) {
      trace.note(timeline.now, "is cut from", from, to);
      network.cut(from, to, timeline.now + cutMs * (0.5 + dice.fraction()));
    }
  }

  #stall(dice: Dice): void {
    const cluster = this.#cluster;
    const machine = this.#drawTarget(dice);
    if (machine.process !== undefined) cluster.marks.hit("disk stalled");
    const until = cluster.timeline.now + this.#electionTimeoutMs * dice.logarithmic(0.2, 8);
    const { now } = cluster.timeline;
    cluster.trace.note(now, "its disk stalls", machine.slot);
    cluster.recordFault(
      "diskStall",
      `the disk of node ${machine.slot} stalls for ${formatMs(until - now)}`,
    );
    machine.disk.stall(until);
  }

  #failWrite(dice: Dice): void {
    const cluster = this.#cluster;
    const machine = this.#drawTarget(dice);
    if (machine.process?.replica === undefined) return;
    cluster.trace.note(cluster.timeline.now, "its next write fails", machine.slot);
    cluster.recordFault("writeError", `the next write of node ${machine.slot} fails`);
    machine.diskFailed = true;
    machine.disk.failNext();
  }

  #breakStreams(dice: Dice): void {
    const cluster = this.#cluster;
    const share = dice.pick([0.3, 1]);
    const broken = cluster.wire.breakSome(share) + cluster.watchWire.breakSome(share);
    if (broken === 0) return;
    cluster.marks.hit("client connections broken");
    cluster.recordFault(
      "breakStreams",
      `${broken} ${broken === 1 ? "connection of a client breaks" : "connections of clients break"}`,
    );
  }

  /**
   * Whether the other voters have a quorum and every acknowledged entry if a member loses its store
   * (decision 28).
   */
  #canLoseStore(): boolean {
    const { machines } = this.#cluster;
    return (
      votersOf(machines).length >= 3 && isSettled(machines) && this.operator.areKeyspacesRedundant
    );
  }

  #wipe(dice: Dice): void {
    const cluster = this.#cluster;
    const members = membersOf(cluster.machines);
    if (!this.#canLoseStore()) return;
    if (members.some(({ wiped }) => wiped)) cluster.marks.hit("wiped node admitted");
    const machine = dice.pick(members) as Machine;
    machine.wiped = true;
    cluster.marks.hit("node wiped");
    cluster.recordFault("wipe", `the disk of node ${machine.slot} is wiped`);
    cluster.wipe(machine);
  }

  #corruption(dice: Dice): void {
    const cluster = this.#cluster;
    const members = membersOf(cluster.machines);
    if (!this.#canLoseStore()) return;
    const machine = dice.pick(members) as Machine;
    cluster.marks.hit("log corrupted");
    cluster.recordFault("damage", `a byte of the log of node ${machine.slot} changes`);
    cluster.corrupt(machine, "its log is corrupted", (disk) => disk.flipByte("wal"));
  }

  #corruptSender(dice: Dice): void {
    const cluster = this.#cluster;
    const leader = leaderOf(cluster.machines);
    const path = leader && dice.pick(valueFilesOn(leader));
    const isOnlyCorruptNode = !cluster.machines.some(({ isCorrupt }) => isCorrupt);
    if (leader === undefined || path === undefined || !this.#canLoseStore() || !isOnlyCorruptNode)
      return;
    const follower = dice.pick(
      votersOf(cluster.machines).filter((one) => one !== leader),
    ) as Machine;
    cluster.recordFault(
      "corruptSender",
      `the disk of node ${follower.slot} is wiped, and ${path} on node ${leader.slot} is corrupted`,
    );
    follower.wiped = true;
    cluster.wipe(follower);
    // Cancels its restart.
    follower.lives++;
    leader.isCorrupt = true;
    // A leader that has not noticed the loss yet would stop at once, and leave no quorum.
    cluster.timeline.after(cluster.plan.raft.electionTimeoutMs, () => {
      const { disk } = leader;
      const position = this.#active ? disk.flipByte(path) : undefined;
      this.#repairSender = () => {
        if (position !== undefined && leader.isCorrupt) disk.flipByte(path, position);
      };
      cluster.start(follower);
      this.#expectIntactSnapshot(follower);
    });
  }

  /** Without other faults, a sender finds its corruption after the first report (I69). */
  #expectIntactSnapshot(receiver: Machine): void {
    const { process, name } = receiver;
    this.#cluster.timeline.after(CORRUPT_SENDER_MS, () => {
      const discarded = process?.discardedSnapshots ?? 0;
      if (discarded > DISCARDED_MAX)
        this.#cluster.fail(new Violation("I69", `${name} has discarded ${discarded} snapshots`));
    });
  }

  /**
   * Copies a member's disk, or puts an earlier copy back, as if a virtual machine were restored.
   */
  #goBack(dice: Dice): void {
    const cluster = this.#cluster;
    const members = membersOf(cluster.machines);
    if (!this.#canLoseStore()) return;
    const copied = members.filter(
      (machine) =>
        machine.copy !== undefined && machine.copy.memberId === statusOf(machine)?.memberId,
    );
    const machine = dice.pick(copied.length > 0 ? copied : members) as Machine;
    const { copy, slot } = machine;
    if (copied.length === 0 || copy === undefined) {
      machine.copy = { disk: machine.disk.copy(), memberId: statusOf(machine)?.memberId };
      return;
    }
    machine.copy = undefined;
    cluster.marks.hit("older disk copy used");
    cluster.recordFault("goBack", `the disk of node ${slot} is replaced by an older copy`);
    cluster.corrupt(machine, "an older copy of its disk is used", (disk) =>
      disk.putBack(copy.disk),
    );
    for (const { storeId } of storesOn(machine)) cluster.keyspaces?.harmed.add(storeId);
  }

  /**
   * Changes the addresses of one or all members, which may exchange them. Nodes that are not
   * members restart, because they read the cluster file only once.
   */
  #move(dice: Dice): void {
    const cluster = this.#cluster;
    const members = membersOf(cluster.machines);
    if (members.length === 0 || !isSettled(cluster.machines)) return;
    const moved = dice.chance(0.5) ? members : [dice.pick(members) as Machine];
    const isExchange = moved.length > 1 && dice.chance(0.5);
    cluster.marks.hit(moved.length > 1 ? "all nodes moved" : "node moved");
    if (isExchange) cluster.marks.hit("addresses exchanged");
    const names = moved.map(({ slot }) => slot).join(", ");
    cluster.recordFault(
      "move",
      isExchange ? `nodes ${names} exchange their addresses` : `node ${names} moves`,
    );
    this.#moves++;
    const places = moved.map((machine, at): [Machine, string] => {
      const next = moved[(at + 1) % moved.length] ?? machine;
      return [machine, isExchange ? next.peerAddress : peerAddressOf(machine.slot, this.#moves)];
    });
    cluster.move(new Map(places));
    for (const machine of cluster.machines)
      if (!members.includes(machine)) cluster.restart(machine);
  }

  #describeCut(links: readonly DirectedLink[], ms: Millis): string {
    const { clientSlot } = this.#cluster;
    const name = (slot: number): string => (slot === clientSlot ? "clients" : `${slot}`);
    const names = links.map(([from, to]) => `${name(from)}→${name(to)}`).join(", ");
    return `${links.length === 1 ? "link" : "links"} ${names} cut for up to ${formatMs(1.5 * ms)}`;
  }

  #drawTarget(dice: Dice): Machine {
    const cluster = this.#cluster;
    const leader = leaderOf(cluster.machines);
    return leader !== undefined && dice.chance(cluster.plan.faults.leaderShare)
      ? leader
      : (dice.pick(cluster.machines) as Machine);
  }

  get #electionTimeoutMs(): Millis {
    return this.#cluster.plan.raft.electionTimeoutMs;
  }
}
