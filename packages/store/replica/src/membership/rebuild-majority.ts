import type { MemberId } from "@holdfast/base";
import type { Membership } from "@holdfast/raft";
import { majority } from "./plan-change.ts";

/** Another node that responded, and the latest membership that it knows. */
export interface RebuildHelper {
  readonly memberId: MemberId | undefined;
  readonly membership: Membership | undefined;
}

/** Voters that could rebuild a node whose store is corrupted. */
export interface RebuildMajority {
  /** A majority of the voters, of which the corrupted node may be one. */
  readonly needed: number;
  readonly found: number;
}

/**
 * Counts the other voters that could rebuild a corrupted node. If they are a majority, they have
 * all committed entries.
 *
 * Only voters with the same latest membership count together, because a removed or slow node still
 * has an earlier one. A later membership cannot be committed without a majority of these voters
 * (Raft, section 6), so they have the current one.
 *
 * @returns the count for the membership that lacks the fewest voters; `undefined` if no other node
 * is a member
 */
export function rebuildMajority(others: readonly RebuildHelper[]): RebuildMajority | undefined {
  const counts = others.flatMap(({ membership }) =>
    membership === undefined ? [] : [countIn(membership, others)],
  );
  return counts.sort((a, b) => missing(a) - missing(b))[0];
}

/**
 * Counts the voters that have this membership, in the half of a joint configuration that lacks more
 * of them.
 */
function countIn(membership: Membership, others: readonly RebuildHelper[]): RebuildMajority {
  const agreeing = new Set(
    others
      .filter((other) => votersOf(other.membership) === votersOf(membership))
      .map(({ memberId }) => memberId),
  );
  const [worse = { needed: 1, found: 0 }] = [membership.voters, membership.outgoing]
    .filter((half) => half.length > 0)
    .map((half) => ({
      needed: majority(half.length),
      found: half.filter((id) => agreeing.has(id)).length,
    }))
    .sort((a, b) => missing(b) - missing(a));
  return worse;
}

function missing({ needed, found }: RebuildMajority): number {
  return needed - found;
}

function votersOf(membership: Membership | undefined): string {
  return JSON.stringify([membership?.voters, membership?.outgoing]);
}
