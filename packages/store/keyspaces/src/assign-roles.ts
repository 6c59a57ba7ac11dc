import { type Catalogue, isPlacedOn, type Keyspace } from "./catalogue.ts";
import {
  acceptsReplicas,
  candidates,
  hasRoom,
  isAvailable,
  type NodeView,
} from "./choose-nodes.ts";
import type { GroupView } from "./reports.ts";

/** The maximum number of standbys of a keyspace. It leaves room for a learner that gets a vote. */
const STANDBYS_MAX = 3;

/** A keyspace that has a leader, and its surroundings. */
export interface Situation {
  readonly keyspace: Keyspace;
  readonly group: GroupView;
  readonly catalogue: Catalogue;
  readonly nodes: readonly NodeView[];
}

/** A new entry of the catalogue. `what` describes it for operators. */
export interface Assignment {
  readonly placed: Keyspace;
  readonly what: string;
}

/** After a recovery, the catalogue still names the lost nodes. The group knows who took over. */
export function adoptVoters({ keyspace, group, nodes }: Situation): Assignment | undefined {
  const exists = (node: string): boolean => nodes.some(({ name }) => name === node);
  const voters = group.members.filter(({ votes }) => votes).map(({ node }) => node);
  if (keyspace.nodes.every((node) => exists(node) || voters.includes(node))) return undefined;
  const promoted = group.members.flatMap(({ node, isStandby }) =>
    !isStandby && exists(node) ? node : [],
  );
  const adopted = [...new Set([...voters, ...promoted])].slice(0, keyspace.replicas);
  return { placed: { ...keyspace, nodes: adopted }, what: `it continues on ${adopted.join(", ")}` };
}

/** Adds a node to a keyspace that has too few. A node that already has the data comes first. */
export function addVoter({ keyspace, group, catalogue, nodes }: Situation): Assignment | undefined {
  if (keyspace.nodes.length >= keyspace.replicas) return undefined;
  const next =
    nodes.find(
      (node) =>
        !keyspace.nodes.includes(node.name) &&
        isAvailable(catalogue, node) &&
        !node.failed?.has(keyspace.name) &&
        group.members.some((member) => member.node === node.name),
    ) ?? candidates(catalogue, keyspace, keyspace.nodes, nodes).find(({ isStable }) => isStable);
  return (
    next && {
      placed: { ...keyspace, nodes: [...keyspace.nodes, next.name] },
      what: `${next.name} is assigned a missing replica`,
    }
  );
}

/** Exchanges voters and standbys after the voters of `default` have moved to the other region. */
export function followRegion({ keyspace, catalogue, nodes }: Situation): Assignment | undefined {
  const { standbys = [] } = keyspace;
  const remote = nodes.filter(({ name, isRemote }) => isRemote && keyspace.nodes.includes(name));
  const near = nodes.filter((node) => standbys.includes(node.name) && isAvailable(catalogue, node));
  const promoted = near.slice(0, remote.length).map(({ name }) => name);
  const demoted = remote.slice(0, near.length).map(({ name }) => name);
  if (promoted.length === 0) return undefined;
  const staying = keyspace.nodes.filter((name) => !demoted.includes(name));
  return {
    placed: { ...keyspace, nodes: [...staying, ...promoted], standbys: [...standbys, ...demoted] },
    what: `the votes move from ${demoted.join(", ")} to ${promoted.join(", ")}, in the voting region`,
  };
}

/** Gives a keyspace a standby on each node of a region without voters. */
export function chooseStandbys({
  keyspace,
  group,
  catalogue,
  nodes,
}: Situation): Assignment | undefined {
  const { standbys: before = [] } = keyspace;
  const isSettled = group.isSettledOn(keyspace.nodes);
  // The leader may not know the region of a missing node.
  const kept = nodes.filter(
    ({ name, isRemote, missingMs }) =>
      before.includes(name) &&
      !catalogue.drained.includes(name) &&
      (isRemote || missingMs !== undefined || !isSettled),
  );
  const added = nodes.filter(
    (node) =>
      node.isRemote &&
      !isPlacedOn(keyspace, node.name) &&
      acceptsReplicas(catalogue, node) &&
      hasRoom(catalogue, node),
  );
  const standbys = [...kept, ...added].slice(0, STANDBYS_MAX).map(({ name }) => name);
  if (kept.length === before.length && standbys.length === before.length) return undefined;
  return {
    placed: { ...keyspace, standbys },
    what:
      standbys.length === 0 ? "it has no standbys" : `its standbys are on ${standbys.join(", ")}`,
  };
}
