import type { ContinuousBackup } from "@holdfast/backup";
import {
  type BootId,
  type Clock,
  type FeatureLevel,
  FIRST_GROUP,
  type Logger,
  type MemberId,
  type Millis,
  NEWEST_LEVEL,
  type StoreId,
  toHex,
} from "@holdfast/base";
import type { Keyspaces } from "@holdfast/keyspaces";
import { DEFAULT_OPERATION_LIMITS, type UserName } from "@holdfast/protocol/commands";
import {
  type ConfiguredNode,
  forceNewCluster,
  type PeerMessage,
  type PeerNetwork,
  Replica,
  type ReplicaOptions,
  type ReplicaParts,
  type ReplicaStatus,
} from "@holdfast/replica";
import {
  ADMISSION_LIMITS,
  type Admission,
  Headers,
  type Identity,
  KvService,
  LeaseService,
  MaintenanceService,
  ReplicaCalls,
  SESSION_LIMITS,
  SessionService,
  type WatchLimits,
  WatchService,
} from "@holdfast/service";
import { rowLayout } from "@holdfast/state-machine";
import { type Engine, StateDirectories, WriteAheadLog } from "@holdfast/storage";
import type { Boot, DiskCopy } from "@holdfast/storage/faults";
import { decodeMembership, encodeMembership } from "@holdfast/transport";
import type { MemoryPeerHub } from "@holdfast/transport/memory";
import type { Dice } from "../dice.ts";
import type { Plan } from "../plan/plan.ts";
import type { Timeline } from "../timeline.ts";
import { LocalClock } from "./local-clock.ts";
import type { MachineDisk } from "./machine-disk.ts";
import { ProcessTime } from "./process-time.ts";

/** A computer with its disk. One process at a time runs on it. */
export interface Machine {
  readonly slot: number;
  readonly name: string;
  /** Changes only while no process runs. */
  peerAddress: string;
  readonly clientAddress: string;
  /** The zone that it announces. */
  readonly zone: string | undefined;
  readonly dice: Dice;
  readonly clock: LocalClock;
  disk: MachineDisk;
  storeId: StoreId;
  /** Whether its disk was wiped while it was a member. */
  wiped: boolean;
  /** The feature level of its build. */
  readsLevel: FeatureLevel;
  /** The feature level of its previous build, which other members may still assume. */
  readBefore: FeatureLevel;
  process: Process | undefined;
  /** The number of processes that have run on it. */
  lives: number;
  restarting: boolean;
  /** Whether no process can start on it. */
  isDead: boolean;
  /** Until then, its reports about keyspaces are lost. */
  reportsLostUntil: Millis;
  /** A crash during one of the next writes. */
  plannedCrash: PlannedCrash | undefined;
  /** Whether its disk was damaged or replaced by an older copy. Then the process may stop. */
  isDamaged: boolean;
  /** An older copy of its disk. */
  copy: OldCopy | undefined;
  /** Whether a write of its current process fails or has failed. Then the process may stop. */
  diskFailed: boolean;
  /** Whether its processes drop all other members when they start. */
  forcesNewCluster?: boolean;
}

export interface OldCopy {
  readonly disk: DiskCopy;
  /** The member at the time of the copy. */
  readonly memberId: MemberId | undefined;
}

export interface PlannedCrash {
  /** The number of beginnings and ends of writes before the crash. */
  crashPoints: number;
  readonly powerLost: boolean;
}

export function newMachine(
  { slot, dice, disk }: Pick<Machine, "slot" | "dice" | "disk">,
  plan: Plan,
): Machine {
  return {
    slot,
    name: `n${slot + 1}`,
    peerAddress: peerAddressOf(slot),
    clientAddress: clientAddressOf(slot),
    zone: plan.zones === 0 ? undefined : `z${slot % plan.zones}`,
    dice,
    clock: clockOf(dice, plan.clockDrift),
    disk,
    storeId: storeIdOf(dice),
    wiped: false,
    readsLevel: NEWEST_LEVEL,
    readBefore: NEWEST_LEVEL,
    process: undefined,
    lives: 0,
    restarting: false,
    isDead: false,
    reportsLostUntil: 0,
    plannedCrash: undefined,
    isDamaged: false,
    copy: undefined,
    diskFailed: false,
  };
}

function clockOf(dice: Dice, drift: number): LocalClock {
  return new LocalClock(dice.fraction() * 1_000, 1 + drift * (2 * dice.fraction() - 1));
}

/** The address of a machine after this number of moves. */
export function peerAddressOf(slot: number, moves = 0): string {
  return `n${slot + 1}:${2380 + moves}`;
}

export function clientAddressOf(slot: number): string {
  return `n${slot + 1}:2379`;
}

/** The zone in which the leader should be, if the plan has one. */
export const LEADER_ZONE = "a";

/** The zone of a machine, if the plan has zones. */
export function zoneOf(slot: number): string {
  return slot % 3 === 0 ? LEADER_ZONE : "b";
}

export function storeIdOf(dice: Dice): StoreId {
  return toHex(Uint8Array.from({ length: 16 }, () => dice.below(256))) as StoreId;
}

/** Draws the time from a crash to the next start. */
export function drawDownTime(dice: Dice, electionTimeoutMs: Millis): Millis {
  return dice.logarithmic(1, 6 * electionTimeoutMs);
}

export interface ProcessParts {
  readonly machine: Machine;
  readonly timeline: Timeline;
  readonly hub: MemoryPeerHub;
  readonly nodes: readonly ConfiguredNode[];
  readonly options: ReplicaOptions;
  readonly segmentBytes: number;
  readonly watchLimits: Partial<WatchLimits>;
  readonly underWayMax: number;
  readonly closeDelayMs: Millis;
  readonly logger: Logger;
  /** Called when the status of the replica changes. */
  changed(status: ReplicaStatus): void;
  /** Called for messages of peers. */
  receives(messages: readonly PeerMessage[]): void;
  /** Called for messages to peers. Returns those that leave the process. */
  sends?(messages: readonly PeerMessage[]): readonly PeerMessage[];
  /** Returns `undefined` if the cluster has no named keyspaces. */
  keyspacesOf?(system: Replica, parts: ReplicaParts, boot: Boot): Keyspaces | undefined;
  snapshotReceived(): void;
  /** Returns `undefined` if the cluster has no backup. */
  backupOf(replica: Replica, time: ProcessTime, logger: Logger): ContinuousBackup | undefined;
  /** Called if the replica stops with an error or cannot start. */
  failed(failure: unknown): void;
}

/**
 * One process of a node: log, replica and services, connected as `packages/server` connects them, with a simulated clock, disk and
 * network. Its inputs pass through {@link time}.
 */
export class Process {
  readonly time: ProcessTime;
  readonly #parts: ProcessParts;
  #log: WriteAheadLog | undefined;
  #replica: Replica | undefined;
  #sessions: SessionService | undefined;
  #maintenance: MaintenanceService | undefined;
  #kv: KvService | undefined;
  #admission: Admission | undefined;
  #lease: LeaseService | undefined;
  #watches: WatchService | undefined;
  #backup: ContinuousBackup | undefined;
  #keyspaces: Keyspaces | undefined;
  #isStopping = false;

  constructor(parts: ProcessParts) {
    this.#parts = parts;
    this.time = new ProcessTime(parts.timeline, parts.machine.clock);
  }

  get isStopping(): boolean {
    return this.#isStopping;
  }

  /** `undefined` while the log is being opened. */
  get replica(): Replica | undefined {
    return this.#replica;
  }

  /** `undefined` while the port is not open. */
  get sessions(): SessionService | undefined {
    return this.#sessions;
  }

  /** `undefined` while the port is not open. */
  get kv(): KvService | undefined {
    return this.#kv;
  }

  /** `undefined` while the port is not open. */
  get admission(): Admission | undefined {
    return this.#admission;
  }

  /** `undefined` while the port is not open. */
  get watches(): WatchService | undefined {
    return this.#watches;
  }

  /** `undefined` while the port is not open. */
  get lease(): LeaseService | undefined {
    return this.#lease;
  }

  get backup(): ContinuousBackup | undefined {
    return this.#backup;
  }

  get keyspaces(): Keyspaces | undefined {
    return this.#keyspaces;
  }

  get maintenance(): MaintenanceService | undefined {
    return this.#maintenance;
  }

  /** The identity of a client that logs in on this node. */
  logIn(name: UserName | undefined): Identity | undefined {
    const since = name === undefined ? undefined : this.#replica?.auth?.user(name)?.since;
    return name === undefined ? undefined : { name, ...(since !== undefined && { since }) };
  }

  /** Opens the log and starts the replica. Errors go to `failed`. */
  start(): void {
    this.#start().catch((failure: unknown) => {
      if (!this.time.hasEnded) this.#parts.failed(failure);
    });
  }

  /** Stops as after SIGTERM: transfers the leadership, ends the calls, and writes the applied state. */
  async stop(): Promise<void> {
    this.#isStopping = true;
    const replica = this.#replica;
    if (replica === undefined) return;
    const { electionTimeoutMs } = this.#parts.options.raft;
    const transfers = this.#keyspaces?.transferBeforeStop(electionTimeoutMs);
    await replica.transferBeforeStop(electionTimeoutMs);
    if (transfers !== undefined) await transfers;
    this.#sessions?.drain();
    this.#watches?.drain();
    if (this.#backup !== undefined) await this.#backup.stop();
    if (this.#keyspaces !== undefined) await this.#keyspaces.stop();
    await replica.stop();
    await this.#log?.close();
  }

  /** Ends immediately, as after SIGKILL. */
  end(): void {
    this.time.end();
    this.#parts.hub.crash(this.#parts.machine.peerAddress);
  }

  async #start(): Promise<void> {
    const { machine, nodes, options, logger, segmentBytes, hub } = this.#parts;
    const { time } = this;
    const boot = machine.disk.boot();
    const { files, openEngine } = boot;
    const wal = { files, directory: "wal", segmentBytes, logger, clock: time };
    const { log, recovered } = await WriteAheadLog.open(wal);
    if (time.hasEnded) return;
    this.#log = log;
    const { name, peerAddress, clientAddress, storeId, zone } = machine;
    const isStandby = nodes.find((node) => node.name === name)?.isStandby;
    const store = {
      self: { name, peerAddress, clientAddress, storeId, isStandby, zone },
      membershipCodec: { encode: encodeMembership, decode: decodeMembership },
      random: machine.dice.random,
      logger,
      log,
    };
    let found = recovered.get(FIRST_GROUP);
    if (found && machine.forcesNewCluster) found = await forceNewCluster(found, store);
    if (time.hasEnded) return;
    const parts: ReplicaParts = {
      ...store,
      bootId: storeIdOf(machine.dice) as string as BootId,
      nodes,
      bootstrap: false,
      options,
      clock: time,
      eventLoop: time,
      recovered: found,
      observe: {
        logWritten: () => undefined,
        stateWritten: () => undefined,
        appliedSlowly: () => undefined,
        snapshotsUnderWay: () => undefined,
        snapshotEnded: ({ direction, isComplete }) => {
          if (direction === "received" && isComplete) this.#parts.snapshotReceived();
        },
      },
      directories: new StateDirectories(files),
      diskSpace: { diskFullReason: undefined, onChange: () => undefined },
      openEngine: async (path) => withSlowScans(await openEngine(path), time, machine.dice),
      openStagingEngine: openEngine,
    };
    const replica = new Replica(parts);
    this.#replica = replica;
    this.#keyspaces = this.#parts.keyspacesOf?.(replica, parts, boot);
    replica.onFailure((failure) => {
      if (!time.hasEnded) this.#parts.failed(failure);
    });
    const network = this.#connect(replica);
    // The allowed connections change with the membership.
    replica.onChange((status) => {
      hub.refresh();
      this.#parts.changed(status);
    });
    this.#serve(replica);
    this.#backup = this.#parts.backupOf(replica, time, logger);
    if (this.#keyspaces !== undefined) await this.#keyspaces.start(network);
    await replica.start(network);
    this.#backup?.start();
  }

  /** Joins the network, and shows the messages in both directions to the checkers. */
  #connect(replica: Replica): PeerNetwork {
    const { hub, machine, receives, sends } = this.#parts;
    const { events } = this.#keyspaces ?? replica;
    const network = hub.join({
      address: machine.peerAddress,
      identity: () => replica.identity(),
      events: {
        ...events,
        received: (messages) => {
          receives(messages);
          events.received(messages);
        },
      },
      run: (task) => this.time.run(task),
    });
    return {
      setPeers: (...peers) => network.setPeers(...peers),
      send: (to, messages) => network.send(to, sends?.(messages) ?? messages),
      hello: (address, timeoutMs) => network.hello(address, timeoutMs),
      snapshotSource: (from) => network.snapshotSource(from),
    };
  }

  #serve(replica: Replica): void {
    const { logger, machine } = this.#parts;
    const layout = rowLayout(FIRST_GROUP);
    const { underWayMax } = this.#parts;
    const admission = { ...ADMISSION_LIMITS, underWayMax, waitingMax: 2 * underWayMax };
    const calls = new ReplicaCalls({ clock: this.time, replica, limits: admission });
    this.#admission = calls.admission;
    const headers = new Headers(replica, this.time);
    this.#maintenance = new MaintenanceService(replica, calls, headers, layout);
    const limits = DEFAULT_OPERATION_LIMITS;
    this.#kv = new KvService({ replica, calls, limits, layout });
    const { random } = machine.dice;
    const ports = { clock: this.time, eventLoop: this.time, random, logger, layout };
    this.#watches = new WatchService({ ...ports, replica, limits: this.#parts.watchLimits });
    this.#lease = new LeaseService({ replica, calls, random, limits, layout });
    this.#sessions = new SessionService({
      clock: this.time,
      replica,
      calls,
      logger,
      operationLimits: DEFAULT_OPERATION_LIMITS,
      limits: { ...SESSION_LIMITS, closeDelayMs: this.#parts.closeDelayMs },
      layout,
    });
  }
}

/** The average duration of a scan. */
const SCAN_MS = 1;

/** Gives the scans of an engine's snapshots a duration, so that a member applies entries during its reads and loads. */
function withSlowScans(engine: Engine, clock: Clock, dice: Dice): Engine {
  return {
    ...engine,
    snapshot: () => {
      const snapshot = engine.snapshot();
      return {
        ...snapshot,
        scan: async (scan) => {
          const rows = await snapshot.scan(scan);
          await new Promise<void>((resume) => clock.timer(dice.exponential(SCAN_MS), resume));
          return rows;
        },
      };
    },
  };
}
