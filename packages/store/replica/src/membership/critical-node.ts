import type { MemberId } from "@holdfast/base";
import { type Membership, quorumValue } from "@holdfast/raft";

/** Whether the connected members have no quorum without `node`. */
export function isCritical(
  node: MemberId | undefined,
  membership: Membership,
  isConnected: (member: MemberId) => boolean,
): boolean {
  return quorumValue(membership, (id) => (id !== node && isConnected(id) ? 1 : 0)) < 1;
}
