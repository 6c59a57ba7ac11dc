import type { Catalogue, Keyspace } from "./catalogue.ts";
import { hasRoom, isAvailable, type NodeView, replicaCount, zoneCost } from "./choose-nodes.ts";

/** A replica or a leadership that should go to another node. */
export interface Shift {
  readonly keyspace: Keyspace;
  readonly from: string;
  readonly to: string;
  readonly why: string;
}

/**
 * Finds the move that improves the zones of a keyspace most, or else the counts of replicas. Each
 * move lowers the cost of the zones, or keeps it and lowers the variance of the counts. So the
 * moves end.
 */
export function balanceReplicas(
  catalogue: Catalogue,
  movable: readonly Keyspace[],
  nodes: readonly NodeView[],
): Shift | undefined {
  const counts = new Map(nodes.map(({ name }) => [name, replicaCount(catalogue, name)]));
  const targets = nodes.filter(
    (node) => node.isStable && isAvailable(catalogue, node) && hasRoom(catalogue, node),
  );
  const shifts = movable.flatMap((keyspace) =>
    targets
      .filter(({ name, failed }) => !keyspace.nodes.includes(name) && !failed?.has(keyspace.name))
      .flatMap(({ name: to }) =>
        keyspace.nodes.map((from) => {
          const after = keyspace.nodes.map((name) => (name === from ? to : name));
          const zones =
            zoneCost(keyspace, keyspace.nodes, nodes) - zoneCost(keyspace, after, nodes);
          const gap = (counts.get(from) ?? 0) - (counts.get(to) ?? 0);
          return { keyspace, from, to, zones, gap };
        }),
      ),
  );
  const [best] = shifts
    .filter(({ zones, gap }) => zones > 0 || (zones === 0 && gap > 1))
    .sort((a, b) => b.zones - a.zones || b.gap - a.gap);
  return (
    best && { ...best, why: best.zones > 0 ? "to improve zone spread" : "to rebalance replicas" }
  );
}

/**
 * Finds a transfer into a leader zone, or else one that evens out the counts of leaders.
 *
 * @param leaders The node that leads each keyspace.
 * @param ready The nodes that may get a leadership.
 */
export function balanceLeaders(
  leaders: ReadonlyMap<Keyspace, string | undefined>,
  movable: readonly Keyspace[],
  ready: readonly NodeView[],
): Shift | undefined {
  const count = (node: string): number =>
    [...leaders.values()].filter((each) => each === node).length;
  const emptiestFirst = ready.toSorted((a, b) => count(a.name) - count(b.name));
  const possible: Shift[] = [];
  for (const keyspace of movable) {
    const from = leaders.get(keyspace) ?? "";
    const voters = emptiestFirst.filter(({ name }) => keyspace.nodes.includes(name));
    const preferred = voters.filter(
      ({ zone }) => zone !== undefined && zone === keyspace.leaderZone,
    );
    if (preferred[0] !== undefined && preferred.every(({ name }) => name !== from)) {
      const why = `which is in zone ${keyspace.leaderZone}`;
      return { keyspace, from, to: preferred[0].name, why };
    }
    for (const { name: to } of keyspace.leaderZone === undefined ? voters : preferred) {
      possible.push({ keyspace, from, to, why: "to rebalance leaders" });
    }
  }
  return emptiestFirst
    .map(({ name }) => chainTo(name, possible, count))
    .filter((chain) => chain !== undefined)
    .sort((a, b) => a.length - b.length)[0]?.[0];
}

/**
 * Finds the shortest chain of transfers that brings a leadership to `target` from a node with at
 * least two more. Two such nodes need not share a keyspace. The transfer to `target` comes first.
 */
function chainTo(
  target: string,
  possible: readonly Shift[],
  count: (node: string) => number,
): readonly Shift[] | undefined {
  const chains = new Map<string, readonly Shift[]>([[target, []]]);
  for (const [node, chain] of chains) {
    if (count(node) > count(target) + 1) return chain;
    for (const shift of possible) {
      if (shift.to === node && !chains.has(shift.from)) chains.set(shift.from, [...chain, shift]);
    }
  }
  return undefined;
}
