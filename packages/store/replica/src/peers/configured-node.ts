import type { MemberProfile } from "@holdfast/raft";

/** A node of the cluster file. */
export interface ConfiguredNode {
  readonly name: string;
  readonly peerAddress: string;
  /** Empty if only that node knows it. */
  readonly clientAddress: string;
  /** Its failure domain. */
  readonly zone?: string | undefined;
  readonly region?: string | undefined;
  /** Whether a new cluster begins with this node as a learner. Otherwise it votes (decision 37). */
  readonly isStandby?: boolean | undefined;
  /** Whether the node must never vote. */
  readonly isReadReplica?: boolean | undefined;
}

/**
 * The addresses that the cluster file gives to a member besides the one in the membership. The file
 * is newer than the membership if nodes have moved.
 */
export function otherAddressesOf(
  { name, peerAddress }: MemberProfile,
  nodes: readonly ConfiguredNode[],
): readonly string[] {
  return nodes
    .filter((node) => node.name === name && node.peerAddress !== peerAddress)
    .map((node) => node.peerAddress);
}
