import { cut, cutIncoming, cutOutgoing, type LinkFault } from "../support/private-network.ts";
import type { Roles } from "./networked-cluster.ts";

/** Returns the faults of the links, depending on the roles of the nodes. */
export type Partition = (roles: Roles) => readonly LinkFault[];

/** The leader loses its majority. The other two nodes have one. */
export const LEADER_PARTITIONS = {
  "is cut from both followers": (all) => cut(all.leader.id, all.follower.id, all.other.id),
  "sends but receives nothing": (all) => cutIncoming(all.leader.id, all.follower.id, all.other.id),
  "receives but cannot send": (all) => cutOutgoing(all.leader.id, all.follower.id, all.other.id),
} as const satisfies Readonly<Record<string, Partition>>;

/** The leader keeps its majority. The follower wants an election, which must not succeed. */
export const FOLLOWER_PARTITIONS = {
  "is cut from both": (all) => cut(all.follower.id, all.leader.id, all.other.id),
  "sends but receives nothing": (all) => cutIncoming(all.follower.id, all.leader.id, all.other.id),
  "receives but cannot send": (all) => cutOutgoing(all.follower.id, all.leader.id, all.other.id),
  "is cut from the leader, and the other sees both": (all) => cut(all.follower.id, all.leader.id),
} as const satisfies Readonly<Record<string, Partition>>;

/**
 * Each node receives from one of the others and can send only to the third. No node can become
 * leader.
 */
export function ring({ leader, follower, other }: Roles): readonly LinkFault[] {
  return [
    ...cutIncoming(leader.id, other.id),
    ...cutIncoming(follower.id, leader.id),
    ...cutIncoming(other.id, follower.id),
  ];
}
