import type { MemberId } from "@holdfast/base";
import { nextMemberStep, type WantedNode } from "@holdfast/client/core";
import { majority, type ReplicaCall } from "@holdfast/replica";
import type { Node } from "@holdfast/replica-host";
import { leaderOf, statusOf, votersOf } from "../cluster-status.ts";
import type { Machine } from "../machine/machine.ts";
import { NEXT_LEVEL } from "../plan/plan.ts";
import { ensure } from "../violation.ts";
import type { OperatedCluster } from "./operated-cluster.ts";

const CONTEXT = { timeoutMs: 5_000, requireLeader: true };
/** A node with a corrupted store has asked the others many times after this time, in ms. */
const ASKING_MS = 15_000;

/** Gives each member an empty disk, as soon as the one before it is ready. */
export async function replaceDisks(operated: OperatedCluster): Promise<void> {
  for (const machine of operated.dice.shuffled(operated.members)) {
    operated.cluster.wipe(machine);
    await operated.untilReady(machine, "I53");
  }
  operated.cluster.marks.hit("all disks replaced");
}

/**
 * Corrupts a voter's store of `default` while the other running voters are one short of a majority.
 * The node must keep that store until the absent voters return (I70), and is then rebuilt.
 */
export async function corrupt(operated: OperatedCluster): Promise<void> {
  const { cluster, dice } = operated;
  // The end of the faults starts all machines, so it must come first.
  operated.stopFaults();
  await operated.until("the members agree on the voters", async () => whyVotersMayChange(operated));
  const [machine, ...others] = dice.shuffled(votersOf(cluster.machines));
  // One other voter is never a majority.
  if (machine !== undefined && others.length > 1) {
    const { storeId } = machine;
    const absent = others.slice(majority(1 + others.length) - 1);
    operated.turnOff(absent);
    cluster.corrupt(machine, "its log disappears", (disk) => disk.remove("wal"));
    await cluster.timeline.pause(ASKING_MS);
    ensure(machine.storeId === storeId, "I70", () => {
      const names = absent.map(({ name }) => name).join(" and ");
      return `${machine.name} gives up its corrupted store, although without ${names} the other voters are no majority`;
    });
    cluster.marks.hit("corrupted store kept without a majority");
    operated.turnOn(absent);
    operated.startFaults();
    await operated.untilReady(machine, "I53");
  }
  operated.startFaults();
}

function whyVotersMayChange({ cluster, members }: OperatedCluster): string | undefined {
  const leader = leaderOf(cluster.machines);
  const status = leader && statusOf(leader);
  if (status === undefined) return "there is no leader";
  const { membership, membershipIndex } = status;
  if (membership.outgoing.length + membership.promotions.length > 0) return "they are changing";
  const lagging = members.find((one) => (statusOf(one)?.committed ?? 0) < membershipIndex);
  return lagging && `${lagging.name} lags`;
}

/** Drains a node, and empties its disk as soon as it says that it can stop. */
export async function drain(operated: OperatedCluster): Promise<void> {
  const machine = operated.dice.pick(operated.members) as Machine;
  const setDrained = (isDrained: boolean) =>
    operated.until("the drain is recorded", () =>
      operated.ask(
        async ({ keyspaces }, call) => void (await keyspaces.drain(machine.name, isDrained, call)),
      ),
    );
  if (operated.members.length > 3) await setDrained(true);
  await untilSafeToStop(operated, machine);
  operated.cluster.wipe(machine);
  await operated.untilReady(machine, "I53");
  await setDrained(false);
  operated.cluster.marks.hit("node drained");
}

/** Restarts each member with the next build, as soon as it says that it can stop. */
export async function upgrade(operated: OperatedCluster): Promise<void> {
  const { cluster } = operated;
  for (const machine of operated.dice.shuffled(cluster.machines)) {
    if (operated.members.includes(machine)) await untilSafeToStop(operated, machine);
    cluster.changeBuild(machine, NEXT_LEVEL);
  }
  await operated.until("the cluster version has risen", () =>
    operated.ask(async ({ links }) =>
      links.committedVersion === NEXT_LEVEL ? undefined : "it is the old one",
    ),
  );
  cluster.marks.hit("cluster upgraded");
}

/** Moves the votes of all keyspaces to the other region. */
export async function switchRegions(operated: OperatedCluster): Promise<void> {
  operated.standbyRegion = operated.standbyRegion === "west" ? "east" : "west";
  await applyMembers(operated, operated.members);
  operated.cluster.marks.hit("regions switched");
}

/** Goes from three nodes to five, or from five to three. */
export async function scale(operated: OperatedCluster): Promise<void> {
  const { members, cluster, dice } = operated;
  await applyMembers(
    operated,
    members.length > 3 ? dice.shuffled(members).slice(0, 3) : cluster.machines,
  );
  cluster.marks.hit("cluster scaled");
}

/** Goes from five nodes to three, and adds the removed nodes again with their old disks. */
export async function rejoin(operated: OperatedCluster): Promise<void> {
  if (operated.members.length <= 3) await scale(operated);
  const { members, cluster, dice } = operated;
  await scale(operated);
  await cluster.timeline.pause(dice.logarithmic(100, 10_000));
  for (const machine of members) machine.rejoins = true;
  await applyMembers(operated, members, { keepsDisks: true });
}

/**
 * Does what `holdfast member apply` does. New machines get empty disks by default, and removed
 * ones are off.
 */
export async function applyMembers(
  operated: OperatedCluster,
  wanted: readonly Machine[],
  { keepsDisks = false }: { readonly keepsDisks?: boolean } = {},
): Promise<void> {
  const { cluster, members } = operated;
  const added = wanted.filter((machine) => !members.includes(machine));
  const file = wanted.map(({ name, peerAddress, region }): WantedNode => {
    const role = region === operated.standbyRegion ? "standby" : "voter";
    return { id: name, peer: peerAddress, region, role };
  });
  cluster.listed = wanted;
  if (!keepsDisks) for (const machine of added) cluster.wipe(machine);
  operated.turnOn(added);
  operated.members = members.filter((machine) => wanted.includes(machine));
  await operated.until("the members are those of the file", () =>
    operated.ask((node, call) => takeStep(node, file, call)),
  );
  operated.members = wanted;
  operated.turnOff(cluster.machines.filter((machine) => !wanted.includes(machine)));
}

async function takeStep(
  { services, keyspaces }: Node,
  file: readonly WantedNode[],
  call: ReplicaCall,
): Promise<string | undefined> {
  await keyspaces.refresh(call);
  const members = services.cluster.knownMembers().map(({ jointHalf, ...member }) => ({
    ...member,
    region: keyspaces.regionOf(member.name),
    jointHalf: jointHalf === "both" ? undefined : jointHalf,
  }));
  const step = nextMemberStep(file, {
    members,
    keyspaces: keyspaces.list(),
    drainedNodes: keyspaces.nodes().flatMap(({ name, isDrained }) => (isDrained ? name : [])),
  });
  const idOf = (node: string) => members.find(({ name }) => name === node)?.id as MemberId;
  switch (step.kind) {
    case "done":
      return undefined;
    case "wait":
      return step.reason;
    case "add":
      await services.replica.changeMembership({ ...step, clientAddress: "", learner: true }, call);
      break;
    case "set-voters":
      await services.replica.changeMembership(
        { kind: "set-voters", ids: step.names.map(idOf) },
        call,
      );
      break;
    case "remove":
      await services.replica.changeMembership({ kind: "remove", id: idOf(step.name) }, call);
      break;
    default:
      await keyspaces.drain(step.name, step.kind === "drain", call);
  }
  return `the last step was ${step.kind}`;
}

function untilSafeToStop(operated: OperatedCluster, machine: Machine): Promise<void> {
  return operated.until(`${machine.name} is safe to stop`, () =>
    operated.ask(
      async ({ services, keyspaces }) =>
        void (await services.cluster.checkStop(CONTEXT, keyspaces)),
      machine,
    ),
  );
}
