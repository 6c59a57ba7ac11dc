import type { PeerProgress } from "../progress/peer-progress.ts";
import type { RaftState } from "../raft-state.ts";
import { isVoter } from "../types/membership.ts";
import type { LeaderRole } from "./leader-role.ts";

/**
 * Whether the cluster needs this peer to regain its fault tolerance. Only such a peer may catch up
 * at the expense of clients (decision 11).
 */
export function isNeeded(state: RaftState, { peers }: LeaderRole, peer: PeerProgress): boolean {
  const { effective } = state.memberships;
  if (isVoter(effective, peer.id)) return true;
  if (effective.promotions.every(({ learner }) => learner !== peer.id)) return false;
  // An even count remains when an operator removes a failed voter before adding its replacement.
  if (effective.voters.length % 2 === 0) return true;
  return peers.some(
    (one) => isVoter(effective, one.id) && !one.isLive(state.now, state.options.electionTimeoutMs),
  );
}
