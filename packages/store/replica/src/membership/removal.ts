import type { LogIndex, MemberId, StoreId } from "@holdfast/base";
import { isVoter, type Membership, type MembershipCodec } from "@holdfast/raft";
import type { WalRecovered } from "@holdfast/storage";
import type { PeerIdentity } from "@holdfast/transport/interface";
import { isFounder } from "../bootstrap.ts";

/** A membership with the index of the log entry that contains it. */
export interface IndexedMembership {
  readonly index: LogIndex;
  readonly membership: Membership;
}

/** Why a removed member serves no requests. */
export const REMOVED_REASON =
  "this node was removed from its cluster: stop it, and keep its directory until holdfast status reports HEALTHY";

/** Returns the memberships in a log, the oldest first; none if the store is uninitialized. */
export function loggedMemberships(
  { head, memberships }: Pick<WalRecovered, "head" | "memberships">,
  codec: MembershipCodec,
): readonly Membership[] {
  if (head.clusterId === undefined) return [];
  const encoded = [head.membership, ...memberships.map(({ payload }) => payload)];
  return encoded.map((bytes) => codec.decode(bytes));
}

/**
 * Finds the member id of a store in the latest membership that contains the store. Returns
 * `undefined` if none does. The id cannot be computed, because an added member has its id before
 * its store exists (decision 8).
 */
export function findMemberId(
  storeId: StoreId,
  memberships: readonly Membership[],
): MemberId | undefined {
  for (const { profiles } of memberships.toReversed()) {
    const own = profiles.find((profile) => profile.storeId === storeId);
    if (own !== undefined) return own.id;
  }
  return undefined;
}

/**
 * Detects in the log that this member was added or removed.
 *
 * A new member applies the log from its beginning, with memberships from before it was added. So a
 * membership without this member is its removal only if an earlier one contained it. The store of a
 * new member begins with a membership at index 0 in which it is a learner. The log of a founding
 * member has no such memberships.
 */
export class OwnMembership {
  readonly #self: MemberId;
  /** The membership that the log begins with. */
  readonly #first: Membership;
  /** The first entry from which on the log is known to contain this member. */
  #includedFrom: LogIndex | undefined;
  #removedAt: LogIndex | undefined;

  static recovered(
    self: MemberId,
    { head, memberships }: WalRecovered,
    { decode }: MembershipCodec,
  ): OwnMembership {
    const first = { index: head.compacted.index, membership: decode(head.membership) };
    const later = memberships.map(({ index, payload }) => ({ index, membership: decode(payload) }));
    const isFounding = first.membership.profiles.some(
      (profile) =>
        profile.id === self && head.clusterId !== undefined && isFounder(head.clusterId, profile),
    );
    return new OwnMembership(self, first, later, isFounding || isVoter(first.membership, self));
  }

  constructor(
    self: MemberId,
    first: IndexedMembership,
    later: readonly IndexedMembership[],
    isFounding: boolean = isVoter(first.membership, self),
  ) {
    this.#self = self;
    this.#first = first.membership;
    this.#includedFrom = first.index > 0 || isFounding ? first.index : undefined;
    for (const each of later) this.changed(each);
  }

  /** Call this when another membership has taken effect. */
  changed({ index, membership }: IndexedMembership): void {
    const isIncluded = membership.profiles.some(({ id }) => id === this.#self);
    if (isIncluded) this.#includedFrom ??= index;
    this.#removedAt = isIncluded || this.#includedFrom === undefined ? undefined : index;
  }

  /**
   * Returns the membership whose voters know whether this member was removed: usually `current`. If
   * the log of a new member does not contain its addition yet, `current` is too old. Then it is the
   * membership that admitted the member, which a majority of its voters have in their logs.
   */
  membershipToAsk(current: Membership): Membership {
    return this.#includedFrom === undefined ? this.#first : current;
  }

  /**
   * Whether the state, applied up to `index`, contains the addition of this member, and so
   * everything before it.
   */
  isAddedAt(index: LogIndex): boolean {
    return this.#includedFrom !== undefined && index >= this.#includedFrom;
  }

  /** Whether this member is removed once the log is applied up to `index`. */
  isRemovedAt(index: LogIndex): boolean {
    return this.#removedAt !== undefined && index >= this.#removedAt;
  }
}

/**
 * If `caller` believes it is a member, but is not in this node's membership, either the caller was
 * removed or this node is behind. A linearizable read then confirms that the membership is current
 * (decision 8). Returns false for other callers, or if the read fails.
 */
export async function confirmMembership(
  caller: PeerIdentity,
  here: PeerIdentity,
  barrier: () => Promise<void>,
): Promise<boolean> {
  if (!isMissing(caller, here)) return false;
  return barrier().then(
    () => true,
    () => false,
  );
}

function isMissing(caller: PeerIdentity, { clusterId, membership }: PeerIdentity): boolean {
  if (caller.memberId === undefined || clusterId === undefined) return false;
  if (caller.clusterId !== clusterId || membership === undefined) return false;
  return membership.profiles.every(({ id }) => id !== caller.memberId);
}
