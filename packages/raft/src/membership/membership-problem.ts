import type { MemberId } from "@holdfast/base";
import { type Membership, membersOf } from "../types/membership.ts";

/** Why this membership is invalid; `undefined` if it is valid. */
export function membershipProblem(membership: Membership): string | undefined {
  return partsProblem(membership) ?? promotionsProblem(membership) ?? profilesProblem(membership);
}

/** Checks the members' roles, without promotions and profiles. */
export function partsProblem(membership: Membership): string | undefined {
  const { voters, outgoing, learners, learnersNext, autoLeave } = membership;
  if (voters.length === 0) return "there are no voters";
  const all = [voters, outgoing, learners, learnersNext];
  if (!all.every(isAscending)) return "members are unsorted or duplicate";
  if (overlap(learners, voters) || overlap(learners, outgoing)) return "a learner is also a voter";
  if (overlap(learnersNext, voters))
    return "a voter of the new configuration is to become a learner";
  if (!learnersNext.every((id) => outgoing.includes(id))) {
    return "a member that becomes a learner is not an outgoing voter";
  }
  if (outgoing.length === 0 && autoLeave) return "autoLeave requires a joint configuration";
  return undefined;
}

function promotionsProblem({
  voters,
  learners,
  learnersNext,
  promotions,
}: Membership): string | undefined {
  if (!isAscending(promotions.map(({ learner }) => learner)))
    return "promotions are unsorted or duplicate";
  if (!promotions.every(({ learner: id }) => learners.includes(id) || learnersNext.includes(id))) {
    return "a promoted member is not a learner";
  }
  const replaced = promotions.flatMap(({ replaces }) => (replaces === undefined ? [] : [replaces]));
  if (!replaced.every((id) => voters.includes(id))) return "a replaced member is not a voter";
  return new Set(replaced).size === replaced.length ? undefined : "a voter is replaced twice";
}

function profilesProblem(membership: Membership): string | undefined {
  const members = membersOf(membership);
  const known = membership.profiles.map(({ id }) => id);
  const same = known.length === members.length && members.every((id, at) => known[at] === id);
  return same ? undefined : "members and profiles differ";
}

function isAscending(ids: readonly MemberId[]): boolean {
  return ids.every((id, at) => at === 0 || id > (ids[at - 1] ?? id));
}

function overlap(some: readonly MemberId[], others: readonly MemberId[]): boolean {
  return some.some((id) => others.includes(id));
}
