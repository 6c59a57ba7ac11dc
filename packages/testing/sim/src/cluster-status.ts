import type { ReplicaStatus } from "@holdfast/replica";
import type { Machine } from "./machine/machine.ts";

/** The leader with the highest term, if there is one. */
export function leaderOf(machines: readonly Machine[]): Machine | undefined {
  let newest: { readonly machine: Machine; readonly term: number } | undefined;
  for (const machine of machines) {
    const status = statusOf(machine);
    if (status?.role !== "leader" || status.term <= (newest?.term ?? 0)) continue;
    newest = { machine, term: status.term };
  }
  return newest?.machine;
}

export function statusOf({ process }: Machine): ReplicaStatus | undefined {
  return process?.replica?.status();
}

/**
 * Whether the machine runs with an empty store. The status of a member that still opens its store
 * is uninitialized too.
 */
export function hasEmptyStore({ process }: Machine): boolean {
  return (
    process?.node !== undefined && process.node.endpoint.helloIdentity().clusterId === undefined
  );
}

/** Whether the machine's replica has stopped because the cluster has removed this member. */
export function knowsItsRemoval(machine: Machine): boolean {
  const status = statusOf(machine);
  return status?.state === "removed";
}

/**
 * Whether the machine's replica was removed, but the cluster has another member at its address: the
 * one before the disk was wiped. With an empty disk, the machine replaces that member.
 */
export function isToBeReplaced(machine: Machine, machines: readonly Machine[]): boolean {
  if (!knowsItsRemoval(machine)) return false;
  const leader = leaderOf(machines);
  const profiles = leader === undefined ? [] : (statusOf(leader)?.membership.profiles ?? []);
  return profiles.some(({ peerAddress }) => peerAddress === machine.peerAddress);
}

/** The machines in the membership of the newest leader. */
export function membersOf(machines: readonly Machine[]): readonly Machine[] {
  const leader = leaderOf(machines);
  const profiles = leader === undefined ? [] : (statusOf(leader)?.membership.profiles ?? []);
  const stores = new Set(profiles.map(({ storeId }) => storeId));
  return machines.filter(({ storeId }) => stores.has(storeId));
}

/** The members that vote. */
export function votersOf(machines: readonly Machine[]): readonly Machine[] {
  const leader = leaderOf(machines);
  const { voters = [], profiles = [] } =
    (leader === undefined ? undefined : statusOf(leader)?.membership) ?? {};
  const stores = new Set(
    profiles.filter(({ id }) => voters.includes(id)).map(({ storeId }) => storeId),
  );
  return machines.filter(({ storeId }) => stores.has(storeId));
}

/**
 * Whether all members run, follow one leader, and have applied all entries, and none is about to
 * become a voter.
 */
export function isSettled(machines: readonly Machine[]): boolean {
  const leader = leaderOf(machines);
  const status = leader === undefined ? undefined : statusOf(leader);
  if (status === undefined) return false;
  const { outgoing, promotions, profiles } = status.membership;
  if (outgoing.length + promotions.length > 0) return false;
  const members = membersOf(machines);
  if (members.length !== profiles.length) return false;
  return members.every((machine) => {
    const own = statusOf(machine);
    return (
      own?.memberId !== undefined &&
      own.term === status.term &&
      own.leader === status.memberId &&
      own.applied === status.lastIndex
    );
  });
}

/** Describes the status of all machines for error messages. */
export function describeNodes(machines: readonly Machine[]): string {
  const lines = machines.map((machine) => {
    const status = statusOf(machine);
    if (status === undefined) return `${machine.name}: down`;
    const { role, term, leader, committed, lastIndex, applied, notServingReason, memberId } =
      status;
    const waits = notServingReason === undefined ? "" : `, waits: ${notServingReason}`;
    return `${machine.name} (${memberId}): ${role} of term ${term}, leader ${leader}, ${applied}/${committed}/${lastIndex}${waits}`;
  });
  const leader = leaderOf(machines);
  const inForce = leader === undefined ? undefined : statusOf(leader)?.membership;
  return `${lines.join("; ")}; in force: ${JSON.stringify(inForce)}`;
}
