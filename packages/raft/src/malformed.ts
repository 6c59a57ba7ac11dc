import { partsProblem } from "./membership/membership-problem.ts";
import { isJoint } from "./membership/plan-change.ts";
import type { RaftState } from "./raft-state.ts";
import type { Entry } from "./types/entry.ts";
import { type Membership, membersOf } from "./types/membership.ts";
import type { AppendRequest, Message } from "./types/message.ts";

/**
 * Terms grow by one for each election, at most about one a second. A jump of more than a century's
 * elections is a mistake, and a member that followed it would soon run out of terms.
 */
const TERM_LEAP_MAX = 2 ** 32;

/**
 * Finds messages that no correct member sends and that would corrupt the state. They are
 * dropped like lost messages and reported (docs/design/raft.md). Messages that only a broken Raft
 * could cause are accepted here: they violate an invariant and stop the member.
 *
 * @returns what is wrong with the message, or `undefined`.
 */
export function malformedReason(state: RaftState, message: Message): string | undefined {
  if (message.term - state.term > TERM_LEAP_MAX) {
    return "its term is impossibly high";
  }
  switch (message.kind) {
    case "append-request":
      if (!areInOrder(message)) return "its entries are out of order";
      return message.entries.some((entry) => hasInvalidMembership(state, entry))
        ? "it has a membership that is unreadable or invalid"
        : undefined;
    case "snapshot-offer": {
      const { last, membership } = message.meta;
      if (last.term > message.term) return "its snapshot has a later term than the leader";
      return isInvalid(membership) ? "its snapshot has an invalid membership" : undefined;
    }
    default:
      return undefined;
  }
}

/** Entries follow `prev` without a gap, and terms never decrease or exceed the leader's. */
function areInOrder({ prev, entries, term }: AppendRequest): boolean {
  let before = prev;
  for (const entry of entries) {
    if (entry.index !== before.index + 1 || entry.term < before.term) return false;
    before = entry;
  }
  return before.term <= term;
}

/** A membership takes effect as soon as it is in the log, so it is checked before. */
function hasInvalidMembership({ membershipCodec }: RaftState, { kind, payload }: Entry): boolean {
  if (kind !== "membership") return false;
  try {
    const membership = membershipCodec.decode(payload);
    return membership.voters.length === 0 || isInvalid(membership);
  } catch {
    return true;
  }
}

/** The empty membership is valid: it belongs to a store that has not received one yet. */
function isInvalid(membership: Membership): boolean {
  if (membersOf(membership).length === 0) return false;
  const endless = isJoint(membership) && !membership.autoLeave;
  return endless || partsProblem(membership) !== undefined;
}
