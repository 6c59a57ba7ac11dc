import { ADMISSION_LIMITS, type Identity, SESSION_LIMITS } from "@holdfast/api";
import type { KeyspaceBackups } from "@holdfast/backup";
import {
  type FeatureLevel,
  type Logger,
  type MemberId,
  type Millis,
  NEWEST_LEVEL,
} from "@holdfast/base";
import type { Keyspaces } from "@holdfast/keyspaces";
import type { UserName } from "@holdfast/protocol/commands";
import type { ConfiguredNode, Replica, ReplicaOptions } from "@holdfast/replica";
import {
  type KeyspaceServices,
  Node,
  type NodeDeps,
  type OpenReplica,
} from "@holdfast/replica-host";
import { type NodeStorage, newStoreId } from "@holdfast/storage";
import type { DiskCopy } from "@holdfast/storage/faults";
import { MEMBERSHIP_CODEC } from "@holdfast/transport";
import type { NodeNetwork, PeerMessage } from "@holdfast/transport/interface";
import type { MemoryPeerHub } from "@holdfast/transport/memory";
import type { Dice } from "../dice.ts";
import { regionOf } from "../plan/operator-plan.ts";
import type { Plan } from "../plan/plan.ts";
import type { Timeline } from "../timeline.ts";
import { LocalClock } from "./local-clock.ts";
import { bootStorage, type MachineStore } from "./machine-storage.ts";
import { ProcessTime } from "./process-time.ts";

/** The time at which a run begins, in ms since 1970. */
const WALL_CLOCK_START = 1_800_000_000_000;

/** A computer with its disk. One process at a time runs on it. */
export interface Machine extends MachineStore {
  readonly slot: number;
  readonly name: string;
  /** Changes only while no process runs. */
  peerAddress: string;
  readonly clientAddress: string;
  /** The zone that it announces. */
  readonly zone: string | undefined;
  readonly region: string | undefined;
  readonly dice: Dice;
  readonly clock: LocalClock;
  /** By how much its wall clock is wrong. */
  wallClockOffsetMs: number;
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
  /** Whether its disk was corrupted or replaced by an older copy. Then the process may stop. */
  isCorrupt: boolean;
  /** An older copy of its disk. */
  copy: OldCopy | undefined;
  /** Whether a write of its current process fails or has failed. Then the process may stop. */
  diskFailed: boolean;
  /** Whether its processes drop all other members when they start. */
  forcesNewCluster?: boolean;
  /** Whether it starts with `--rejoin`. */
  rejoins?: boolean;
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
    region: regionOf(slot, plan),
    clock: clockOf(dice, plan.clockDrift),
    disk,
    storeId: newStoreId(dice.random),
    wallClockOffsetMs: 0,
    wiped: false,
    readsLevel: NEWEST_LEVEL,
    readBefore: NEWEST_LEVEL,
    process: undefined,
    lives: 0,
    restarting: false,
    isDead: false,
    reportsLostUntil: 0,
    plannedCrash: undefined,
    isCorrupt: false,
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

/** Draws the time from a crash to the next start. */
export function drawDownTime(dice: Dice, electionTimeoutMs: Millis): Millis {
  return dice.logarithmic(1, 6 * electionTimeoutMs);
}

export interface ProcessDeps {
  readonly machine: Machine;
  readonly timeline: Timeline;
  readonly hub: MemoryPeerHub;
  readonly nodes: readonly ConfiguredNode[];
  readonly options: ReplicaOptions;
  readonly plan: Plan;
  readonly logger: Logger;
  /** Returns a storage that shows the checkers what the node does. */
  watch?(storage: NodeStorage): NodeStorage;
  /** Returns `undefined` if the cluster has no backup. */
  backupsOf(time: ProcessTime): KeyspaceBackups | undefined;
  /** Called with each replica before it starts. */
  opened(open: OpenReplica, time: ProcessTime): void;
  /** Called for messages of peers. */
  receives?(messages: readonly PeerMessage[]): void;
  /** Called for messages to peers. Returns those that leave the process. */
  sends?(messages: readonly PeerMessage[]): readonly PeerMessage[];
  snapshotReceived?(keyspace: string): void;
  /** Called if the node cannot start or continue. */
  failed(failure: unknown): void;
}

/**
 * One process: a {@link Node} with a simulated clock, disk and network. Its inputs pass through
 * {@link time}.
 */
export class Process {
  readonly time: ProcessTime;
  /** What the node runs on. */
  readonly host: NodeDeps;
  /** `undefined` while the log is being opened. Then the ports are closed. */
  node: Node | undefined;
  /** The number of snapshots that it has received only in part, or rejected. */
  discardedSnapshots = 0;
  readonly #deps: ProcessDeps;
  #isStopping = false;

  constructor(deps: ProcessDeps) {
    const { machine, nodes, logger } = deps;
    const { name, peerAddress, clientAddress, zone, region, dice } = machine;
    const { inFlightMax, watchLimits, closeDelayMs } = deps.plan;
    const time = new ProcessTime(deps.timeline, machine.clock);
    const storage = bootStorage(machine, time, dice, deps.plan);
    const isStandby = nodes.find((node) => node.name === name)?.isStandby;
    this.#deps = deps;
    this.time = time;
    this.host = {
      clock: time,
      eventLoop: time,
      random: dice.random,
      logger,
      storage: deps.watch?.(storage) ?? storage,
      membershipCodec: MEMBERSHIP_CODEC,
      self: { name, peerAddress, clientAddress, isStandby, zone, region },
      nodes,
      joining: {
        bootstrap: false,
        forceNewCluster: machine.forcesNewCluster,
        rejoin: machine.rejoins,
      },
      wallClock: () => WALL_CLOCK_START + machine.wallClockOffsetMs + Math.floor(time.now()),
      replicaOptions: deps.options,
      serviceOptions: {
        slowRequestMs: Number.POSITIVE_INFINITY,
        admissionLimits: { ...ADMISSION_LIMITS, inFlightMax, waitingMax: 2 * inFlightMax },
        sessionLimits: { ...SESSION_LIMITS, closeDelayMs },
        watchLimits,
      },
      backups: deps.backupsOf(time),
      observerOf: (keyspace) => ({
        snapshotEnded: ({ direction, isComplete, bytes }) => {
          if (direction === "received" && isComplete) deps.snapshotReceived?.(keyspace);
          else if (direction === "received" && bytes > 0) this.discardedSnapshots++;
        },
      }),
    };
  }

  get isStopping(): boolean {
    return this.#isStopping;
  }

  /** That of `default`. */
  get replica(): Replica | undefined {
    return this.node?.replicas.default.replica;
  }

  /** Those of `default`. */
  get services(): KeyspaceServices | undefined {
    return this.node?.services;
  }

  get keyspaces(): Keyspaces | undefined {
    return this.node?.keyspaces;
  }

  /** The identity of a client that logs in on this node. */
  logIn(name: UserName | undefined): Identity | undefined {
    const since = name === undefined ? undefined : this.replica?.auth?.user(name)?.since;
    return name === undefined ? undefined : { name, ...(since !== undefined && { since }) };
  }

  start(prepare?: (host: NodeDeps) => Promise<void>): void {
    (prepare?.(this.host).then(() => this.#run()) ?? this.#run()).catch((failure: unknown) => {
      if (!this.time.hasEnded) this.#deps.failed(failure);
    });
  }

  /**
   * Stops as after SIGTERM: transfers the leaderships, ends the calls, and writes the applied
   * states.
   */
  async stop(): Promise<void> {
    const { node } = this;
    this.#isStopping = true;
    await node?.transferBeforeStop(this.#deps.options.raft.electionTimeoutMs);
    await node?.stop();
  }

  /** Ends immediately, as after SIGKILL. */
  end(): void {
    this.time.end();
    this.#deps.hub.crash(this.#deps.machine.peerAddress);
  }

  async #run(): Promise<void> {
    const { time } = this;
    const node = await Node.open(this.host);
    if (time.hasEnded) return;
    this.node = node;
    // The allowed connections change with the membership.
    node.onStatus(() => this.#deps.hub.refresh());
    node.replicas.onOpen((open) => time.hasEnded || this.#deps.opened(open, time));
    await node.start(this.#connect(node));
    throw await node.failed;
  }

  /** Joins the network, and shows the messages in both directions to the checkers. */
  #connect({ endpoint: { identity, helloIdentity, events } }: Node): NodeNetwork {
    const { hub, machine, receives, sends } = this.#deps;
    const network = hub.join({
      address: machine.peerAddress,
      identity,
      helloIdentity,
      events: {
        ...events,
        received: (messages) => {
          receives?.(messages);
          events.received(messages);
        },
      },
      run: (task) => this.time.run(task),
    });
    return {
      setPeers: (peers) => network.setPeers(peers),
      disconnectAll: () => network.disconnectAll(),
      send: (to, messages) => network.send(to, sends?.(messages) ?? messages),
      hello: (address, timeoutMs) => network.hello(address, timeoutMs),
      snapshotSource: (from) => network.snapshotSource(from),
    };
  }
}
