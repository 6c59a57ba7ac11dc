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
  /** One for each node that has a replica or should have one. */
  readonly members: readonly {
    readonly node: string;
    readonly zone: string | undefined;
    readonly role: "leader" | "follower" | "learner" | "joining" | "failed" | "unreachable";
    readonly problem: string | undefined;
  }[];
}

export function keyspaceState(
  keyspace: Keyspace,
  group: GroupView,
  nodes: readonly {
    readonly name: string;
    readonly zone: string | undefined;
    readonly isConnected: boolean;
  }[],
): KeyspaceState {
  const { revision = 0, stateBytes = 0, alarms = [] } = group.latest ?? {};
  const names = new Set([...keyspace.nodes, ...group.members.map(({ node }) => node)]);
  const members = [...names].sort().map((node) => {
    const { zone, isConnected } = nodes.find(({ name }) => name === node) ?? {};
    const role = isConnected ? roleOf(node, group) : "unreachable";
    return { node, zone, role, problem: group.replicas.get(node)?.problem?.text };
  });
  const health = healthOf(keyspace, group);
  return { ...keyspace, leader: group.leader?.node, health, revision, stateBytes, alarms, members };
}

/** Whether a group that has a quorum would lose it without a node. */
export function needsNode({ voting, members }: GroupView, node: string): boolean {
  return (
    voting.includes(node) && voting.length === majority(members.filter(({ votes }) => votes).length)
  );
}

/**
 * Returns why a node must stay in the cluster; `undefined` if it may leave. A keyspace that has no
 * quorum now also keeps its nodes, because a removed node never returns.
 */
export function refusalToRemove(
  node: string,
  keyspaces: readonly KeyspaceState[],
): string | undefined {
  const needing = keyspaces.filter(({ members, replicas }) => {
    const others = members.filter((member) => member.node !== node);
    const voting = others.filter(({ role }) => role === "leader" || role === "follower");
    return others.length < members.length && voting.length < majority(replicas);
  });
  if (needing.length === 0) return undefined;
  const names = needing.map(({ name }) => name).join(", ");
  return `without ${node}, these keyspaces have no quorum: ${names}. Start their other nodes, drain ${node}, or drop them`;
}

function roleOf(node: string, group: GroupView): KeyspaceState["members"][number]["role"] {
  const { member, problem } = group.replicas.get(node) ?? {};
  if (member === undefined) return problem === undefined ? "joining" : "failed";
  if (group.leader?.node === node) return "leader";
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
