import type { Millis } from "@holdfast/base";
import {
  type Catalogue,
  isPlacedOn,
  type KeyspaceSettings,
  NODE_REPLICAS_MAX,
} from "./catalogue.ts";
import type { NodeReport } from "./reports.ts";

/** A node as the leader of the system group sees it. */
export interface NodeView {
  readonly name: string;
  readonly zone: string | undefined;
  /** How long the leader has missed it; `undefined` if it is connected. */
  readonly missingMs: Millis | undefined;
  /** Whether it has been healthy for long enough to get a replica or a leadership. */
  readonly isStable: boolean;
  /** A degraded node gets no leaderships (decision 86). */
  readonly isDegraded?: boolean | undefined;
  /** Such a node never votes, so it gets no replicas. */
  readonly isReadReplica: boolean;
  /** Whether it is in a region without voters of `default`. Such a node gets only standbys. */
  readonly isRemote?: boolean;
  /**
   * The names of the keyspaces whose replica has recently failed there. They do not move to this
   * node.
   */
  readonly failed?: ReadonlySet<string>;
  /** That of its last report, however old. */
  readonly replicasMax?: number | undefined;
  /** `undefined` without a recent one. */
  readonly report: NodeReport | undefined;
}

/** The number of named keyspaces that should have a replica on a node. */
export function replicaCount({ keyspaces }: Catalogue, node: string): number {
  return keyspaces.filter(({ nodes }) => nodes.includes(node)).length;
}

/** Whether a node may get voters, apart from their number. */
export function isAvailable(catalogue: Catalogue, node: NodeView): boolean {
  return node.isRemote !== true && acceptsReplicas(catalogue, node);
}

/** Whether a node may get replicas, apart from their number. */
export function acceptsReplicas({ drained }: Catalogue, node: NodeView): boolean {
  if (node.missingMs !== undefined || node.isReadReplica || drained.includes(node.name))
    return false;
  return node.report?.takesWork !== false;
}

/**
 * Whether a node can run one more replica, besides that of `default` and those that are still
 * leaving.
 */
export function hasRoom({ keyspaces }: Catalogue, node: NodeView): boolean {
  const { name, report } = node;
  const running = keyspaces.filter(
    (each) =>
      isPlacedOn(each, name) || report?.replicas.some(({ keyspace }) => keyspace === each.id),
  );
  return 1 + running.length < replicasMaxOf(node);
}

/** The number of replicas that a node may run, including that of `default`. */
export function replicasMaxOf({ replicasMax = NODE_REPLICAS_MAX }: NodeView): number {
  return Math.min(replicasMax, NODE_REPLICAS_MAX);
}

/**
 * Rates the zones of a placement; lower is better. It counts the pairs of replicas that share a
 * zone. A leader zone without a replica weighs less than one pair.
 */
export function zoneCost(
  { leaderZone }: KeyspaceSettings,
  placement: readonly string[],
  nodes: readonly NodeView[],
): number {
  const zones = nodes.flatMap(({ name, zone }) =>
    zone !== undefined && placement.includes(name) ? [zone] : [],
  );
  const pairs = zones.flatMap((zone, at) => zones.slice(0, at).filter((other) => other === zone));
  return pairs.length + (leaderZone === undefined || zones.includes(leaderZone) ? 0 : 0.5);
}

/**
 * Lists the nodes that could get a further replica beside `placement`: by their zones, then the
 * emptiest first.
 */
export function candidates(
  catalogue: Catalogue,
  keyspace: KeyspaceSettings,
  placement: readonly string[],
  nodes: readonly NodeView[],
): readonly NodeView[] {
  const cost = ({ name }: NodeView): number => zoneCost(keyspace, [...placement, name], nodes);
  const count = ({ name }: NodeView): number => replicaCount(catalogue, name);
  return nodes
    .filter(
      (node) =>
        !placement.includes(node.name) && isAvailable(catalogue, node) && hasRoom(catalogue, node),
    )
    .filter(({ failed }) => !failed?.has(keyspace.name))
    .sort((a, b) => cost(a) - cost(b) || count(a) - count(b));
}
