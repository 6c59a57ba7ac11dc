/** A keyspace for {@link clusterSafety}. `default` is one of them. */
export interface KeyspaceCopies {
  readonly name: string;
  /** The number of voters that a write needs. */
  readonly quorum: number;
  /** The nodes that have or should have a replica. */
  readonly members: readonly {
    readonly node: string;
    /** `leader` and `follower` vote and have a copy, `standby` has a copy, all others have none. */
    readonly role: string;
    /** Whether the replica has not caught up since its node started. */
    readonly isBehind?: boolean | undefined;
  }[];
}

/** What depends on one node. Each list has names of keyspaces. */
export interface NodeSafety {
  /** The node can stop if this is empty. These keyspaces have no quorum without its process. */
  readonly processNeededBy: readonly string[];
  /**
   * The node can lose its disk, or leave the cluster, if this is empty. In these keyspaces, no
   * quorum of other replicas proves a copy of each acknowledged write. The node need not run.
   */
  readonly diskNeededBy: readonly string[];
  /** No other running node has a copy of these keyspaces. */
  readonly lastCopyOf: readonly string[];
  /** Its replicas of these keyspaces do not run, do not vote yet, or have not caught up. */
  readonly unfinished: readonly string[];
}

export interface ClusterSafety {
  /** The keyspaces of which too few voters run. */
  readonly withoutQuorum: readonly string[];
  /** This many nodes may fail at the same time, whichever they are. Infinity without keyspaces. */
  readonly spareNodes: number;
  /** The names of all nodes with replicas, sorted. */
  readonly nodes: readonly string[];
  of(node: string): NodeSafety;
}

type Member = KeyspaceCopies["members"][number];

const votes = ({ role }: Member): boolean => role === "leader" || role === "follower";
const hasCopy = (member: Member): boolean => votes(member) || member.role === "standby";
const counts = (member: Member): boolean => votes(member) && member.isBehind !== true;

/**
 * Says which nodes can stop, which can lose their disk, and which hold a last copy (decision 72).
 * Nodes, commands and the console all ask this function.
 */
export function clusterSafety(keyspaces: readonly KeyspaceCopies[]): ClusterSafety {
  const spare = keyspaces.map(({ members, quorum }) => members.filter(counts).length - quorum);
  return {
    withoutQuorum: keyspaces
      .filter(({ members, quorum }) => members.filter(votes).length < quorum)
      .map(({ name }) => name),
    spareNodes: Math.max(0, Math.min(...spare)),
    nodes: [...new Set(keyspaces.flatMap(({ members }) => members.map(({ node }) => node)))].sort(),
    of: (node) => nodeSafety(node, keyspaces),
  };
}

function nodeSafety(node: string, keyspaces: readonly KeyspaceCopies[]): NodeSafety {
  const hosted = keyspaces.flatMap(({ name, members, quorum }) => {
    const own = members.filter((member) => member.node === node);
    const others = members.filter((member) => member.node !== node);
    const isNeeded = others.filter(counts).length < quorum;
    return own.length === 0 ? [] : [{ name, own, others, isNeeded }];
  });
  const where = (matches: (keyspace: (typeof hosted)[number]) => boolean): readonly string[] =>
    hosted.filter(matches).map(({ name }) => name);
  return {
    processNeededBy: where(({ own, isNeeded }) => isNeeded && own.some(hasCopy)),
    diskNeededBy: where(({ isNeeded }) => isNeeded),
    lastCopyOf: where(({ own, others }) => own.some(hasCopy) && !others.some(hasCopy)),
    unfinished: where(({ own }) => own.some((member) => !hasCopy(member) || member.isBehind)),
  };
}

/** Returns one sentence for each node that holds a last copy. */
export function lastCopies(safety: ClusterSafety): readonly string[] {
  return safety.nodes.flatMap((node) => {
    const { lastCopyOf } = safety.of(node);
    return lastCopyOf.length === 0 ? [] : `${node} holds the last copy of ${lastCopyOf.join(", ")}`;
  });
}
