import type { Keyspace } from "@holdfast/keyspaces";
import { storesOn } from "../keyspaces/found-store.ts";
import { type GroupRecord, votingNodes } from "../keyspaces/group-record.ts";
import type { Machine } from "../machine/machine.ts";

interface Placed {
  readonly keyspace: Keyspace;
  readonly group: GroupRecord;
}

/**
 * Describes the keyspaces that lack a working voter on a `usable` machine, or have further members.
 */
export function* redundancyProblems(
  all: readonly Placed[],
  usable: readonly Machine[],
): Generator<string> {
  for (const { keyspace, group } of all) {
    const { name, nodes, replicas, isRestoring } = keyspace;
    const voters = votingNodes(group.membership);
    const right = usable.filter((one) => voters.includes(one.name) && nodes.includes(one.name));
    const members = group.membership.profiles.map((profile) => profile.name);
    if (right.length !== replicas || members.length !== replicas || isRestoring) {
      yield `${name} should be on ${nodes}, has members on ${members}, and voters on ${voters}`;
    } else if (!group.isRedundant) yield `a voter of ${name} does not follow a leader`;
  }
}

/** Describes the moves of a single replica or leadership that would improve the placement. */
export function* balanceProblems(
  all: readonly Placed[],
  usable: readonly Machine[],
): Generator<string> {
  const leaders = all.map(({ group }) => group.leader?.machine);
  const leads = (machine: Machine): number => leaders.filter((one) => one === machine).length;
  const holds = ({ name }: Machine): number =>
    all.filter(({ keyspace }) => keyspace.nodes.includes(name)).length;
  for (const [at, { keyspace }] of all.entries()) {
    const { name, nodes, leaderZone } = keyspace;
    const used = usable.filter((machine) => nodes.includes(machine.name));
    const inZone = ({ zone }: Machine): number => used.filter((one) => one.zone === zone).length;
    for (const to of usable.filter((machine) => !used.includes(machine))) {
      const measure = (from: Machine) => (from.zone === to.zone ? holds : inZone);
      const from = used.find((one) => measure(one)(one) > measure(one)(to) + 1);
      if (from !== undefined)
        yield `a replica of ${name} should move from ${from.name} to ${to.name}`;
    }
    const leader = leaders[at];
    const preferred = used.filter(({ zone }) => leaderZone === undefined || zone === leaderZone);
    const better = preferred.find(
      (one) =>
        leader === undefined || !preferred.includes(leader) || leads(leader) > leads(one) + 1,
    );
    if (better !== undefined) yield `${better.name} should lead ${name} instead of ${leader?.name}`;
  }
}

/**
 * Describes the directories that no voter uses. A store that contradicts its group stays until the
 * drop.
 */
export function* leakedStores(
  all: readonly Placed[],
  machines: readonly Machine[],
): Generator<string> {
  for (const machine of machines) {
    for (const { keyspace, storeId, suffix, path } of storesOn(machine)) {
      const group = all.find((one) => one.keyspace.id === keyspace)?.group;
      const isNeeded = group && (suffix === undefined ? group.votes(storeId) : suffix === "kept");
      if (!isNeeded) yield `${machine.name} still has ${path}`;
    }
  }
}
