import type { LogIndex, MemberId, Term } from "@holdfast/base";
import { isVoter, type Membership, quorumValue } from "@holdfast/raft";
import type { SurveyedMember } from "./recovery-requests.ts";

/** A running replica on a surviving node. */
export interface Survivor extends Omit<SurveyedMember, "membership"> {
  readonly node: string;
  readonly membership: Membership;
}

/**
 * - `keep`: the survivors can elect a leader, so the keyspace stays untouched.
 * - `force`: the most advanced replica becomes the only voter.
 * - `wait`: a replica that does not run yet decides between the other actions.
 * - `restore`: no survivor has a replica.
 */
export type RecoveryAction = "keep" | "force" | "wait" | "restore";

/**
 * Decides what a recovery does with one keyspace (decision 73).
 *
 * @param isComplete False if a survivor has a store that may run later. It could have more entries,
 * or complete a second quorum.
 */
export function recoveryAction(
  survivors: readonly Survivor[],
  isComplete: boolean,
): RecoveryAction {
  if (survivors.some((candidate) => canWin(candidate, survivors))) return "keep";
  if (!isComplete) return "wait";
  return survivors.some(({ lastIndex }) => lastIndex > 0) ? "force" : "restore";
}

/**
 * Returns the survivor with the most up-to-date log (Raft, section 5.4.1), among those that have
 * each entry that a survivor knows as committed. Without a quorum, the first condition does not
 * imply the second: an entry can be committed in a later term than its own (Raft, figure 8).
 */
export function mostUpToDate(survivors: readonly Survivor[]): Survivor | undefined {
  const hasCommitted = (one: Survivor): boolean =>
    survivors.every((other) => {
      const index = Math.min(other.committed, other.lastIndex);
      return one.committed >= index || termAt(one, index) === termAt(other, index);
    });
  return survivors
    .filter(hasCommitted)
    .sort((a, b) => compareLogs(b, a) || (a.node < b.node ? -1 : 1))[0];
}

/**
 * Chooses the nodes that vote after `source` is forced: former voters before learners.
 *
 * @param eligible The surviving nodes that may vote.
 */
export function nextVoters(
  { node, membership }: Survivor,
  eligible: readonly string[],
  count: number,
): readonly string[] {
  const rank = (id: MemberId): number => Number(!isVoter(membership, id));
  const others = membership.profiles
    .filter(({ name }) => eligible.includes(name))
    .sort((a, b) => rank(a.id) - rank(b.id))
    .map(({ name }) => name);
  return [...new Set([node, ...others])].slice(0, count);
}

function canWin(candidate: Survivor, survivors: readonly Survivor[]): boolean {
  const { id, membership, isLeader } = candidate;
  // The followers of a leader were surveyed at other times, so their logs may seem longer.
  const follows = (voter: Survivor): boolean => isLeader && voter.term === candidate.term;
  const votes = (member: MemberId): number =>
    Number(
      survivors.some(
        (voter) => voter.id === member && (follows(voter) || compareLogs(candidate, voter) >= 0),
      ),
    );
  return (isLeader || isVoter(membership, id)) && quorumValue(membership, votes) === 1;
}

function compareLogs(a: Survivor, b: Survivor): number {
  return termAt(a, a.lastIndex) - termAt(b, b.lastIndex) || a.lastIndex - b.lastIndex;
}

/** 0 if the log has no such entry. */
function termAt({ terms, lastIndex }: Survivor, index: LogIndex): Term {
  return index > lastIndex ? 0 : (terms.findLast(([first]) => first <= index)?.[1] ?? 0);
}
