import { HoldfastError, hexId, LEARNERS_MAX, type MemberId } from "@holdfast/base";
import {
  isReserved,
  type MemberProfile,
  type Membership,
  type MembershipTarget,
  RESERVED_STORE,
} from "@holdfast/raft";
import type { MembershipRequest } from "./leader-request.ts";

/**
 * The maximum number of members, including learners. It equals `NODES_MAX` of the cluster file, so
 * that every cluster can add a member for one that it has removed.
 */
export const MEMBERS_MAX = 31;

/** The peer address of a member that has no peer port. Nothing can listen on port 0. */
export const NO_PEER_ADDRESS = "localhost:0";

/** Why a membership change was rejected. Programs may depend on these names. */
export type MembershipRejectedCode =
  | "MEMBER_NOT_FOUND"
  | "MEMBER_NAME_TAKEN"
  | "PEER_ADDRESS_TAKEN"
  | "TOO_MANY_LEARNERS"
  | "TOO_MANY_MEMBERS"
  | "NOT_A_LEARNER"
  | "LEARNER_NOT_READY"
  | "QUORUM_NOT_CONNECTED"
  | "CHANGE_IN_PROGRESS"
  | "LAST_VOTER";

/** The request is invalid, or would endanger the cluster. Nothing was changed. */
export class MembershipRejectedError extends HoldfastError {
  readonly code: MembershipRejectedCode;
  readonly outcome = "not-applied";
  override readonly retryable: boolean;

  constructor(code: MembershipRejectedCode, message: string) {
    super(message);
    this.code = code;
    this.retryable = TEMPORARY.has(code);
  }
}

/** Rejections whose cause may disappear without an operator. */
const TEMPORARY: ReadonlySet<MembershipRejectedCode> = new Set<MembershipRejectedCode>([
  "LEARNER_NOT_READY",
  "QUORUM_NOT_CONNECTED",
  "CHANGE_IN_PROGRESS",
]);

/** What the leader knows about the members besides their profiles. */
export interface ClusterView {
  /**
   * Whether the leader reaches the member at this address. For the leader's own id: whether this is
   * its own address.
   */
  isAt(id: MemberId, peerAddress: string): boolean;
  /** Whether the member is connected, and waits for no snapshot. True for the leader itself. */
  isConnected(id: MemberId): boolean;
  /** Whether the learner has almost the whole log. */
  isInSync(id: MemberId): boolean;
  /** Returns an id that no member has ever had. */
  newId(): MemberId;
}

export interface PlannedChange {
  readonly target: MembershipTarget;
  /** The member that the change adds, changes or removes; any voter if it changes no member. */
  readonly member: MemberId;
}

/**
 * Computes the membership that a request leads to.
 *
 * @throws {MembershipRejectedError} if the request is invalid, or if too few voters are connected
 * to form a quorum afterwards.
 */
export function planChange(
  current: Membership,
  request: MembershipRequest,
  view: ClusterView,
): PlannedChange {
  if (current.outgoing.length > 0) {
    throw new MembershipRejectedError("CHANGE_IN_PROGRESS", "another change is in progress");
  }
  switch (request.kind) {
    case "add":
      return planAdd(current, request, view);
    case "remove":
      return planRemove(current, request.id, view);
    case "promote":
      return planPromote(current, request.id, view);
    case "set-voters":
      return planVoters(current, request.ids, view);
    case "update":
      return planUpdate(current, request, view);
    case "pause-healing":
    case "resume-healing":
      return planHealing(current, request.kind === "pause-healing");
  }
}

function planHealing(current: Membership, healingPaused: boolean): PlannedChange {
  const { voters, learners, promotions, profiles } = current;
  const target = { voters, learners, promotions, profiles, healingPaused };
  return { member: voters[0] as MemberId, target };
}

/** Adds a learner. The core promotes it later if it is to vote. */
function planAdd(
  current: Membership,
  request: Extract<MembershipRequest, { readonly kind: "add" }>,
  view: ClusterView,
): PlannedChange {
  const { name, peerAddress, clientAddress, learner, replaces } = request;
  if (current.profiles.some((profile) => profile.peerAddress === NO_PEER_ADDRESS)) {
    const message =
      "a store without a cluster file has no peer port, so members cannot be added: open it with a config that lists its node, n1";
    throw new MembershipRejectedError("TOO_MANY_MEMBERS", message);
  }
  rejectTaken(current, undefined, request);
  if (current.profiles.length >= MEMBERS_MAX) {
    const message = `a cluster can have at most ${MEMBERS_MAX} members`;
    throw new MembershipRejectedError("TOO_MANY_MEMBERS", message);
  }
  if (current.learners.length >= LEARNERS_MAX) {
    const message = `there are already ${current.learners.length} learners, including new voters that are catching up; at most ${LEARNERS_MAX} are allowed`;
    throw new MembershipRejectedError("TOO_MANY_LEARNERS", message);
  }
  if (!learner && replaces === undefined) requireQuorumWithOneMore(current, view);
  const id = view.newId();
  const profile = { id, name, storeId: RESERVED_STORE, peerAddress, clientAddress };
  const promotion = { learner: id, replaces };
  return {
    member: id,
    target: {
      voters: current.voters,
      learners: ascending([...current.learners, id]),
      promotions: learner
        ? current.promotions
        : [...current.promotions, promotion].sort((a, b) => a.learner - b.learner),
      profiles: [...current.profiles, profile].sort((a, b) => a.id - b.id),
    },
  };
}

function planRemove(current: Membership, id: MemberId, view: ClusterView): PlannedChange {
  profileOf(current, id);
  const voters = current.voters.filter((voter) => voter !== id);
  if (voters.length === 0) {
    throw new MembershipRejectedError("LAST_VOTER", "the last voter cannot be removed");
  }
  if (voters.length < current.voters.length) requireConnected(voters, view);
  const promotions = current.promotions.map((promotion) =>
    promotion.replaces === id ? { ...promotion, replaces: undefined } : promotion,
  );
  return {
    member: id,
    target: {
      voters,
      learners: current.learners.filter((learner) => learner !== id),
      promotions: promotions.filter(({ learner }) => learner !== id),
      profiles: current.profiles.filter((profile) => profile.id !== id),
    },
  };
}

function planPromote(current: Membership, id: MemberId, view: ClusterView): PlannedChange {
  const profile = profileOf(current, id);
  if (!current.learners.includes(id)) {
    throw new MembershipRejectedError(
      "NOT_A_LEARNER",
      `member ${nameAndId(profile)} is already a voter`,
    );
  }
  requireInSync(profile, view);
  const promotion = current.promotions.find(({ learner }) => learner === id);
  const voters = current.voters.filter((voter) => voter !== promotion?.replaces);
  return {
    member: id,
    target: {
      voters: ascending([...voters, id]),
      learners: current.learners.filter((learner) => learner !== id),
      promotions: current.promotions.filter(({ learner }) => learner !== id),
      profiles: current.profiles.filter((other) => other.id !== promotion?.replaces),
    },
  };
}

function planVoters(
  current: Membership,
  ids: readonly MemberId[],
  view: ClusterView,
): PlannedChange {
  const { promotions, profiles } = current;
  const voters = ascending([...new Set(ids)]);
  const [member] = voters;
  if (member === undefined)
    throw new MembershipRejectedError("LAST_VOTER", "at least one member must be a voter");
  if (promotions.length > 0)
    throw new MembershipRejectedError("CHANGE_IN_PROGRESS", "a new voter is still catching up");
  for (const id of voters) {
    if (!current.voters.includes(id)) requireInSync(profileOf(current, id), view);
  }
  requireConnected(voters, view);
  const learners = profiles.map(({ id }) => id).filter((id) => !voters.includes(id));
  return { member, target: { voters, learners, promotions, profiles } };
}

function requireInSync(profile: MemberProfile, view: ClusterView): void {
  if (!isReserved(profile) && view.isInSync(profile.id)) return;
  const message = `member ${nameAndId(profile)} has not caught up with the leader yet`;
  throw new MembershipRejectedError("LEARNER_NOT_READY", message);
}

function planUpdate(
  current: Membership,
  request: Extract<MembershipRequest, { readonly kind: "update" }>,
  view: ClusterView,
): PlannedChange {
  const { id } = request;
  const profile = profileOf(current, id);
  // Two nodes may have exchanged their addresses. Then the other member's profile is outdated.
  const isThere = view.isAt(id, request.peerAddress);
  if (!isThere) rejectTaken(current, id, { ...request, name: "" });
  const updated: MemberProfile = {
    ...profile,
    peerAddress: request.peerAddress === "" ? profile.peerAddress : request.peerAddress,
    clientAddress: request.clientAddress === "" ? profile.clientAddress : request.clientAddress,
  };
  return { member: id, target: withProfile(current, updated) };
}

export function withProfile(current: Membership, profile: MemberProfile): MembershipTarget {
  const { voters, learners, promotions } = current;
  const profiles = current.profiles.map((other) => (other.id === profile.id ? profile : other));
  return { voters, learners, promotions, profiles };
}

function profileOf(current: Membership, id: MemberId): MemberProfile {
  const found = current.profiles.find((profile) => profile.id === id);
  if (found !== undefined) return found;
  throw new MembershipRejectedError("MEMBER_NOT_FOUND", `member ${hexId(id)} not found`);
}

function rejectTaken(
  current: Membership,
  self: MemberId | undefined,
  wanted: { readonly name: string; readonly peerAddress: string },
): void {
  for (const { id, name, peerAddress } of current.profiles) {
    if (id === self) continue;
    if (wanted.peerAddress !== "" && peerAddress === wanted.peerAddress) {
      const message = `peer address ${peerAddress} belongs to member ${nameAndId({ id, name })}`;
      throw new MembershipRejectedError("PEER_ADDRESS_TAKEN", message);
    }
    if (wanted.name !== "" && name === wanted.name) {
      const message = `member ${nameAndId({ id, name })} already exists`;
      throw new MembershipRejectedError("MEMBER_NAME_TAKEN", message);
    }
  }
}

/**
 * Rejects a new voter if the larger quorum would not be connected, because then writes would stop.
 */
function requireQuorumWithOneMore(current: Membership, view: ClusterView): void {
  const connected = current.voters.filter((id) => view.isConnected(id)).length;
  const needed = majority(current.voters.length + 1);
  // A single voter needs a second one for the new quorum, which is not connected yet. It may add
  // one anyway: the new member starts as a learner, which blocks no writes.
  if (connected >= needed || current.voters.length === 1) return;
  const message = `with one more voter, a quorum requires ${needed} voters, but only ${connected} are connected and need no snapshot`;
  throw new MembershipRejectedError("QUORUM_NOT_CONNECTED", message);
}

/** Rejects a removal if the remaining voters have no connected quorum. */
function requireConnected(staying: readonly MemberId[], view: ClusterView): void {
  const connected = staying.filter((id) => view.isConnected(id)).length;
  const needed = majority(staying.length);
  if (connected >= needed) return;
  const message = `a quorum of the ${staying.length} remaining voters requires ${needed}, but only ${connected} are connected and need no snapshot`;
  throw new MembershipRejectedError("QUORUM_NOT_CONNECTED", message);
}

function nameAndId({ id, name }: Pick<MemberProfile, "id" | "name">): string {
  return name === "" ? hexId(id) : `${name} (${hexId(id)})`;
}

export function majority(voters: number): number {
  return Math.floor(voters / 2) + 1;
}

function ascending(ids: readonly MemberId[]): readonly MemberId[] {
  return [...ids].sort((a, b) => a - b);
}
