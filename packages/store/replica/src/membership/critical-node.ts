import type { LogIndex, MemberId } from "@holdfast/base";
import { type Membership, quorumValue, type RaftStatus } from "@holdfast/raft";

/** Whether the members that count have no quorum without `node`. */
export function isCritical(
  node: MemberId | undefined,
  membership: Membership,
  counts: (member: MemberId) => boolean,
): boolean {
  return quorumValue(membership, (id) => (id !== node && counts(id) ? 1 : 0)) < 1;
}

/**
 * The peers of a leader that have acknowledged the entry at `index`, and receive further ones. A
 * peer that waits for a snapshot is connected and live, but helps to commit nothing.
 */
export function acknowledgingPeers(
  peers: RaftStatus["peers"],
  index: LogIndex,
): readonly MemberId[] {
  return peers
    .filter(({ isLive, state, match }) => isLive && state === "replicate" && match >= index)
    .map(({ id }) => id);
}
