import {
  type FeatureLevel,
  type MemberId,
  newerBuildMessage,
  randomWireId,
  type StoreId,
} from "@holdfast/base";
import {
  isReserved,
  type MemberProfile,
  type Membership,
  type MembershipTarget,
} from "@holdfast/raft";
import type { CoreLoop } from "../consensus/core-loop.ts";
import type { MemberContext } from "../member-context.ts";
import type { PeerPresence } from "../peers/peer-presence.ts";
import type { MembershipChanges } from "./membership-changes.ts";
import { withProfile } from "./plan-change.ts";

/** What an uninitialized node sends to join the cluster (decision 8). */
export interface JoinRequest {
  readonly name: string;
  readonly storeId: StoreId;
  readonly peerAddress: string;
  readonly clientAddress: string;
  /** The newest feature level that the node reads. */
  readonly readsLevel: FeatureLevel;
}

/**
 * Admits nodes on the leader: those that take a reserved place, and wiped nodes, whose new store
 * replaces the former one. It handles one request at a time and ignores the others, because nodes
 * repeat their request until they are members.
 */
export class JoinRequests {
  readonly #context: MemberContext;
  readonly #core: Pick<CoreLoop, "status">;
  readonly #presence: Pick<PeerPresence, "isConnected" | "isLost">;
  readonly #changes: Pick<MembershipChanges, "propose">;
  #isBusy = false;
  #loggedReason = "";

  constructor(
    context: MemberContext,
    core: Pick<CoreLoop, "status">,
    presence: Pick<PeerPresence, "isConnected" | "isLost">,
    changes: Pick<MembershipChanges, "propose">,
  ) {
    this.#context = context;
    this.#core = core;
    this.#presence = presence;
    this.#changes = changes;
  }

  received(request: JoinRequest): void {
    const { logger, random, electionTimeoutMs } = this.#context;
    const { id: self, role, membership, membershipIndex } = this.#core.status();
    if (role !== "leader" || this.#isBusy) return;
    const review = reviewJoinRequest(membership, request, {
      isConnected: (id) => id === self || this.#presence.isConnected(id),
      isLost: (id) => id !== self && this.#presence.isLost(id, electionTimeoutMs),
      newId: () => randomWireId(random) as MemberId,
    });
    const { name } = request;
    switch (review.kind) {
      case "admitted":
      case "unknown":
        return;
      case "wait":
        if (review.reason !== this.#loggedReason) {
          this.#loggedReason = review.reason;
          logger.info({ name, reason: review.reason }, "a node cannot join yet");
        }
        return;
      default: {
        this.#loggedReason = "";
        const replaces = review.kind === "replace" ? review.replaces : undefined;
        this.#admit(review.target, membershipIndex, { name, member: review.member, replaces });
      }
    }
  }

  #admit(target: MembershipTarget, basedOn: number, node: Readonly<Record<string, unknown>>): void {
    const { logger } = this.#context;
    this.#isBusy = true;
    logger.info(node, "admitting a node");
    this.#changes.propose(basedOn, target).then(
      (outcome) => {
        this.#isBusy = false;
        if (outcome?.kind !== "membership-done") {
          logger.info({ ...node, outcome: outcome?.kind }, "the node has not been admitted yet");
        }
      },
      () => {
        this.#isBusy = false;
      },
    );
  }
}

/** The decision of the leader about a join request. */
export type JoinReview =
  /** The membership contains the store already. */
  | { readonly kind: "admitted" }
  /** The membership has no place for the node: an operator must add it first. */
  | { readonly kind: "unknown" }
  | { readonly kind: "wait"; readonly reason: string }
  /** The node takes a reserved place. */
  | { readonly kind: "bind"; readonly member: MemberId; readonly target: MembershipTarget }
  /** The node's new store replaces its former one. */
  | {
      readonly kind: "replace";
      readonly member: MemberId;
      readonly replaces: MemberId;
      readonly target: MembershipTarget;
    };

/** What the leader knows about the members besides their profiles. */
export interface JoinView {
  /** Whether the member is connected. True for the leader itself. */
  isConnected(id: MemberId): boolean;
  /** Whether the member has been disconnected for an election timeout. */
  isLost(id: MemberId): boolean;
  /** Returns an id that no member has ever had. */
  newId(): MemberId;
}

/** Compares a join request with the membership (decision 8). */
export function reviewJoinRequest(
  current: Membership,
  request: JoinRequest,
  view: JoinView,
): JoinReview {
  const profile = placeOf(current, request);
  if (profile === undefined) return { kind: "unknown" };
  if (profile.storeId === request.storeId) return { kind: "admitted" };
  const { clusterVersion: written } = current;
  const { readsLevel: reads } = request;
  if (written > reads) {
    return { kind: "wait", reason: `node ${request.name}: ${newerBuildMessage(reads, written)}` };
  }
  if (current.outgoing.length > 0) {
    return { kind: "wait", reason: "another membership change is in progress" };
  }
  const { name, storeId, peerAddress, clientAddress } = request;
  // The former store of the same node has the same name and may have the same address.
  const other = current.profiles.find(
    (each) => each.id !== profile.id && each.name !== name && each.peerAddress === peerAddress,
  );
  if (other !== undefined) {
    const member = other.name === "" ? "a member that has not joined yet" : other.name;
    const reason = `${name} advertises peer address ${peerAddress}, which belongs to ${member}: correct its cluster file`;
    return { kind: "wait", reason };
  }
  if (isReserved(profile)) {
    if (current.profiles.some((each) => each.id !== profile.id && each.name === name)) {
      return { kind: "wait", reason: `member ${name} already exists at another address` };
    }
    const bound = { id: profile.id, name, storeId, peerAddress, clientAddress };
    return { kind: "bind", member: profile.id, target: withProfile(current, bound) };
  }
  return reviewReplacement(current, profile, request, view);
}

/**
 * Finds the profile that the node has or would take. While a new store replaces a former one, both
 * profiles have the same name. Then this is the profile of the new store, which is a learner.
 */
function placeOf(current: Membership, request: JoinRequest): MemberProfile | undefined {
  const { profiles, learners } = current;
  const sameStore = profiles.find(({ storeId }) => storeId === request.storeId);
  if (sameStore !== undefined) return sameStore;
  const nameless = profiles.find(
    (profile) =>
      isReserved(profile) && profile.name === "" && profile.peerAddress === request.peerAddress,
  );
  const named = profiles.filter(({ name }) => name === request.name);
  return nameless ?? named.find(({ id }) => learners.includes(id)) ?? named[0];
}

function reviewReplacement(
  current: Membership,
  old: MemberProfile,
  request: JoinRequest,
  view: JoinView,
): JoinReview {
  const { learners, voters, promotions, profiles } = current;
  if (!view.isLost(old.id)) {
    return {
      kind: "wait",
      reason: `the former store of ${request.name} was connected moments ago`,
    };
  }
  const others = voters.filter((id) => id !== old.id);
  const connected = others.filter((id) => view.isConnected(id)).length;
  const needed = Math.min(Math.floor(voters.length / 2) + 1, others.length);
  if (connected < needed) {
    return {
      kind: "wait",
      reason: `${needed} of the other voters must be connected before a store can be replaced, but ${connected} are`,
    };
  }
  const { name, storeId, peerAddress, clientAddress } = request;
  // Not derived from the store id: a member that was removed must never see its id again.
  const member = view.newId();
  const isVoter = voters.includes(old.id);
  // If the old store was to replace another one, the new store inherits that.
  const inherited = promotions.find(({ learner }) => learner === old.id);
  const replaces = isVoter ? old.id : inherited?.replaces;
  const becomesVoter = isVoter || inherited !== undefined;
  const otherPromotions = promotions.filter(({ learner }) => learner !== old.id);
  return {
    kind: "replace",
    member,
    replaces: old.id,
    target: {
      voters,
      learners: [...learners.filter((id) => id !== old.id), member].sort((a, b) => a - b),
      promotions: becomesVoter
        ? [...otherPromotions, { learner: member, replaces }].sort((a, b) => a.learner - b.learner)
        : otherPromotions,
      // An old voter remains until the new store has caught up.
      profiles: [
        ...profiles.filter(({ id }) => isVoter || id !== old.id),
        { id: member, name, storeId, peerAddress, clientAddress },
      ].sort((a, b) => a.id - b.id),
    },
  };
}
