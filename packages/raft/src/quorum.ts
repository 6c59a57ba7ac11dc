import type { MemberId } from "@holdfast/base";
import type { Membership } from "./types/membership.ts";

/**
 * The greatest value that a majority of `voters` has reached.
 *
 * `Infinity` without voters, so that the empty half of a configuration that is not joint never
 * lowers the minimum.
 */
export function majorityValue(
  voters: readonly MemberId[],
  reachedBy: (voter: MemberId) => number,
): number {
  if (voters.length === 0) return Number.POSITIVE_INFINITY;
  const descending: number[] = [];
  for (const voter of voters) insert(descending, reachedBy(voter));
  return descending[voters.length >> 1] ?? 0;
}

/**
 * Inserts `value` in order. This runs for every peer response. With few voters, insertion is
 * three times as fast as `sort` with a comparator.
 */
function insert(descending: number[], value: number): void {
  let at = descending.length;
  while (at > 0 && (descending[at - 1] as number) < value) {
    descending[at] = descending[at - 1] as number;
    at--;
  }
  descending[at] = value;
}

export type VoteResult = "won" | "lost" | "pending";

/**
 * Whether a majority of `voters` has granted its votes, or no longer can. `won` if there are no
 * voters.
 */
export function majorityVote(
  voters: readonly MemberId[],
  responses: ReadonlyMap<MemberId, boolean>,
): VoteResult {
  const needed = voters.length === 0 ? 0 : (voters.length >> 1) + 1;
  let granted = 0;
  let open = 0;
  for (const voter of voters) {
    const response = responses.get(voter);
    if (response === true) granted++;
    else if (response === undefined) open++;
  }
  if (granted >= needed) return "won";
  return granted + open >= needed ? "pending" : "lost";
}

type Voters = Pick<Membership, "voters" | "outgoing">;

/**
 * The greatest value that a quorum has reached: a majority of each half of a joint configuration
 * (Raft dissertation, section 4.3). Commits, read rounds and check-quorum all use this function.
 */
export function quorumValue(membership: Voters, reachedBy: (voter: MemberId) => number): number {
  return Math.min(
    majorityValue(membership.voters, reachedBy),
    majorityValue(membership.outgoing, reachedBy),
  );
}

/** Whether these members are a quorum without any other one. */
export function areQuorum(membership: Voters, members: readonly MemberId[]): boolean {
  return quorumValue(membership, (id) => (members.includes(id) ? 1 : 0)) > 0;
}

export function quorumVote(
  membership: Voters,
  responses: ReadonlyMap<MemberId, boolean>,
): VoteResult {
  const incoming = majorityVote(membership.voters, responses);
  const outgoing = majorityVote(membership.outgoing, responses);
  if (incoming === "lost" || outgoing === "lost") return "lost";
  return incoming === "won" && outgoing === "won" ? "won" : "pending";
}
