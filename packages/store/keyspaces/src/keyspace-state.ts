import { majority } from "@holdfast/replica";
import type { Keyspace } from "./catalogue.ts";
import type { GroupView } from "./reports.ts";

/** A keyspace as one node sees it. The figures may be two seconds old. */
export interface KeyspaceState extends Keyspace {
  /** The name of the leader's node. */
  readonly leader: string | undefined;
  /** `degraded`: a voter is missing. `unavailable`: there is no leader. */
  readonly health: "creating" | "healthy" | "moving" | "degraded" | "unavailable";
  readonly revision: number;
  readonly stateBytes: number;
  readonly alarms: readonly string[];
  /** The number of voters that a write needs. */
  readonly quorum: number;
  /** One for each node that has a replica or should have one. */
  readonly members: readonly {
    readonly node: string;
    readonly zone: string | undefined;
    readonly role:
      | "leader"
      | "follower"
      | "standby"
      | "learner"
      | "joining"
      | "failed"
      | "unreachable";
    readonly problem: string | undefined;
    /** Whether the replica has not caught up since its node started. */
    readonly isBehind: boolean;
  }[];
}

export function keyspaceState(
  keyspace: Keyspace,
  group: GroupView,
  nodes: readonly {
    readonly name: string;
    readonly zone: string | undefined;
    readonly isConnected: boolean;
    readonly waitsFor?: readonly string[] | undefined;
  }[],
): KeyspaceState {
  const { revision = 0, stateBytes = 0, alarms = [] } = group.latest ?? {};
  const names = new Set([
    ...keyspace.nodes,
    ...(keyspace.standbys ?? []),
    ...group.members.map(({ node }) => node),
  ]);
  const members = [...names].sort().map((node) => {
    const { zone, isConnected, waitsFor } = nodes.find(({ name }) => name === node) ?? {};
    const role = isConnected ? roleOf(node, group) : "unreachable";
    const isBehind = isConnected === true && (waitsFor?.includes(keyspace.name) ?? true);
    return { node, zone, role, isBehind, problem: group.replicas.get(node)?.problem?.text };
  });
  const health = healthOf(keyspace, group);
  // In a joint configuration, the voters of both halves count.
  const quorum = majority(group.members.filter(({ votes }) => votes).length || keyspace.replicas);
  return {
    ...keyspace,
    leader: group.leader?.node,
    health,
    revision,
    stateBytes,
    alarms,
    quorum,
    members,
  };
}

function roleOf(node: string, group: GroupView): KeyspaceState["members"][number]["role"] {
  const { member, problem } = group.replicas.get(node) ?? {};
  if (member === undefined) return problem === undefined ? "joining" : "failed";
  if (group.leader?.node === node) return "leader";
  if (group.standbys.some((standby) => standby.node === node)) return "standby";
  return group.voting.includes(node) ? "follower" : "learner";
}

function healthOf(
  { founders, isRestoring, nodes, replicas }: Keyspace,
  group: GroupView,
): KeyspaceState["health"] {
  if (founders === undefined || isRestoring) return "creating";
  if (group.leader === undefined) return "unavailable";
  if (group.voting.length < replicas) return "degraded";
  return group.isSettledOn(nodes) ? "healthy" : "moving";
}
