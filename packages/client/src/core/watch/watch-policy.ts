// How a watch chooses its node, as pure functions of what it has observed (decisions 39 and 86).

export interface NodeChoice {
  /** The next address in the round robin. */
  readonly current: string;
  readonly all: readonly string[];
  /** The nodes that host the keyspace. All others would forward the watch. */
  readonly preferred: readonly string[];
  /** The addresses tried since a node last accepted the watch. */
  readonly tried: ReadonlySet<string>;
  /** Whether a node is degraded, or slow from this client. */
  isAvoided(address: string): boolean;
}

/** The addresses to choose from at random. Empty if the watch should follow the round robin. */
export function candidateAddresses({
  current,
  all,
  preferred,
  tried,
  isAvoided,
}: NodeChoice): readonly string[] {
  const isCandidate = (address: string): boolean => !tried.has(address) && !isAvoided(address);
  const hosts = preferred.filter(isCandidate);
  return hosts.length === 0 && isAvoided(current) ? all.filter(isCandidate) : hosts;
}

export interface RejectionObservation {
  /** The rejections in this round, including the latest. */
  readonly rejections: number;
  readonly nodes: number;
  readonly isTemporary: boolean;
}

/** One node may be full or have stale users, so a rejection counts only after a whole round. */
export function actionAfterRejection({
  rejections,
  nodes,
  isTemporary,
}: RejectionObservation): "next-node" | "back-off" | "fail" {
  if (rejections % nodes > 0) return "next-node";
  return isTemporary ? "back-off" : "fail";
}
