import { type ClusterId, randomWireId } from "@holdfast/base";
import { encodeGeneration, KeyspaceFiles, restoredGeneration } from "@holdfast/keyspaces";
import { bootstrapMembership } from "@holdfast/replica";
import type { Node } from "@holdfast/replica-host";
import { storesOn } from "../keyspaces/found-store.ts";
import { writeRestoredStore } from "../keyspaces/restored-store.ts";
import type { Machine } from "../machine/machine.ts";
import { ensure } from "../violation.ts";
import { Ledger } from "./ledger.ts";
import { applyMembers } from "./maintenance.ts";
import type { OperatedCluster } from "./operated-cluster.ts";
import { SharedKeys } from "./shared-keys.ts";

/** Without faults, old nodes must have met the new cluster after this time, in ms. */
const MEETING_MS = 10_000;
const RECOVERY_MS = 15_000;

/**
 * Loses some members, which either stop or continue behind a partition, and recovers. Then they
 * return with their disks, and finally join as new nodes.
 */
export async function recover(operated: OperatedCluster): Promise<void> {
  const { cluster, dice, members: before } = operated;
  const { timeline, marks } = cluster;
  if (dice.chance(0.3)) await forgetFlag(operated);
  const voting = before.filter(({ region }) => region !== operated.standbyRegion);
  const lost =
    voting.length < before.length && dice.chance(0.5)
      ? voting
      : dice.shuffled(before).slice(0, dice.between(1, before.length - 1));
  const survivors = before.filter((machine) => !lost.includes(machine));
  // One survivor may lack writes that another has.
  operated.cutOff(survivors.slice(1, 2));
  await timeline.pause(dice.logarithmic(100, 4_000));
  const lostAt = timeline.now;
  const applied = survivors.flatMap(({ process }) =>
    (process?.node?.replicas.all ?? []).map(({ name, replica }) => ({ ...replica.status(), name })),
  );
  operated.cutOff(lost);
  for (const ledger of operated.ledgers) ledger.lose(lost);
  if (dice.chance(0.5)) operated.turnOff(lost);
  operated.members = survivors;

  await tryForcedStart(operated);
  const actions = await runRecovery(operated, lost);
  let returnedAt = Number.POSITIVE_INFINITY;
  for (const ledger of operated.ledgers) {
    const action = actions.get(ledger.name);
    const had = Math.max(
      0,
      ...applied.flatMap(({ name, revision }) => (name === ledger.name ? revision : [])),
    );
    if (action === "restore") await giveUp(operated, ledger);
    else marks.hit(action === "force" ? "keyspace forced" : "keyspace kept by a recovery");
    if (ledger.writes.some(({ machine, sentAt }) => lost.includes(machine) && sentAt > lostAt))
      marks.hit("lost nodes accepted a write");
    if (action === "force")
      ledger.excuse(
        ({ revision, machine, sentAt }) =>
          revision > had && sentAt < (lost.includes(machine) ? returnedAt : lostAt),
      );
  }
  await operated.checkData("I54");
  await requireOldNodesStop(operated, lost, operated.ledgers);
  returnedAt = timeline.now;
  excuseJobs(operated, actions);
  for (const ledger of operated.ledgers) ledger.regain(lost);
  await applyMembers(operated, before);
}

/** The queues are in `default`, which loses nothing if the recovery has kept it. */
function excuseJobs({ cluster }: OperatedCluster, actions: ReadonlyMap<string, unknown>): void {
  const { clients, timeline } = cluster;
  if (actions.has("default")) clients.queueClients.checker.excuseUntil(timeline.now);
}

/** Turns all nodes off, and restores a new cluster on some of them. Then the others return. */
export async function restore(operated: OperatedCluster): Promise<void> {
  const { cluster, dice, members, ledgers } = operated;
  let source = 0;
  await operated.until("a node names its cluster", () =>
    operated.ask(async ({ services: { replica } }, call) => {
      await replica.barrier(call);
      source = replica.status().clusterId ?? 0;
      return undefined;
    }),
  );
  // A crash would interrupt the writing of the directories, which the real command does atomically.
  operated.stopFaults();
  operated.turnOff(members);
  for (const ledger of ledgers) ledger.stop();
  const founders = dice.shuffled(members).slice(0, dice.between(1, members.length - 2));
  for (const machine of founders) cluster.wipe(machine);
  const clusterId = randomWireId(dice.random) as ClusterId;
  const membership = bootstrapMembership(clusterId, founders);
  await cluster.timeline.pause(MEETING_MS);
  for (const machine of founders) {
    machine.isDead = false;
    cluster.start(machine, async (host) => {
      await writeRestoredStore(host, "", { clusterId, membership });
      await new KeyspaceFiles(host.storage.files).write(
        "generation",
        encodeGeneration(restoredGeneration(clusterId, source, 1)),
      );
    });
  }
  operated.members = founders;
  for (const machine of founders) await operated.untilReady(machine);
  const shared = new SharedKeys(cluster, founders);
  await requireOldNodesStop(
    operated,
    members.filter((machine) => !founders.includes(machine)),
    ledgers,
  );
  shared.finish();
  operated.ledgers = [new Ledger(cluster)];
  cluster.marks.hit("cluster restored beside old nodes");
}

/** A member of a healthy cluster starts with `--force-new-cluster`, and must reject it (I58). */
async function forgetFlag(operated: OperatedCluster): Promise<void> {
  const { cluster, members, ledgers } = operated;
  operated.stopFaults();
  for (const member of members) await operated.untilReady(member);
  const machine = members.find((one) => storesOn(one).length >= ledgers.length - 1);
  if (machine !== undefined && members.length > 2) {
    await requireRejection(operated, machine, "I58", "its cluster has a quorum");
    cluster.marks.hit("forced start beside a quorum");
    await operated.untilReady(machine);
  }
  operated.startFaults();
}

/** A survivor that lacks a keyspace must not declare the other survivors lost (I54). */
async function tryForcedStart(operated: OperatedCluster): Promise<void> {
  const { cluster, members, ledgers, dice } = operated;
  const machine = members.find((one) => storesOn(one).length < ledgers.length - 1);
  if (machine === undefined || dice.chance(0.5)) return;
  await requireRejection(operated, machine, "I54", "it lacks a keyspace");
  cluster.marks.hit("forced start rejected");
}

async function requireRejection(
  operated: OperatedCluster,
  machine: Machine,
  invariant: string,
  although: string,
): Promise<void> {
  operated.cluster.crash(machine, { powerLost: false, reason: "--force-new-cluster" });
  machine.forcesNewCluster = true;
  await operated.until("the forced start is rejected", async () => {
    ensure(
      !machine.process?.replica?.isServing || !machine.forcesNewCluster,
      invariant,
      () => `${machine.name} forces a cluster, although ${although}`,
    );
    return machine.forcesNewCluster ? "it starts" : undefined;
  });
}

/** Repeats the command on any survivor. Returns the keyspaces that may have lost writes. */
async function runRecovery(
  operated: OperatedCluster,
  lost: readonly Machine[],
): Promise<ReadonlyMap<string, "force" | "restore">> {
  const names = lost.map(({ name }) => name);
  const actions = new Map<string, "force" | "restore">();
  let attempts = 0;
  const command = async ({ recovery }: Node): Promise<undefined> => {
    const plan = await recovery.plan(names);
    for (const { name, action } of plan.keyspaces)
      if (action !== "keep") actions.set(name, "force");
    attempts++;
    const { keyspaces } = await recovery.run(names, plan.id);
    for (const { name, action } of keyspaces) if (action === "restore") actions.set(name, action);
  };
  await operated.until("the recovery is complete", () =>
    operated.ask(command, undefined, RECOVERY_MS),
  );
  if (attempts > 1) operated.cluster.marks.hit("recovery interrupted");
  return actions;
}

async function giveUp(operated: OperatedCluster, ledger: Ledger): Promise<void> {
  const { name } = ledger;
  const holder = operated.members.find(({ process }) =>
    process?.node?.replicas.all.some(
      (open) => open.name === name && open.replica.status().revision > 1,
    ),
  );
  ensure(
    holder === undefined,
    "I54",
    () => `the recovery gives up ${name}, which ${holder?.name} has`,
  );
  ledger.stop();
  operated.ledgers = operated.ledgers.filter((other) => other !== ledger);
  await operated.until(`${name} is dropped`, () =>
    operated.ask(async ({ keyspaces }, call) => {
      await keyspaces.refresh(call);
      if (keyspaces.find(name) !== undefined) await keyspaces.drop(name, call);
      return undefined;
    }),
  );
  operated.cluster.marks.hit("keyspace without a survivor");
}

/**
 * Old nodes that reach the new cluster must reject all writes, also after a restart without it
 * (I56).
 */
async function requireOldNodesStop(
  operated: OperatedCluster,
  old: readonly Machine[],
  ledgers: readonly Ledger[],
): Promise<void> {
  const { cluster } = operated;
  const requireRejections = async (): Promise<void> => {
    await cluster.timeline.pause(MEETING_MS);
    const puts = await Promise.allSettled(
      old.flatMap((machine) => ledgers.map((ledger) => ledger.put(machine))),
    );
    ensure(
      puts.every(({ status }) => status === "rejected"),
      "I56",
      () => "an old node accepts a write beside the new cluster",
    );
  };
  operated.cutOff([]);
  operated.turnOn(old);
  await cluster.timeline.pause(operated.dice.logarithmic(1, MEETING_MS));
  operated.stopFaults();
  await requireRejections();
  await operated.until(
    "the old nodes have recorded their end",
    async () => old.find(({ disk }) => !disk.list("keyspaces").includes("superseded"))?.name,
    "I56",
  );
  const stores = (): string => JSON.stringify(old.map(storesOn));
  await cluster.timeline.pause(MEETING_MS);
  const kept = stores();
  operated.cutOff(old);
  for (const machine of old) cluster.crash(machine, { powerLost: false, reason: "it restarts" });
  operated.turnOn(old);
  await requireRejections();
  ensure(stores() === kept, "I56", () => "an old node has deleted a store");
  operated.cutOff([]);
  operated.startFaults();
}
