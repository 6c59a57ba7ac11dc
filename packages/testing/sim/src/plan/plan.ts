import { ADMISSION_LIMITS, SESSION_LIMITS, type WatchLimits } from "@holdfast/api";
import { type FeatureLevel, type Millis, NEWEST_LEVEL } from "@holdfast/base";
import { type RaftOptions, resolveRaftOptions } from "@holdfast/raft";
import type { BuildLevels } from "@holdfast/replica";
import type { ValueLimits } from "@holdfast/storage";
import { STATE_LIMITS } from "@holdfast/storage";
import type { Dice } from "../dice.ts";
import { type BackupPlan, drawBackup } from "./backup-plan.ts";
import { drawWorkload, type WorkloadPlan } from "./workload-plan.ts";

const KIB = 1024;
const MIB = 1024 * KIB;

export const FAULT_KINDS = [
  "crash",
  /** A process shuts down cleanly and starts again. */
  "restart",
  "pause",
  "partition",
  "diskStall",
  "writeError",
  /** Connections of clients break. */
  "breakStreams",
  "transfer",
  "wipe",
  /** A member is removed, or a spare node added. */
  "membership",
  /** One or all nodes restart with other addresses. */
  "move",
  /** A node restarts with an older or a newer build. */
  "build",
  /** A byte of a log changes on the disk. */
  "damage",
  /** A disk is replaced by an older copy. */
  "goBack",
  /** A node is off for a long time. */
  "absence",
  /** An operator pauses or resumes healing. */
  "pauseHealing",
  /** The target of the backup rejects requests for a while, or loses objects. */
  "backupTarget",
  /** An operator creates, updates, drops or restores a keyspace. */
  "keyspaceRequest",
  /** An operator drains a node, or ends that. */
  "drain",
  /** Files of one keyspace on one node, or its copy of the catalogue, change or disappear. */
  "keyspaceDamage",
  /** For a while, the reports of a node's replicas do not arrive, but its other messages do. */
  "lostReports",
  /** A machine never starts again. */
  "death",
  /** A follower is wiped, and a byte of a value file changes on the leader. No plan draws it. */
  "corruptSender",
] as const;

export type FaultKind = (typeof FAULT_KINDS)[number];

/** The mean time between two faults of a kind, in ms. `undefined`: none occur. */
type FaultIntervals = Readonly<Record<FaultKind, Millis | undefined>>;

export interface FaultPlan extends FaultIntervals {
  /** The share of crashes in which the machine loses power. */
  readonly powerShare: number;
  /** The share of crashes during a write to the disk. */
  readonly diskShare: number;
  /** The share of faults that choose the leader. The others choose any node. */
  readonly leaderShare: number;
}

export interface NetworkPlan {
  /** The mean latency of messages that are not slow, in ms. */
  readonly latencyMs: Millis;
  /** The share of messages with a latency that is a hundred to a thousand times as long. */
  readonly slowProbability: number;
  readonly lossProbability: number;
  /** Each pair of machines is a part of this further apart, one way, in ms. Default: 0. */
  readonly distanceMs?: Millis;
}

/** All options of a run. The seed determines them. */
export interface Plan {
  /** The voters at the start. */
  readonly nodes: number;
  /** The standbys at the start. The cluster files contain them, too. */
  readonly standbys: number;
  /** The leader replaces a voter that is disconnected for this time. */
  readonly deadAfterMs: Millis;
  /** Whether the nodes have zones, and the leader should be in one of them. */
  readonly hasLeaderZone: boolean;
  /** The number of names of keyspaces, besides `default`. */
  readonly keyspaces: number;
  /** The number of zones that the nodes announce, for the placement of keyspaces. */
  readonly zones: number;
  /** What an operator does, in this order and separated by spaces. Empty in other runs. */
  readonly procedures: string;
  /** The resource pressure beside a bystander, separated by spaces. Empty in other runs. */
  readonly pressures: string;
  /** The name of the gray failure. Empty in other runs. */
  readonly grayFault: string;
  /** The memory of the smallest machine for one write, in bytes. 0 in runs without limits. */
  readonly writeBytes: number;
  /** The size of each disk. 0 in runs without limits. */
  readonly diskBytes: number;
  /** Nodes that are not members at the start. */
  readonly spares: number;
  readonly raft: RaftOptions;
  readonly batchOperationsMax: number;
  readonly readBytesMax: number;
  readonly sessionIdleMs: Millis;
  /** The time from the end of a client to the end of its session. */
  readonly closeDelayMs: Millis;
  readonly segmentBytes: number;
  /** Absent if the states have no value files. */
  readonly values?: ValueLimits;
  /** A fixed rate for the snapshots of each node. No seed draws it. */
  readonly snapshotBytesPerSecond?: number;
  /** The time from applying an entry to writing its rows. A crash loses these rows. */
  readonly flushDelayMs: Millis;
  readonly watchLimits: Pick<
    WatchLimits,
    "streamBytesMax" | "recentEventsMax" | "pageEvents" | "sliceEvents"
  >;
  /** The limit for concurrent requests of a node. */
  readonly inFlightMax: number;
  /** How much faster or slower a node's clock may run, as a share. */
  readonly clockDrift: number;
  readonly network: NetworkPlan;
  readonly writeMs: Millis;
  /** Additional time for writes of the applied state. */
  readonly rowsMs: Millis;
  readonly faults: FaultPlan;
  readonly workload: WorkloadPlan;
  readonly backup: BackupPlan;
  readonly faultsMs: Millis;
  /** Whether some operations and messages count as new in {@link NEXT_LEVEL}. */
  readonly addsFormats: boolean;
}

/** The feature level of a simulated newer build. If builds change, all nodes run it in the end. */
export const NEXT_LEVEL: FeatureLevel = NEWEST_LEVEL + 1;

/**
 * The levels of a simulated build. Existing operations and messages play the part of those that the
 * next level adds.
 */
export function levelsOfBuild(newest: FeatureLevel, { addsFormats }: Plan): BuildLevels {
  return {
    newest,
    operations: addsFormats ? { "lease-grant": NEXT_LEVEL } : {},
    messages: addsFormats ? { "disk-space": NEXT_LEVEL } : {},
  };
}

export function drawPlan(dice: Dice, faultsMs: Millis): Plan {
  const raft = drawRaft(dice);
  const plan = {
    nodes: dice.pick([1, 3, 3, 3, 3, 5]),
    spares: dice.pick([0, 0, 1]),
    raft,
    batchOperationsMax: dice.pick([1, 16, 1024]),
    readBytesMax: dice.pick([200, 4 * KIB, MIB]),
    sessionIdleMs: dice.pick([2_000, 3_600_000, 3_600_000]),
    segmentBytes: dice.pick([64 * KIB, 128 * KIB, 256 * KIB]),
    clockDrift: dice.pick([0, 0.0005, 0.05]),
    network: drawNetwork(dice),
    writeMs: dice.logarithmic(0.1, 8),
    faults: drawFaults(dice, raft.electionTimeoutMs),
    workload: drawWorkload(dice),
    flushDelayMs: dice.pick([50, 250, STATE_LIMITS.flushDelayMs]),
    rowsMs: dice.chance(0.5) ? dice.logarithmic(10, 1_000) : 0,
    faultsMs,
    watchLimits: {
      streamBytesMax: dice.pick([700, 4 * KIB, 4 * MIB]),
      recentEventsMax: dice.pick([0, 5, 4_096]),
      pageEvents: dice.pick([1, 20, 1_000]),
      sliceEvents: dice.pick([1, 2, 1_000]),
    },
    closeDelayMs: dice.pick([50, 1_000, SESSION_LIMITS.closeDelayMs]),
    inFlightMax: dice.pick([1, 2, ADMISSION_LIMITS.inFlightMax, ADMISSION_LIMITS.inFlightMax]),
  };
  // Kinds of faults that were added later are drawn last, so that a seed keeps its other options.
  const every = faultInterval(dice, raft.electionTimeoutMs);
  const move = every(4, 20, 0.4);
  const { faults, addsFormats } = drawBuilds(dice, { ...plan.faults, move });
  const damage = every(8, 30, 0.3);
  const goBack = every(4, 15, 0.3);
  const standbys = plan.nodes < 3 ? 0 : dice.pick([0, 0, 1, 2]);
  const deadAfterMs = dice.logarithmic(3_000, 20_000);
  const absence = standbys === 0 ? undefined : dice.logarithmic(5_000, 20_000);
  const pauseHealing =
    standbys > 0 && dice.chance(0.3) ? dice.logarithmic(2_000, 20_000) : undefined;
  const hasLeaderZone = plan.nodes > 1 && dice.chance(0.2);
  const users = dice.chance(0.25) ? dice.between(1, 3) : 0;
  const backup = drawBackup(dice);
  const backupTarget = backup.isOn ? every(4, 20) : undefined;
  const bankClients = dice.chance(0.2) ? dice.between(1, 3) : 0;
  const workload = { ...plan.workload, users, bankClients };
  const distanceMs = dice.chance(0.2) ? raft.electionTimeoutMs * dice.logarithmic(0.02, 0.1) : 0;
  const allFaults = {
    ...faults,
    damage,
    goBack,
    absence,
    pauseHealing,
    backupTarget,
    ...NO_KEYSPACE_FAULTS,
  };
  return {
    ...plan,
    network: { ...plan.network, distanceMs },
    standbys,
    deadAfterMs,
    hasLeaderZone,
    keyspaces: 0,
    procedures: "",
    pressures: "",
    grayFault: "",
    zones: 0,
    writeBytes: 0,
    diskBytes: 0,
    addsFormats,
    faults: allFaults,
    workload,
    backup,
  };
}

const NO_KEYSPACE_FAULTS = {
  keyspaceRequest: undefined,
  drain: undefined,
  keyspaceDamage: undefined,
  lostReports: undefined,
  death: undefined,
  corruptSender: undefined,
};

/** Kinds of faults that are drawn last. */
type LaterFault =
  | "damage"
  | "goBack"
  | "absence"
  | "pauseHealing"
  | "backupTarget"
  | keyof typeof NO_KEYSPACE_FAULTS;

function drawBuilds(
  dice: Dice,
  faults: Omit<FaultPlan, "build" | LaterFault>,
): {
  readonly faults: Omit<FaultPlan, LaterFault>;
  readonly addsFormats: boolean;
} {
  const build = dice.chance(0.3) ? dice.logarithmic(2_000, 15_000) : undefined;
  const addsFormats = dice.pick([true, false, false]);
  return {
    faults: { ...faults, build },
    addsFormats: build !== undefined && addsFormats,
  };
}

function drawRaft(dice: Dice): RaftOptions {
  const electionTimeoutMs = Math.round(dice.logarithmic(500, 3_000));
  const trailingBytes = dice.pick([2_000, 20_000, 32 * MIB]);
  return resolveRaftOptions({
    electionTimeoutMs,
    heartbeatMs: Math.floor(electionTimeoutMs / dice.pick([3, 4, 6, 8, 10])),
    pauseThresholdMs: Math.round(electionTimeoutMs / 4),
    appendBytesMax: dice.pick([500, 8 * KIB, MIB]),
    inFlightMessagesMax: dice.pick([2, 8, 64]),
    cacheBytesMax: dice.pick([1, 2_000, 16 * MIB]),
    trailingEntries: dice.pick([0, 20, 10_000]),
    trailingBytes,
    retainBytesMax: trailingBytes * dice.pick([1, 4]),
    snapshotTimeoutMs: dice.pick([4 * electionTimeoutMs, 60_000]),
    diskStallMs: electionTimeoutMs * 2,
  });
}

function drawNetwork(dice: Dice): NetworkPlan {
  return {
    latencyMs: dice.logarithmic(0.2, 20),
    slowProbability: dice.chance(0.7) ? dice.logarithmic(0.0003, 0.005) : 0,
    lossProbability: dice.chance(0.5) ? dice.logarithmic(0.001, 0.1) : 0,
  };
}

function drawFaults(
  dice: Dice,
  electionTimeoutMs: Millis,
): Omit<FaultPlan, "move" | "build" | LaterFault> {
  const every = faultInterval(dice, electionTimeoutMs);
  return {
    crash: every(2, 20, 0.7),
    powerShare: dice.pick([0, 0.5, 1]),
    diskShare: dice.pick([0, 0.5, 0.9]),
    restart: every(3, 30, 0.4),
    pause: every(4, 30),
    partition: every(3, 30),
    diskStall: every(5, 40, 0.4),
    writeError: every(10, 40, 0.3),
    breakStreams: every(1, 10, 0.4),
    transfer: every(2, 20, 0.4),
    wipe: every(8, 30, 0.3),
    membership: every(4, 20, 0.3),
    leaderShare: dice.pick([0, 0.4, 0.8]),
  };
}

/**
 * Returns a function that draws the mean time between faults: `min` to `max` election timeouts, or
 * none at all.
 */
function faultInterval(
  dice: Dice,
  electionTimeoutMs: Millis,
): (min: number, max: number, probability?: number) => Millis | undefined {
  return (min, max, probability = 0.5) => {
    const mean = electionTimeoutMs * dice.logarithmic(min, max);
    return dice.chance(probability) ? mean : undefined;
  };
}

/** Overrides a part of a plan, for bugs that need more of certain faults or clients. */
export interface PlanFocus {
  /** For runs with an operator. */
  readonly procedures?: string;
  /** For runs with a bystander. */
  readonly pressures?: string;
  /** For runs with a gray failure. */
  readonly grayFault?: string;
  readonly nodes?: number;
  readonly standbys?: number;
  readonly spares?: number;
  readonly deadAfterMs?: Millis;
  readonly hasLeaderZone?: boolean;
  readonly inFlightMax?: number;
  readonly sessionIdleMs?: Millis;
  readonly raft?: Partial<RaftOptions>;
  readonly faults?: Partial<FaultPlan>;
  readonly workload?: Partial<WorkloadPlan>;
  readonly backup?: Partial<BackupPlan>;
  /** Whether the newer build adds formats, and the mean time between changes of builds, if any. */
  readonly builds?: { readonly addsFormats: boolean; readonly everyMs?: Millis };
}

export function focused(plan: Plan, focus: PlanFocus): Plan {
  const { nodes = plan.nodes, inFlightMax = plan.inFlightMax, faults, workload, builds } = focus;
  const { standbys = plan.standbys, deadAfterMs = plan.deadAfterMs } = focus;
  const { hasLeaderZone = plan.hasLeaderZone, sessionIdleMs = plan.sessionIdleMs } = focus;
  const changed = {
    ...plan,
    ...{ nodes, standbys, deadAfterMs, hasLeaderZone, inFlightMax, sessionIdleMs },
    spares: focus.spares ?? plan.spares,
    procedures: focus.procedures ?? plan.procedures,
    pressures: focus.pressures ?? plan.pressures,
    grayFault: focus.grayFault ?? plan.grayFault,
    raft: { ...plan.raft, ...focus.raft },
    faults: { ...plan.faults, ...faults },
    workload: { ...plan.workload, ...workload },
    backup: { ...plan.backup, ...focus.backup },
  };
  if (builds === undefined) return changed;
  const { addsFormats, everyMs: build } = builds;
  return { ...changed, addsFormats, faults: { ...changed.faults, build } };
}

/** For example "3 nodes, 2 standbys, 1 spare". */
export function describeCluster({ nodes, standbys, spares }: Plan): string {
  const counted = (count: number, one: string): string =>
    `${count} ${one}${count === 1 ? "" : "s"}`;
  const kinds = [counted(nodes, "node"), counted(standbys, "standby"), counted(spares, "spare")];
  return (standbys === 0 ? kinds.toSpliced(1, 1) : kinds).join(", ");
}

/** The number of machines. The first ones are voters, then there are standbys, then spares. */
export function machinesIn({ nodes, standbys, spares }: Plan): number {
  return nodes + standbys + spares;
}
