/**
 * What a node does with the calls for one of its replicas: it serves them, forwards them to a
 * peer, or lets them wait because no peer is reachable or the node is starved. An isolated node
 * sheds some clients.
 */
export type ServingMode = "local" | "forwarding" | "isolated";

/** In election timeouts. A normal election takes up to two. */
const STALENESS = { recovered: 0.5, forwarding: 2, decided: 2.5, isolated: 3 };

/** Whether a replica without a leader may be about to get one, or to start forwarding. */
export function isUndecided(staleness: number): boolean {
  return staleness < STALENESS.decided;
}

export interface ServingConditions {
  /** How far the replica may be behind, in election timeouts. */
  readonly staleness: number;
  /** Whether the node is degraded in a way that a forwarded call avoids. */
  readonly isSlow: boolean;
  /** Whether the process lacks the CPU time to serve a call, and so to forward it. */
  readonly isStarved: boolean;
  /** Whether a connected peer has an up-to-date replica. */
  readonly hasTarget: boolean;
  /** Whether the voters that this node cannot reach may have a quorum of their own. */
  readonly mayBeInMinority: boolean;
}

/** Whether a replica is so far behind that its clients would notice. */
export function isStale(staleness: number): boolean {
  return staleness > STALENESS.recovered;
}

/** Chooses the mode of a replica (decision 86). If no replica can serve, calls wait locally. */
export function servingMode(
  current: ServingMode,
  { staleness, isSlow, isStarved, hasTarget, mayBeInMinority }: ServingConditions,
): ServingMode {
  const staleAbove = current === "local" ? STALENESS.forwarding : STALENESS.recovered;
  const isBehind = staleness > staleAbove;
  if (hasTarget && (isSlow || isBehind)) return isStarved && isBehind ? "isolated" : "forwarding";
  return mayBeInMinority && staleness > STALENESS.isolated ? "isolated" : "local";
}
