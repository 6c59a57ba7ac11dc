import type { Identity } from "@holdfast/api";
import { type Millis, NEWEST_LEVEL } from "@holdfast/base";
import { checkKeyValueHistory, type HistoryRecorder } from "@holdfast/checker";
import { BackupPhases } from "./backup/backup-phases.ts";
import { describeNodes, leaderOf, membersOf, statusOf, votersOf } from "./cluster-status.ts";
import { Nemesis } from "./faults/nemesis.ts";
import { GrayPhases } from "./gray/gray-phases.ts";
import { LEASE_RACES, LeaseRaces } from "./gray/lease-races.ts";
import { KeyspacePhases } from "./keyspaces/keyspace-phases.ts";
import type { SimulatedKeyspaces } from "./keyspaces/simulated-keyspaces.ts";
import { BystanderPhases } from "./limits/bystander-phases.ts";
import { LimitPhases } from "./limits/limit-phases.ts";
import { LEADER_ZONE, type Machine, zoneOf } from "./machine/machine.ts";
import { runQueueTrials } from "./queues/queue-trials.ts";
import type { SimulatedCluster } from "./simulated-cluster.ts";
import { ensure, Violation } from "./violation.ts";

/**
 * After the faults, all members must follow one leader within this many election timeouts plus the
 * times in `patience`.
 */
const TIMEOUTS_MAX = 30;
const SLACK_MS = 20_000;
/** A lagging member must apply at least one entry within this time, in ms. */
const CATCH_UP_ROUND_MS = 20_000;
/**
 * Repeated elections also advance the applied index, so progress alone must not extend the wait.
 */
const CATCH_UP_ROUNDS_MAX = 100;
/**
 * All calls must end within this time, in ms. A client may make two calls in a row, with timeouts
 * of up to 20 s each.
 */
const CALLS_END_MS = 45_000;
/**
 * How long a client may need to detect two machines without power and then try the next node, in
 * ms.
 */
const FAILOVER_MS = 45_000;
/** The longest time until a node tries again to record its address, in ms. */
const ADDRESS_RETRY_MS = 60_000;
/** With slow links, forming a cluster may take this many times as long as settling later. */
const FORMATION_FACTOR = 4;
/**
 * A leader must keep its leadership for this many election timeouts, in one of `STABLE_ATTEMPTS`
 * attempts.
 */
const STABLE_TIMEOUTS = 10;
const STABLE_ATTEMPTS = 20;
const HASH_ATTEMPTS = 20;
/**
 * All leases must end within this time plus `LEASES_END_TIMEOUTS` election timeouts. They live for
 * 6 s at most.
 */
const LEASES_END_MS = 20_000;
const LEASES_END_TIMEOUTS = 10;
const LEASE_CHECK_MS = 100;
/**
 * If the leader changes while a voter is absent, the new leader measures the absence from zero.
 * Clocks differ, too.
 */
const HEALING_FACTOR = 2.2;
/**
 * The leadership stays outside its zone for this time after the zone has lost it, in ms
 * (decision 37).
 */
const LEADER_AWAY_MS = 300_000;
/** Queues must make progress much sooner, so this is only a last resort, in ms. */
const JOBS_END_MS = 1_800_000;
/** Limit for the linearizability check. */
const STEPS_MAX = 2_000_000;

/**
 * Runs all phases: first with random faults, then without. Invariants hold always; without random
 * faults, requests must succeed.
 */
export async function runPhases(cluster: SimulatedCluster): Promise<void> {
  cluster.startChecks();
  cluster.startAll();
  await requireSettled(cluster, FORMATION_FACTOR * patience(cluster), "after the start");
  cluster.marks.hit("cluster formed");
  await completed(cluster, cluster.clients.userClients.prepare());
  if (cluster.plan.pressures !== "") {
    await new BystanderPhases(cluster).run();
    return requireEqualStates(cluster);
  }
  if (cluster.plan.grayFault === LEASE_RACES) return new LeaseRaces(cluster).run();
  if (cluster.plan.grayFault !== "") return runWithGrayFailure(cluster);
  if (cluster.plan.writeBytes > 0) return runWithLimits(cluster);
  if (cluster.keyspaces !== undefined) return runWithKeyspaces(cluster, cluster.keyspaces);
  const nemesis = startFaults(cluster);
  await cluster.run(cluster.plan.faultsMs);
  nemesis.stop();
  await requireRecovery(cluster);
  await requireNewestVersion(cluster);
  if (membersOf(cluster.machines).some(({ wiped }) => wiped))
    cluster.marks.hit("wiped node admitted");
  await requireCallsToEnd(cluster);
  await requireJobsToEnd(cluster);
  await requireServiceByMajority(cluster, nemesis);
  await requireAdministration(cluster, nemesis);
  await requireHealing(cluster);
  await requireLeaderInZone(cluster);
  await requireAddresses(cluster);
  await requireEqualStates(cluster);
  await requireStableLeader(cluster);
  await restartAll(cluster);
  await requireEqualStates(cluster);
  await requireLeasesToEnd(cluster);
  await completed(cluster, cluster.clients.leaseClients.check());
  await completed(cluster, cluster.clients.sdkClients.checkUniqueWrites());
  await completed(cluster, cluster.clients.userClients.check());
  await checkJobs(cluster);
  if (cluster.plan.workload.bankClients > 0)
    await completed(cluster, cluster.clients.bankClients.check());
  await requireCompleteWatches(cluster);
  cluster.clients.lockChecker.check();
  checkHistory(cluster, cluster.clients.history);
  if (cluster.agreement.elections > 1) cluster.marks.hit("leader elected again");
  if (cluster.backups !== undefined) await new BackupPhases(cluster, cluster.backups).run();
}

/** Leaves out the phases that concern only a single group. */
async function runWithKeyspaces(
  cluster: SimulatedCluster,
  keyspaces: SimulatedKeyspaces,
): Promise<void> {
  const phases = new KeyspacePhases(cluster, keyspaces, patience(cluster));
  await phases.createAll();
  const nemesis = startFaults(cluster);
  await cluster.run(cluster.plan.faultsMs);
  nemesis.stop();
  await phases.replaceDead(nemesis.operator);
  await requireRecovery(cluster);
  keyspaces.stopClients();
  await requireCallsToEnd(cluster);
  await requireJobsToEnd(cluster);
  await requireAdministration(cluster, nemesis);
  await requireAddresses(cluster);
  await phases.requirePlacement();
  await requireNewestVersion(cluster);
  await phases.tryOne();
  await requireSettled(cluster, patience(cluster), "after the trial of a keyspace");
  await phases.requireServiceWithoutSystem();
  await phases.requireData();
  await phases.requireBackups();
  await requireEqualStates(cluster);
  await completed(cluster, cluster.clients.sdkClients.checkUniqueWrites());
  for (const { clients } of [cluster, ...keyspaces.tenants.values()])
    checkHistory(cluster, clients.history);
}

/** A member with a full disk cannot catch up, so the clients delete before the cluster settles. */
async function runWithLimits(cluster: SimulatedCluster): Promise<void> {
  const phases = new LimitPhases(cluster, patience(cluster));
  await phases.createKeyspaces();
  const nemesis = startFaults(cluster);
  phases.start();
  await cluster.run(cluster.plan.faultsMs);
  nemesis.stop();
  phases.stop();
  cluster.keyspaces?.stopClients();
  await requireCallsToEnd(cluster);
  await phases.requireWayBack();
  phases.enlargeDisks();
  await requireJobsToEnd(cluster);
  await phases.requireLastingKeys();
  await requireEqualStates(cluster);
  for (const { clients } of [cluster, ...(cluster.keyspaces?.tenants.values() ?? [])])
    checkHistory(cluster, clients.history);
  await phases.jumpAllClocks();
  await phases.setBackAllClocks();
}

async function runWithGrayFailure(cluster: SimulatedCluster): Promise<void> {
  await new LimitPhases(cluster, patience(cluster)).createKeyspaces();
  cluster.clients.start();
  await new GrayPhases(cluster).run();
  cluster.keyspaces?.stopClients();
  await requireCallsToEnd(cluster);
  await requireLeasesToEnd(cluster);
  await requireEqualStates(cluster);
  await completed(cluster, cluster.clients.leaseClients.check());
  await completed(cluster, cluster.clients.sdkClients.checkUniqueWrites());
  await requireCompleteWatches(cluster);
  cluster.clients.lockChecker.check();
  for (const { clients } of [cluster, ...(cluster.keyspaces?.tenants.values() ?? [])])
    checkHistory(cluster, clients.history);
}

function startFaults(cluster: SimulatedCluster): Nemesis {
  cluster.faultsFrom = cluster.timeline.now;
  cluster.clients.start();
  const nemesis = new Nemesis(cluster);
  nemesis.start();
  return nemesis;
}

/** The membership must contain the current address of each member. */
async function requireAddresses(cluster: SimulatedCluster): Promise<void> {
  const { machines } = cluster;
  const areRecorded = (): boolean => {
    const leader = leaderOf(machines);
    const profiles = (leader && statusOf(leader)?.membership.profiles) ?? [];
    return (
      profiles.length > 0 &&
      profiles.every(({ storeId, peerAddress }) =>
        machines.some((one) => one.storeId === storeId && one.peerAddress === peerAddress),
      )
    );
  };
  if (areRecorded()) return;
  await cluster.run(patience(cluster) + ADDRESS_RETRY_MS, areRecorded);
  ensure(areRecorded(), "liveness", () => {
    const places = machines.map(({ name, peerAddress }) => `${name} is at ${peerAddress}`);
    return `an address is not recorded: ${places.join(", ")}; ${describeNodes(machines)}`;
  });
  await requireSettled(cluster, patience(cluster), "after the addresses were recorded");
}

/** The cluster version of each group must rise to the highest level that all nodes can read. */
async function requireNewestVersion(cluster: SimulatedCluster): Promise<void> {
  const { machines, marks, keyspaces } = cluster;
  const level = Math.min(...machines.map(({ readsLevel }) => readsLevel));
  const isRaised = (): boolean =>
    membersOf(machines).every((one) => statusOf(one)?.membership.clusterVersion === level) &&
    (keyspaces?.present ?? []).every(({ group }) => group.membership.clusterVersion === level);
  await cluster.run(patience(cluster), isRaised);
  ensure(isRaised(), "liveness", () => `the cluster version did not rise to ${level}`);
  if (level > NEWEST_LEVEL) marks.hit("cluster version raised");
}

async function requireCallsToEnd(cluster: SimulatedCluster): Promise<void> {
  const { clients, unary } = cluster;
  clients.stop();
  await cluster.run(CALLS_END_MS, () => clients.openCalls === 0);
  ensure(clients.openCalls === 0, "I18", () => `${clients.openCalls} calls did not end`);
  await cluster.run(patience(cluster), () => unary.openCalls === 0);
  ensure(unary.openCalls === 0, "I18", () => `nodes did not respond to ${unary.openCalls} calls`);
}

/** All jobs must finish or die. Then new ones must start in order and on time. */
async function requireJobsToEnd(cluster: SimulatedCluster): Promise<void> {
  const { queueClients } = cluster.clients;
  if (!queueClients.isStarted) return;
  await cluster.runUntilResolved(queueClients.drain(2 * patience(cluster)), JOBS_END_MS);
  await checkJobs(cluster);
  await cluster.runUntilResolved(runQueueTrials(cluster), JOBS_END_MS);
}

async function checkJobs(cluster: SimulatedCluster): Promise<void> {
  const { queueClients } = cluster.clients;
  if (queueClients.isStarted) await completed(cluster, queueClients.check());
}

/** While a minority is down, all other nodes must serve requests. */
async function requireServiceByMajority(
  cluster: SimulatedCluster,
  nemesis: Nemesis,
): Promise<void> {
  await requireSettled(cluster, patience(cluster), "before a minority was stopped");
  const members = membersOf(cluster.machines);
  const stopped = nemesis.stopMinority();
  const { finalRequests, sdkClients } = cluster.clients;
  finalRequests.start(
    members.filter((machine) => !stopped.includes(machine)),
    sdkClients.clients,
    cluster.plan.network.distanceMs,
  );
  await cluster.run(patience(cluster) + FAILOVER_MS, () => finalRequests.open.length === 0);
  ensure(finalRequests.open.length === 0, "liveness", () => {
    return `no response to ${finalRequests.open.join(", ")}; ${describeNodes(cluster.machines)}`;
  });
  for (const machine of stopped) cluster.start(machine);
  await requireSettled(cluster, patience(cluster), "after a minority was down");
}

/** Membership changes and leadership transfers must succeed. */
async function requireAdministration(cluster: SimulatedCluster, nemesis: Nemesis): Promise<void> {
  const requests = nemesis.requestAdministration();
  await cluster.run(2 * patience(cluster), () => requests.open.length === 0);
  ensure(requests.open.length === 0, "liveness", () => {
    return `not done: ${requests.open.join(", ")}; ${describeNodes(cluster.machines)}`;
  });
  await requireSettled(cluster, patience(cluster), "after administration");
}

/**
 * If there is a standby, it must replace a voter that is off. If there are enough members, another
 * standby is off, too.
 */
async function requireHealing(cluster: SimulatedCluster): Promise<void> {
  const { machines, plan } = cluster;
  const voters = votersOf(machines);
  const voter = voters.find((machine) => machine !== leaderOf(machines));
  if (voter === undefined || voters.length < 3 || voters.length === membersOf(machines).length)
    return;
  const dice = cluster.stream("healing");
  const members = membersOf(machines);
  const standbys = members.filter((machine) => !voters.includes(machine));
  const off = [voter];
  // The leader replaces no voter while more than a third of the members is off.
  if (standbys.length > 1 && members.length >= 6) off.push(dice.pick(standbys) as Machine);
  for (const machine of off) cluster.turnOff(machine, dice.chance(0.5));
  const isReplaced = (): boolean => {
    const present = votersOf(machines);
    return present.length === voters.length && !present.includes(voter);
  };
  await cluster.run(HEALING_FACTOR * plan.deadAfterMs + patience(cluster), isReplaced);
  ensure(isReplaced(), "liveness", () => {
    return `no standby replaces ${voter.name}; ${describeNodes(machines)}`;
  });
  for (const machine of off) cluster.start(machine);
  await requireSettled(cluster, patience(cluster), "after a voter was replaced");
}

/** The leadership must return to the leader zone if a voter there works. */
async function requireLeaderInZone(cluster: SimulatedCluster): Promise<void> {
  const { machines, marks, plan } = cluster;
  const isInside = ({ slot }: Machine): boolean => zoneOf(slot) === LEADER_ZONE;
  const isDone = (): boolean => {
    const leader = leaderOf(machines);
    return leader !== undefined && isInside(leader);
  };
  // A spare is in the cluster file of no other node, so that the others do not know its zone.
  const isKnown = ({ slot }: Machine): boolean => slot < plan.nodes + plan.standbys;
  if (!plan.hasLeaderZone || isDone()) return;
  if (!votersOf(machines).some((one) => isInside(one) && isKnown(one))) return;
  await cluster.run(LEADER_AWAY_MS + plan.deadAfterMs + patience(cluster), isDone);
  ensure(isDone(), "liveness", () => {
    return `the leadership does not return to zone ${LEADER_ZONE}; ${describeNodes(machines)}`;
  });
  marks.hit("leader moved to its zone");
  await requireSettled(cluster, patience(cluster), "after the leadership returned to its zone");
}

/** A leader must keep its leadership while there are no requests and no faults. */
async function requireStableLeader(cluster: SimulatedCluster): Promise<void> {
  for (let attempt = 0; attempt < STABLE_ATTEMPTS; attempt++) {
    const before = leadershipOf(cluster);
    await cluster.run(STABLE_TIMEOUTS * cluster.plan.raft.electionTimeoutMs);
    if (before !== undefined && leadershipOf(cluster) === before) return;
    await requireSettled(cluster, patience(cluster), "without requests");
  }
  throw new Violation("liveness", `the leader keeps changing; ${describeNodes(cluster.machines)}`);
}

function leadershipOf({ machines }: SimulatedCluster): string | undefined {
  const leader = leaderOf(machines);
  return leader && `${leader.name} in term ${statusOf(leader)?.term}`;
}

/** Without renewals, all leases must end on all members. */
async function requireLeasesToEnd(cluster: SimulatedCluster): Promise<void> {
  const { machines, plan, timeline } = cluster;
  const countLeases = (): number => {
    const members = membersOf(machines);
    // Without a leader the members are not known.
    if (members.length === 0) return 1;
    return members.reduce(
      (sum, { process }) => sum + (process?.replica?.leases.counts().leases ?? 1),
      0,
    );
  };
  let nextCheck = 0;
  await cluster.run(LEASES_END_MS + LEASES_END_TIMEOUTS * plan.raft.electionTimeoutMs, () => {
    if (timeline.now < nextCheck) return false;
    nextCheck = timeline.now + LEASE_CHECK_MS;
    return countLeases() === 0;
  });
  ensure(countLeases() === 0, "liveness", () => `${countLeases()} leases did not end`);
}

/** All watches must reach the newest revision. */
async function requireCompleteWatches(cluster: SimulatedCluster): Promise<void> {
  const { watchClients } = cluster.clients;
  await requireSettled(cluster, patience(cluster), "before the watches were checked");
  const revisions = membersOf(cluster.machines).map((one) => statusOf(one)?.revision ?? 0);
  const newest = Math.max(...revisions);
  const areComplete = (): boolean => watchClients.haveReached(newest);
  await cluster.run(patience(cluster), areComplete);
  ensure(areComplete(), "I23", () => `a watch did not reach revision ${newest}`);
  watchClients.stop();
}

/** All machines lose power at the same time. Acknowledged writes must be on their disks. */
async function restartAll(cluster: SimulatedCluster): Promise<void> {
  cluster.recordFault("crash", "all nodes lose power");
  for (const machine of cluster.machines) {
    cluster.crash(machine, { powerLost: true, reason: "power cut of all nodes" });
  }
  await requireSettled(cluster, patience(cluster), "after the power cut");
}

/**
 * After the faults, the cluster must settle under load. The exception is a distant member whose
 * in-flight window carries less than the clients write: the leader does not throttle writes for it,
 * so it catches up only once the load stops.
 */
async function requireRecovery(cluster: SimulatedCluster): Promise<void> {
  const withinMs = patience(cluster);
  if (await cluster.runUntilSettled(withinMs)) return;
  let isCatchingUp = (cluster.plan.network.distanceMs ?? 0) > 0;
  // The first round runs under load, so a member that only advances without load is a violation.
  for (let round = 0; isCatchingUp && round < CATCH_UP_ROUNDS_MAX; round++) {
    const applied = lowestApplied(cluster);
    if (await cluster.runUntilSettled(CATCH_UP_ROUND_MS)) return;
    isCatchingUp = lowestApplied(cluster) > applied;
    cluster.clients.stop();
  }
  throw notSettled(cluster, "after the faults");
}

function lowestApplied({ machines }: SimulatedCluster): number {
  return Math.min(...membersOf(machines).map((machine) => statusOf(machine)?.applied ?? 0));
}

async function requireSettled(
  cluster: SimulatedCluster,
  withinMs: Millis,
  when: string,
): Promise<void> {
  if (!(await cluster.runUntilSettled(withinMs))) throw notSettled(cluster, when);
}

function notSettled(cluster: SimulatedCluster, when: string): Violation {
  return new Violation(
    "liveness",
    `the cluster did not settle ${when}: ${describeNodes(cluster.machines)}`,
  );
}

/** The time limit for a cluster to settle, which depends on its options. */
export function patience({ plan }: SimulatedCluster): Millis {
  const { raft, network, writeMs, rowsMs } = plan;
  const { electionTimeoutMs, snapshotTimeoutMs } = raft;
  // A snapshot offer may have been lost just before the faults ended.
  const offered = 1.2 * snapshotTimeoutMs;
  const slow = 2_000 * (network.latencyMs + (network.distanceMs ?? 0) + writeMs) + 100 * rowsMs;
  return TIMEOUTS_MAX * electionTimeoutMs + SLACK_MS + offered + slow;
}

/**
 * In a settled cluster all members have applied the same entries, so their states must be equal,
 * including sessions (I17, I20).
 */
async function requireEqualStates(cluster: SimulatedCluster): Promise<void> {
  for (let attempt = 0; attempt < HASH_ATTEMPTS; attempt++) {
    await requireSettled(cluster, patience(cluster), "before the states were compared");
    const before = appliedBy(cluster);
    const members = membersOf(cluster.machines);
    const hashes = await completed(
      cluster,
      Promise.all(members.map((machine) => hashOf(machine, cluster.unary.identity))),
    );
    if (appliedBy(cluster) !== before) continue;
    const differing = hashes.filter((hash) => hash !== hashes[0]);
    ensure(
      differing.length === 0,
      "I17",
      () => `hashes at the same indices (${before}): ${hashes.join(", ")}`,
    );
    return;
  }
  throw new Violation("liveness", "the applied index keeps changing without requests");
}

async function hashOf({ process }: Machine, identity: Identity | undefined): Promise<number> {
  const context = { timeoutMs: Number.POSITIVE_INFINITY, requireLeader: false, identity };
  const found = await process?.services?.maintenance.hash(context);
  if (found === undefined) throw new Violation("liveness", "a node stopped without a fault");
  return found.hash;
}

function appliedBy({ machines }: SimulatedCluster): string {
  return membersOf(machines)
    .map((machine) => `${machine.name} ${statusOf(machine)?.applied}`)
    .join(", ");
}

/** Runs the cluster until the promise resolves. */
function completed<Value>(cluster: SimulatedCluster, promise: Promise<Value>): Promise<Value> {
  return cluster.runUntilResolved(promise, 4 * patience(cluster));
}

/** @throws Violation if the history is not linearizable (I14) */
export function checkHistory(
  { marks }: SimulatedCluster,
  { history }: Pick<HistoryRecorder, "history">,
): void {
  const { kind, text } = checkKeyValueHistory(history, { stepsMax: STEPS_MAX });
  if (kind === "illegal") throw new Violation("I14", text);
  // "unknown": the check reached its limit.
  if (kind === "legal") marks.hit("history checked completely");
}
