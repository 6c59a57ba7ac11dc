import { codeOf, corruptionIn, type FeatureLevel, type Millis, messageOf } from "@holdfast/base";
import { DEFAULT_KEYSPACE } from "@holdfast/keyspaces";
import {
  BuildTooOldError,
  type ConfiguredNode,
  type Replica,
  type ReplicaStatus,
  resolveReplicaOptions,
} from "@holdfast/replica";
import type { NodeDeps, OpenReplica } from "@holdfast/replica-host";
import { KEY_INDEX_LIMITS, type KeyIndexLimits } from "@holdfast/state-machine";
import { type NodeStorage, newStoreId, STATE_LIMITS } from "@holdfast/storage";
import type { PeerMessage } from "@holdfast/transport/interface";
import { MemoryPeerHub } from "@holdfast/transport/memory";
import { SimulatedBackups } from "./backup/simulated-backups.ts";
import { Clients } from "./clients/clients.ts";
import { isSettled, isToBeReplaced } from "./cluster-status.ts";
import type { Dice } from "./dice.ts";
import { RandomStreams } from "./dice.ts";
import { AgreementChecker } from "./invariants/agreement-checker.ts";
import { isReport } from "./invariants/controller-checker.ts";
import { GenerationChecker } from "./invariants/generation-checker.ts";
import { HealingChecker } from "./invariants/healing-checker.ts";
import { LevelChecker } from "./invariants/level-checker.ts";
import { checkReceivedFiles } from "./invariants/received-files.ts";
import { SimulatedKeyspaces } from "./keyspaces/simulated-keyspaces.ts";
import {
  drawDownTime,
  LEADER_ZONE,
  type Machine,
  newMachine,
  Process,
  zoneOf,
} from "./machine/machine.ts";
import { isOfDisk, MachineDisk } from "./machine/machine-disk.ts";
import { ProcessTime } from "./machine/process-time.ts";
import { Marks } from "./marks.ts";
import { Network } from "./network/network.ts";
import { bystanderOptions } from "./plan/bystander-plan.ts";
import { memoryOf } from "./plan/limits-plan.ts";
import { type FaultKind, levelsOfBuild, machinesIn, NEXT_LEVEL, type Plan } from "./plan/plan.ts";
import { rootIn } from "./plan/workload-plan.ts";
import type { Settle } from "./settling.ts";
import { Timeline } from "./timeline.ts";
import { Trace, traceLogger } from "./trace.ts";
import { ensure, Violation } from "./violation.ts";
import { SessionWire } from "./wire/session-wire.ts";
import { UnaryWire } from "./wire/unary-wire.ts";
import { WatchWire } from "./wire/watch-wire.ts";

export interface SimulatedClusterDeps {
  readonly seed: number;
  readonly plan: Plan;
  readonly settle: Settle;
  readonly listener?: ((line: string) => void) | undefined;
  readonly eventsMax: number;
}

export interface RecordedFault {
  readonly at: Millis;
  readonly kind: FaultKind;
  readonly text: string;
}

/** The interval at which members compare their data on disk, in ms. */
const HASH_CHECK_MS = 600_000;
/** The members differ in their key indexes, whose pages are tiny, and must still agree. */
const KEY_INDEXES: readonly Partial<KeyIndexLimits>[] = [
  { pageKeysMax: 2 },
  { pageKeysMax: 3, loadedBytesMax: 600, valueBytesMax: 300, changesBytesMax: 200 },
  { pageKeysMax: 8 },
  { pageKeysMax: 1, loadedBytesMax: 0 },
];
/** The interval of the invariant checks, in ms. */
const CHECK_MS = 250;

/**
 * A simulated cluster: machines with production code, the network, clients, and the checkers of the
 * invariants.
 */
export class SimulatedCluster {
  readonly plan: Plan;
  readonly timeline: Timeline = new Timeline();
  readonly trace: Trace;
  readonly marks: Marks = new Marks();
  readonly machines: readonly Machine[];
  readonly network: Network;
  /** The index of the clients in the network. The machines have the indexes below it. */
  readonly clientSlot: number;
  readonly hub: MemoryPeerHub;
  readonly wire: SessionWire;
  readonly unary: UnaryWire;
  readonly watchWire: WatchWire;
  readonly clients: Clients;
  /** `undefined` if the plan has no backup. */
  readonly backups: SimulatedBackups | undefined;
  /** `undefined` if the plan has no named keyspaces. */
  readonly keyspaces: SimulatedKeyspaces | undefined;
  readonly faults: RecordedFault[] = [];
  /** The machines in the cluster file. */
  listed: readonly Machine[];
  /** When the faults began. */
  faultsFrom: Millis | undefined;
  readonly agreement: AgreementChecker = new AgreementChecker();
  /** Takes the place of {@link agreement} in runs with an operator. */
  readonly generations: GenerationChecker = new GenerationChecker();
  readonly levels: LevelChecker;
  readonly healing: HealingChecker;
  readonly #settle: Settle;
  readonly #streams: RandomStreams;
  readonly #eventsMax: number;
  readonly #checkedUpTo = new WeakMap<Replica, number>();
  #failure: unknown;
  #awaitsSettling = false;
  #isSettled = false;

  constructor({ seed, plan, settle, listener, eventsMax }: SimulatedClusterDeps) {
    this.#eventsMax = eventsMax;
    this.plan = plan;
    this.#settle = settle;
    this.#streams = new RandomStreams(seed);
    this.trace = new Trace(listener);
    this.backups = plan.backup.isOn ? new SimulatedBackups(this) : undefined;
    const { timeline } = this;
    const count = machinesIn(plan);
    this.machines = Array.from({ length: count }, (_, slot) => this.#machine(slot));
    this.listed = this.machines.slice(0, plan.nodes + plan.standbys);
    const clientSlot = count;
    this.clientSlot = clientSlot;
    this.network = new Network(
      timeline,
      this.#streams.stream("network"),
      (at) => void timeline.at(at, () => this.hub.refresh()),
      plan.network,
      count + 1,
    );
    const slotOf = (address: string): number => {
      const there = this.machines.findIndex(({ peerAddress }) => peerAddress === address);
      // A message to an old address arrives at the machine that had it, which rejects it.
      return there < 0
        ? this.machines.findIndex(({ name }) => address.startsWith(`${name}:`))
        : there;
    };
    this.levels = new LevelChecker(this.machines);
    const { machines, network, marks } = this;
    this.healing = new HealingChecker(machines, network, marks, plan);
    this.hub = peerHub(timeline, this.network, slotOf);
    const user = rootIn(plan.workload);
    const streams = { timeline, machines, network, clientSlot, user };
    this.wire = new SessionWire({ ...streams, dice: this.#streams.stream("streams") });
    this.unary = new UnaryWire({ timeline, network, machines, marks }, user && { name: user });
    this.watchWire = new WatchWire({ ...streams, dice: this.#streams.stream("watch streams") });
    this.clients = new Clients(
      {
        plan: plan.workload,
        timeline,
        marks: this.marks,
        machines: this.machines,
        wire: this.wire,
        unary: this.unary,
        watchWire: this.watchWire,
        note: (kind, client, subject) => {
          this.trace.note(timeline.now, kind, client, 0, 0, subject);
        },
        failed: (failure) => this.fail(failure),
      },
      this.#streams,
      plan.clockDrift,
    );
    this.keyspaces =
      plan.keyspaces > 0 && !this.hasOperator
        ? new SimulatedKeyspaces(plan, this.clients.workload, this.stream("keyspace clients"))
        : undefined;
  }

  /** Its recoveries and restores begin new generations, which are checked separately. */
  get hasOperator(): boolean {
    return this.plan.procedures !== "";
  }

  /** Returns the random numbers of one purpose, which do not depend on those of other purposes. */
  stream(name: string): Dice {
    return this.#streams.stream(name);
  }

  recordFault(kind: FaultKind, text: string): void {
    this.faults.push({ at: this.timeline.now, kind, text });
  }

  /** Runs the simulation for this time, or until `isOver`. Rejects with the first violation. */
  async run(forMs: Millis, isOver: () => boolean = () => false): Promise<void> {
    const end = this.timeline.now + forMs;
    const isTooLong = (): boolean => this.timeline.events > this.#eventsMax;
    const stops = (): boolean => this.#failure !== undefined || isTooLong() || isOver();
    await this.timeline.runSettling(end, this.#settle, stops);
    if (isTooLong()) this.fail(new Violation("too long", `more than ${this.#eventsMax} events`));
    if (this.#failure !== undefined) throw this.#failure;
  }

  /** Runs the simulation until the promise resolves. A rejection ends the run. */
  async runUntilResolved<Value>(promise: Promise<Value>, withinMs: Millis): Promise<Value> {
    let isOver = false;
    promise.then(
      () => {
        isOver = true;
      },
      (failure: unknown) => this.fail(failure),
    );
    await this.run(withinMs, () => isOver);
    ensure(isOver, "liveness", () => "a call without faults did not end");
    return promise;
  }

  /** Ends the run. */
  fail(failure: unknown): void {
    this.#failure ??= failure;
  }

  startAll(): void {
    for (const machine of this.machines) this.start(machine);
  }

  /** @param prepare Writes to the disk before the node opens it. */
  start(machine: Machine, prepare?: (host: NodeDeps) => Promise<void>): void {
    if (machine.process !== undefined || machine.isDead) return;
    machine.lives++;
    machine.restarting = false;
    machine.plannedCrash = undefined;
    machine.diskFailed = false;
    this.trace.note(this.timeline.now, "starts", machine.slot, machine.lives);
    const { raft, batchOperationsMax, readBytesMax, sessionIdleMs } = this.plan;
    // Every second member forgets its recent rows.
    const recentBytesMax = machine.slot % 2 === 0 ? STATE_LIMITS.recentBytesMax : 1;
    const state = { ...STATE_LIMITS, flushDelayMs: this.plan.flushDelayMs, recentBytesMax };
    const levels = levelsOfBuild(machine.readsLevel, this.plan);
    const limits = {
      ...{ raft, batchOperationsMax, readBytesMax, sessionIdleMs, state, levels },
      ...memoryOf(machine.slot, this.plan),
      snapshotBytesPerSecond: this.plan.snapshotBytesPerSecond ?? 0,
      ...bystanderOptions(this.plan),
      keyIndex: { ...KEY_INDEX_LIMITS, ...KEY_INDEXES[machine.slot % KEY_INDEXES.length] },
      healing: {
        deadAfterMs: this.plan.deadAfterMs,
        leaderZone: this.plan.hasLeaderZone ? LEADER_ZONE : undefined,
      },
      hashCheckMs: this.plan.faults.build === undefined ? 0 : HASH_CHECK_MS,
    };
    const process: Process = new Process({
      machine,
      timeline: this.timeline,
      hub: this.hub,
      nodes: this.#configuredFor(machine),
      options: resolveReplicaOptions(limits),
      plan: this.plan,
      logger: traceLogger((line, fields) => {
        this.trace.note(this.timeline.now, line, machine.slot, 0, 0, fields);
      }),
      watch: (storage) => this.#watch(machine, storage),
      opened: (open, time) => this.#opened(machine, open, time),
      receives: (messages) => {
        this.#catchViolation(() => this.levels.received(machine, messages, levels));
        if (process.replica) this.keyspaces?.controller.received(process.replica, messages);
      },
      sends: (messages) => this.#sends(machine, messages),
      backupsOf: (time) => this.backups?.create(this.backups.first, machine, time),
      snapshotReceived: (keyspace) => {
        if (keyspace !== DEFAULT_KEYSPACE) return this.marks.hit("snapshot of a keyspace");
        this.marks.hit("snapshot received");
        this.#catchViolation(() => checkReceivedFiles(machine));
      },
      failed: (failure) => this.#stopped(machine, failure),
    });
    machine.process = process;
    process.start(prepare);
  }

  /** Kills the process of a machine or cuts its power, and starts it again later. */
  crash(
    machine: Machine,
    { powerLost, reason }: { readonly powerLost: boolean; readonly reason: string },
  ): void {
    if (!this.#end(machine, { powerLost, reason })) return;
    this.#startLater(machine);
  }

  /** Like {@link crash}, but the machine then stays off until {@link start}. */
  turnOff(machine: Machine, powerLost: boolean): void {
    this.#end(machine, { powerLost, reason: "it is turned off" });
  }

  /** Stops the process as SIGTERM does, and restarts it later. */
  restart(machine: Machine): void {
    const { process } = machine;
    if (process === undefined || process.isStopping) return;
    this.trace.note(this.timeline.now, "receives SIGTERM", machine.slot);
    const ended = (reason: string): void => {
      if (machine.process === process) this.crash(machine, { powerLost: false, reason });
    };
    process.time.run(() => {
      process.stop().then(
        () => {
          this.marks.hit("process restarted");
          ended("it has stopped");
        },
        (failure: unknown) => ended(messageOf(failure)),
      );
    });
  }

  /** Restarts the process with another build. */
  changeBuild(machine: Machine, readsLevel: FeatureLevel): void {
    this.trace.note(this.timeline.now, "gets another build", machine.slot, readsLevel);
    this.crash(machine, { powerLost: false, reason: "another build" });
    machine.readBefore = machine.readsLevel;
    machine.readsLevel = readsLevel;
  }

  /** Empties the disk. The machine starts as a new node. */
  wipe(machine: Machine): void {
    this.#end(machine, { powerLost: true, reason: "its disk is wiped" });
    machine.disk = this.#diskOf(machine.slot);
    machine.storeId = newStoreId(machine.dice.random);
    machine.rebuild = undefined;
    machine.isCorrupt = false;
    this.#startLater(machine);
  }

  /** Changes the content of a disk while the machine is off. */
  corrupt(machine: Machine, reason: string, change: (disk: MachineDisk) => void): void {
    this.#end(machine, { powerLost: true, reason });
    machine.isCorrupt = true;
    change(machine.disk);
    this.#startLater(machine);
  }

  /** Restarts machines with other addresses, and changes the cluster file of all nodes. */
  move(places: ReadonlyMap<Machine, string>): void {
    for (const machine of places.keys()) {
      this.#end(machine, { powerLost: false, reason: "it moves" });
    }
    for (const [machine, address] of places) {
      this.trace.note(this.timeline.now, "moves", machine.slot, 0, 0, address);
      machine.peerAddress = address;
      this.#startLater(machine);
    }
  }

  /** Pauses the process. Returns false if there is none. */
  pause({ process, slot }: Machine, forMs: Millis): boolean {
    if (process === undefined) return false;
    this.trace.note(this.timeline.now, "is paused", slot, Math.round(forMs));
    process.time.pause(forMs);
    return true;
  }

  #sends(
    { process, reportsLostUntil }: Machine,
    messages: readonly PeerMessage[],
  ): readonly PeerMessage[] {
    const { keyspaces, timeline } = this;
    const system = process?.replica;
    if (keyspaces && system)
      this.#catchViolation(() => keyspaces.controller.sends(system, messages));
    return timeline.now < reportsLostUntil ? messages.filter((one) => !isReport(one)) : messages;
  }

  #changed(machine: Machine, status: ReplicaStatus): void {
    this.#catchViolation(() => this.agreement.checkStatus(machine.name, status));
    this.#catchViolation(() => this.healing.changed(machine, status, this.timeline.now));
  }

  /** Checks the status and the applied entries of all nodes. */
  check(): void {
    if (this.hasOperator) return this.#catchViolation(() => this.generations.observeAll());
    this.healing.observe(this.timeline.now);
    this.#catchViolation(() => this.keyspaces?.observe());
    for (const { name, process, slot } of this.machines) {
      const replica = process?.replica;
      if (process === undefined || replica === undefined) continue;
      this.#catchViolation(() => {
        this.levels.checkStatus(slot, replica.status());
        const from = this.#checkedUpTo.get(replica) ?? 0;
        this.#checkedUpTo.set(replica, this.agreement.checkHashes(name, replica, from));
      });
      const behind = process.services?.watches.hub.watchersBehind ?? 0;
      if (behind > 0) this.marks.hit("watch read events from disk");
    }
  }

  #catchViolation(check: () => void): void {
    try {
      check();
    } catch (error) {
      this.fail(error);
    }
  }

  startChecks(): void {
    this.timeline.after(CHECK_MS, () => {
      this.check();
      this.#isSettled = this.#awaitsSettling && isSettled(this.machines);
      if (this.#awaitsSettling) this.#wipeRemoved();
      this.startChecks();
    });
  }

  /**
   * Runs the simulation until all members have applied the same entries. Returns false after the
   * time limit.
   */
  async runUntilSettled(withinMs: Millis): Promise<boolean> {
    this.#awaitsSettling = true;
    this.#isSettled = false;
    await this.run(withinMs, () => this.#isSettled);
    this.#awaitsSettling = false;
    return this.#isSettled;
  }

  /**
   * Does what the error of a removed node asks for, if the cluster still has the member before it.
   */
  #wipeRemoved(): void {
    for (const machine of this.machines) {
      if (isToBeReplaced(machine, this.machines)) this.wipe(machine);
    }
  }

  /** The cluster file of a node: the first members and the node itself. A process reads it once. */
  #configuredFor(machine: Machine): readonly ConfiguredNode[] {
    const { nodes, hasLeaderZone } = this.plan;
    return this.machines
      .filter((one) => this.listed.includes(one) || one === machine)
      .map(({ name, peerAddress, clientAddress, slot, zone, region }) => ({
        region,
        ...{ name, peerAddress, clientAddress },
        isStandby: slot >= nodes,
        zone: hasLeaderZone ? zoneOf(slot) : zone,
      }));
  }

  #end(
    machine: Machine,
    { powerLost, reason }: { readonly powerLost: boolean; readonly reason: string },
  ): boolean {
    const { process } = machine;
    if (process === undefined) return false;
    this.trace.note(
      this.timeline.now,
      powerLost ? "loses power" : "is killed",
      machine.slot,
      0,
      0,
      reason,
    );
    if (!process.isStopping) this.marks.hit(powerLost ? "power cut" : "process killed");
    // Other nodes may depend on what this one has applied.
    this.check();
    machine.process = undefined;
    machine.plannedCrash = undefined;
    machine.disk.crash(powerLost ? "power cut" : "kill");
    this.network.disconnect(machine.slot);
    process.end();
    this.wire.processEnded(machine, { powerLost });
    this.watchWire.processEnded(machine, { powerLost });
    this.unary.processEnded(process, { powerLost });
    return true;
  }

  #startLater(machine: Machine): void {
    if (machine.restarting) return;
    machine.restarting = true;
    const { electionTimeoutMs } = this.plan.raft;
    const { lives } = machine;
    this.timeline.after(drawDownTime(this.#streams.stream("starts"), electionTimeoutMs), () => {
      // It may have been started earlier, and be turned off now.
      if (machine.lives === lives) this.start(machine);
    });
  }

  /** A node may replace only a corrupted store of `default`. */
  #watch(machine: Machine, storage: NodeStorage): NodeStorage {
    const { lives } = machine;
    return {
      ...storage,
      files: this.keyspaces?.watch(machine, storage.files) ?? storage.files,
      replaceDefault: async (corruption) => {
        if (machine.process === undefined || machine.lives !== lives) return;
        if (machine.rejoins && machine.process.replica?.status().state === "removed") {
          this.marks.hit("removed node joined again");
          return storage.replaceDefault(corruption);
        }
        ensure(
          machine.isCorrupt,
          "stop",
          () => `${machine.name} gives up an intact store: ${corruption.why}`,
        );
        this.marks.hit("corrupted node rebuilt");
        machine.wiped = true;
        machine.isCorrupt = false;
        await storage.replaceDefault(corruption);
      },
    };
  }

  #opened(machine: Machine, open: OpenReplica, time: ProcessTime): void {
    const { replica } = open;
    if (this.hasOperator) {
      this.generations.add(machine, open);
      replica.onChange(() => this.#catchViolation(() => this.generations.observe(open)));
      return replica.onFailure((failure) => time.hasEnded || this.#stopped(machine, failure));
    }
    this.keyspaces?.opened(machine, open);
    this.backups?.record(this.backups.first, open, time);
    if (open.name !== DEFAULT_KEYSPACE) return;
    replica.onChange((status) => time.hasEnded || this.#changed(machine, status));
    replica.onFailure((failure) => {
      if (time.hasEnded) return;
      this.check();
      const isOfFault =
        (machine.diskFailed && isOfDisk(failure)) ||
        (machine.isCorrupt && corruptionIn(failure) !== undefined);
      // After a fault, the node decides whether it continues.
      if (!isOfFault) this.#stopped(machine, failure);
    });
  }

  /** A node may stop only because of a failed disk or an old build. */
  #stopped(machine: Machine, failure: unknown): void {
    if (machine.diskFailed && isOfDisk(failure)) {
      this.marks.hit("write failed, node stopped");
      this.crash(machine, { powerLost: false, reason: messageOf(failure) });
      return;
    }
    if (machine.forcesNewCluster && codeOf(failure) === "NOT_RECOVERABLE") {
      machine.forcesNewCluster = false;
      return this.crash(machine, { powerLost: false, reason: messageOf(failure) });
    }
    if (codeOf(failure) === "ADDED_AGAIN")
      return this.crash(machine, { powerLost: false, reason: messageOf(failure) });
    if (failure instanceof BuildTooOldError && this.levels.isTooOld(machine)) {
      this.marks.hit("older build refused to start");
      this.changeBuild(machine, NEXT_LEVEL);
      return;
    }
    const what = `node ${machine.slot} stopped: ${messageOf(failure)}`;
    this.fail(
      failure instanceof Violation ? failure : new Violation("stop", what, { cause: failure }),
    );
  }

  #machine(slot: number): Machine {
    const dice = this.#streams.stream(`node/${slot}`);
    return newMachine({ slot, dice, disk: this.#diskOf(slot) }, this.plan);
  }

  #diskOf(slot: number): MachineDisk {
    return new MachineDisk({
      timeline: this.timeline,
      dice: this.#streams.stream(`disk/${slot}`),
      writeMs: this.plan.writeMs,
      rowsMs: this.plan.rowsMs,
      volumeBytes: this.plan.diskBytes,
      process: () => this.machines[slot]?.process?.time,
      atCrashPoint: () => this.#crashIfPlanned(this.machines[slot]),
    });
  }

  /** Crashes the process if a crash is planned for this point. */
  #crashIfPlanned(machine: Machine | undefined): void {
    const planned = machine?.plannedCrash;
    if (machine === undefined || planned === undefined) return;
    planned.crashPoints--;
    if (planned.crashPoints > 0) return;
    this.marks.hit("crash during a write");
    this.crash(machine, { powerLost: planned.powerLost, reason: "crash during a write" });
  }
}

/** Connects nodes over the simulated network, with production's handshake and codec. */
function peerHub(
  timeline: Timeline,
  network: Network,
  slotOf: (address: string) => number,
): MemoryPeerHub {
  const time = new ProcessTime(timeline);
  return new MemoryPeerHub(time, time, {
    encode: true,
    carry: (from, to, arrive, messages = []) => {
      for (const one of messages) {
        const { kind } = one.kind === "raft" ? one.message : one;
        network.peerMessages.set(kind, (network.peerMessages.get(kind) ?? 0) + 1);
      }
      // No machine ever had the address that a node dials for a member without one.
      if (slotOf(to) >= 0) network.carry(slotOf(from), slotOf(to), { arrive });
    },
    isCut: (a, b) => network.isCut(slotOf(a), slotOf(b)) || network.isCut(slotOf(b), slotOf(a)),
  });
}
