import { STATE_LIMITS } from "@holdfast/storage";
import { FAULT_KINDS, type FaultKind, type FaultPlan, type Plan } from "../plan/plan.ts";

const KIB = 1024;
const MIB = 1024 * KIB;

export interface Simplification {
  /** What the plan has afterwards. */
  readonly name: string;
  /** Returns `undefined` if it does not change the plan. */
  readonly apply: (plan: Plan) => Plan | undefined;
}

const FAULT_NAMES: Record<FaultKind, string> = {
  crash: "crashes",
  restart: "restarts",
  pause: "pauses",
  partition: "partitions",
  diskStall: "disk stalls",
  writeError: "failed writes",
  breakStreams: "broken client connections",
  transfer: "leadership transfers",
  wipe: "wiped disks",
  membership: "membership changes",
  move: "moved nodes",
  build: "changed builds",
  damage: "corrupted logs",
  goBack: "older disk copies",
  absence: "long absences",
  pauseHealing: "pauses of healing",
  backupTarget: "outages of the backup target",
  keyspaceRequest: "changes of keyspaces",
  drain: "drains",
  keyspaceDamage: "corrupted keyspaces",
  lostReports: "lost reports",
  death: "dead machines",
  corruptSender: "corrupted snapshot senders",
};

const THINK_MS_MAX = 20_000;
/** A shorter time does not make a run simpler. */
const FAULTS_MS_LEAST = 100;

/** Simplifications that shorten runs come first, so that later ones take less time. */
export const SIMPLIFICATIONS: readonly Simplification[] = [
  { name: "half the time with faults", apply: halfTheTime },
  { name: "no backup", apply: (plan) => inPart(plan, "backup", { isOn: false }) },
  ...FAULT_KINDS.map((kind) => ({
    name: `no ${FAULT_NAMES[kind]}`,
    apply: without(kind),
  })),
  {
    name: "one keyspace",
    apply: (plan) => changed(plan, { keyspaces: Math.min(plan.keyspaces, 1) }),
  },
  { name: "no zones", apply: (plan) => changed(plan, { zones: 0 }) },
  { name: "no spares", apply: (plan) => changed(plan, { spares: 0 }) },
  { name: "no leader zone", apply: (plan) => changed(plan, { hasLeaderZone: false }) },
  { name: "no standbys", apply: (plan) => changed(plan, { standbys: 0 }) },
  { name: "one node", apply: (plan) => fewerNodes(plan, 1) },
  { name: "three nodes", apply: (plan) => fewerNodes(plan, 3) },
  { name: "one node less", apply: (plan) => fewerNodes(plan, plan.nodes - 1) },
  { name: "no etcd clients", apply: workload({ etcdClients: 0 }) },
  { name: "one etcd client", apply: onlyOne("etcdClients") },
  { name: "no leases", apply: workload({ leaseClients: 0 }) },
  { name: "one lease client", apply: onlyOne("leaseClients") },
  { name: "no locks", apply: workload({ lockClients: 0 }) },
  { name: "no bank", apply: workload({ bankClients: 0 }) },
  { name: "no users", apply: workload({ users: 0 }) },
  {
    name: "no queues",
    apply: (plan) => (plan.workload.queueWorkers ? workload({ queueWorkers: 0 })(plan) : undefined),
  },
  { name: "no watches", apply: workload({ watchClients: 0 }) },
  { name: "one watch", apply: onlyOne("watchClients") },
  { name: "no SDK clients", apply: workload({ clients: 0 }) },
  { name: "one SDK client", apply: onlyOne("clients") },
  { name: "one call at a time", apply: onlyOne("concurrency") },
  { name: "one key", apply: onlyOne("keys") },
  { name: "no compaction", apply: workload({ compactMs: undefined }) },
  { name: "no reads", apply: workload({ readShare: 0 }) },
  { name: "half as many calls", apply: halfTheCalls },
  { name: "small values", apply: workload({ valueBytesMax: 10 }) },
  { name: "no lost messages", apply: network({ lossProbability: 0 }) },
  { name: "no slow messages", apply: network({ slowProbability: 0 }) },
  { name: "equal clocks", apply: (plan) => changed(plan, { clockDrift: 0 }) },
  {
    name: "fast links",
    apply: (plan) =>
      network({ latencyMs: Math.min(plan.network.latencyMs, 1), distanceMs: 0 })(plan),
  },
  {
    name: "fast disks",
    apply: (plan) => changed(plan, { writeMs: Math.min(plan.writeMs, 0.5), rowsMs: 0 }),
  },
  { name: "no power cuts", apply: faults({ powerShare: 0 }) },
  { name: "no crashes during writes", apply: faults({ diskShare: 0 }) },
  { name: "faults independent of roles", apply: faults({ leaderShare: 0 }) },
  ...FAULT_KINDS.map((kind) => ({
    name: `half as many ${FAULT_NAMES[kind]}`,
    apply: halfAsMany(kind),
  })),
  { name: "large batches", apply: (plan) => changed(plan, { batchOperationsMax: 1_024 }) },
  { name: "large reads of the log", apply: (plan) => changed(plan, { readBytesMax: MIB }) },
  {
    name: "long sessions",
    apply: (plan) => changed(plan, { sessionIdleMs: 3_600_000, closeDelayMs: 10_000 }),
  },
  { name: "large segments", apply: (plan) => changed(plan, { segmentBytes: 256 * KIB }) },
  {
    name: "default delay of row writes",
    apply: (plan) => changed(plan, { flushDelayMs: STATE_LIMITS.flushDelayMs }),
  },
  {
    name: "a long log",
    apply: raft({ trailingEntries: 10_000, trailingBytes: 32 * MIB, retainBytesMax: 32 * MIB }),
  },
  { name: "a large log cache", apply: raft({ cacheBytesMax: 16 * MIB }) },
  { name: "large appends", apply: raft({ appendBytesMax: MIB, inFlightMessagesMax: 64 }) },
  { name: "a long snapshot timeout", apply: raft({ snapshotTimeoutMs: 60_000 }) },
  { name: "large watch limits", apply: largeWatchLimits },
];

function halfTheTime(plan: Plan): Plan | undefined {
  const faultsMs = Math.floor(plan.faultsMs / 2);
  return faultsMs < FAULTS_MS_LEAST ? undefined : { ...plan, faultsMs };
}

function without(kind: FaultKind): Simplification["apply"] {
  const simpler = faults({ [kind]: undefined });
  if (kind !== "build") return simpler;
  // Without this fault nothing upgrades the nodes, and the later checks expect the newest build.
  return (plan) => {
    const changed = simpler(plan);
    return changed && { ...changed, addsFormats: false };
  };
}

/** Does not apply when about one fault of this kind is left. */
function halfAsMany(kind: FaultKind): Simplification["apply"] {
  return (plan) => {
    const mean = plan.faults[kind];
    if (mean === undefined || mean > plan.faultsMs) return undefined;
    return faults({ [kind]: 2 * mean })(plan);
  };
}

function halfTheCalls(plan: Plan): Plan | undefined {
  const thinkMs = 2 * plan.workload.thinkMs;
  return thinkMs > THINK_MS_MAX ? undefined : workload({ thinkMs })(plan);
}

function fewerNodes(plan: Plan, nodes: number): Plan | undefined {
  const least = plan.keyspaces > 0 ? 3 : 1;
  return nodes < least || nodes >= plan.nodes ? undefined : { ...plan, nodes };
}

/** Reduces the number to one. */
function onlyOne(
  name: "clients" | "etcdClients" | "concurrency" | "keys" | "leaseClients" | "watchClients",
): Simplification["apply"] {
  return (plan) => (plan.workload[name] > 1 ? workload({ [name]: 1 })(plan) : undefined);
}

function largeWatchLimits(plan: Plan): Plan | undefined {
  const large = {
    streamBytesMax: 4 * MIB,
    recentEventsMax: 4_096,
    pageEvents: 1_000,
    sliceEvents: 1_000,
  };
  const watchLimits = changed(plan.watchLimits, large);
  return watchLimits && { ...plan, watchLimits };
}

function faults(change: Partial<FaultPlan>): Simplification["apply"] {
  return (plan) => inPart(plan, "faults", change);
}

function workload(change: Partial<Plan["workload"]>): Simplification["apply"] {
  return (plan) => inPart(plan, "workload", change);
}

function network(change: Partial<Plan["network"]>): Simplification["apply"] {
  return (plan) => inPart(plan, "network", change);
}

function raft(change: Partial<Plan["raft"]>): Simplification["apply"] {
  return (plan) => inPart(plan, "raft", change);
}

function inPart<Name extends "faults" | "workload" | "network" | "raft" | "backup">(
  plan: Plan,
  name: Name,
  change: Partial<Plan[Name]>,
): Plan | undefined {
  const part = changed(plan[name], change);
  return part && { ...plan, [name]: part };
}

function changed<Whole extends object>(whole: Whole, change: Partial<Whole>): Whole | undefined {
  const names = Object.keys(change) as (keyof Whole)[];
  return names.every((name) => whole[name] === change[name]) ? undefined : { ...whole, ...change };
}
