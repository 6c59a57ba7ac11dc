import { type MemberId, type Millis, randomWireId } from "@holdfast/base";
import type { Input, MembershipTarget, Outcome, RaftStatus, Token } from "@holdfast/raft";
import type { CoreLoop } from "../consensus/core-loop.ts";
import type { MemberContext } from "../member-context.ts";
import type { PeerPresence } from "../peers/peer-presence.ts";
import {
  NoLeaderError,
  OverloadedError,
  PeerRequestError,
  unknownOutcome,
} from "../replica-errors.ts";
import type { LeaderRequest, MembershipRequest } from "./leader-request.ts";
import { type ClusterView, MembershipRejectedError, planChange } from "./plan-change.ts";

/** The pause before a request is tried again while another change is in progress, in ms. */
const RETRY_MS = 50;
/** The maximum number of membership requests that a leader handles at a time. */
export const CHANGES_MAX = 256;
/** A learner whose log has this share of the leader's entries has caught up. */
const IN_SYNC_SHARE = 0.9;

/** A member that lacks more entries than this is behind. */
export const BEHIND_ENTRIES = 1_000;

const NOT_LEADER = "the member that received the request is no longer the leader";
const STOPPING = "the node is shutting down";

/**
 * Executes membership changes and leadership transfers on the leader. It computes the new
 * membership from the current one, proposes it to the core, and responds when it is committed.
 */
export class MembershipChanges {
  /** See {@link import("../replica.ts").Replica.rejectionToRemove}. */
  rejectionToRemove: ((node: string) => string | undefined) | undefined;
  readonly #context: MemberContext;
  readonly #core: Pick<CoreLoop, "status" | "request">;
  readonly #presence: Pick<PeerPresence, "isConnected" | "addressOf" | "isReadReplica">;
  readonly #peerAddress: string;
  /** Callbacks of the requests to the core that have no outcome yet. */
  readonly #open = new Set<(outcome: undefined) => void>();
  #changes = 0;

  constructor(
    context: MemberContext,
    core: Pick<CoreLoop, "status" | "request">,
    presence: Pick<PeerPresence, "isConnected" | "addressOf" | "isReadReplica">,
    peerAddress: string,
  ) {
    this.#context = context;
    this.#core = core;
    this.#presence = presence;
    this.#peerAddress = peerAddress;
  }

  /** Retries until `deadline` while another change is in progress. */
  serve(request: LeaderRequest, deadline: Millis): Promise<MemberId> {
    // The limit does not apply to transfers: a leader that stops, or has no disk space, needs them.
    return request.kind === "change-membership"
      ? this.#changeLimited(request.request, deadline)
      : this.#transfer(request.to);
  }

  /**
   * Proposes a membership that was computed from the one at log index `basedOn`. Resolves with
   * `undefined` if the core stops first.
   */
  propose(basedOn: number, target: MembershipTarget): Promise<Outcome | undefined> {
    return this.#request((token) => ({ kind: "change-membership", token, basedOn, target }));
  }

  /**
   * Replaces the catalogue of keyspaces in the membership at log index `basedOn`. Resolves with
   * true when that is committed, and with false if nothing has changed: this member does not lead,
   * or the membership is changing.
   *
   * @throws {PeerRequestError} if the outcome is unknown.
   */
  async replaceCatalogue(basedOn: number, catalogue: string): Promise<boolean> {
    const outcome = await this.propose(basedOn, { ...this.#core.status().membership, catalogue });
    if (outcome?.kind === "membership-done") return true;
    if (outcome?.kind === "membership-rejected") return false;
    throw unknownOutcome("the change may be in the log, but this member is no longer the leader");
  }

  /** Call this when the core stops. The outcome of the open requests remains unknown. */
  failAll(): void {
    for (const settle of this.#open) settle(undefined);
    this.#open.clear();
  }

  async #changeLimited(request: MembershipRequest, deadline: Millis): Promise<MemberId> {
    if (this.#changes >= CHANGES_MAX) {
      throw new OverloadedError(
        `the leader is already handling ${CHANGES_MAX} membership requests`,
      );
    }
    this.#changes++;
    try {
      return await this.#change(request, deadline);
    } finally {
      this.#changes--;
    }
  }

  async #change(request: MembershipRequest, deadline: Millis): Promise<MemberId> {
    for (;;) {
      const attempt = await this.#attempt(request);
      if (attempt !== "busy") return attempt;
      if (this.#context.clock.now() + RETRY_MS >= deadline) {
        throw new MembershipRejectedError(
          "CHANGE_IN_PROGRESS",
          "timed out waiting for other membership changes to complete",
        );
      }
      await this.#pause();
    }
  }

  async #attempt(request: MembershipRequest): Promise<MemberId | "busy"> {
    const status = this.#core.status();
    if (status.role !== "leader") throw new NoLeaderError(NOT_LEADER);
    if (status.membership.outgoing.length > 0) return "busy";
    if (votersIn(request).some((id) => this.#presence.isReadReplica(id))) {
      const message = "the member is a read replica: change its role in its cluster file first";
      throw new MembershipRejectedError("NOT_A_LEARNER", message);
    }
    const { target, member } = planChange(status.membership, request, this.#view(status, request));
    this.#checkRemovals(status.membership, target);
    const outcome = await this.propose(status.membershipIndex, target);
    switch (outcome?.kind) {
      case "membership-done":
        return member;
      case "membership-rejected":
        if (outcome.reason === "not-leader") throw new NoLeaderError(NOT_LEADER);
        return "busy";
      case undefined:
        throw unknownOutcome(STOPPING);
      default:
        throw unknownOutcome("the change is in the log, but this member is no longer the leader");
    }
  }

  #checkRemovals(current: MembershipTarget, target: MembershipTarget): void {
    for (const { name } of current.profiles) {
      const stays = target.profiles.some((profile) => profile.name === name);
      const rejection = stays ? undefined : this.rejectionToRemove?.(name);
      if (rejection !== undefined)
        throw new MembershipRejectedError("QUORUM_NOT_CONNECTED", rejection);
    }
  }

  async #transfer(to: MemberId | undefined): Promise<MemberId> {
    const outcome = await this.#request((token) => ({ kind: "transfer-leadership", token, to }));
    if (outcome === undefined) throw unknownOutcome(STOPPING);
    if (outcome.kind === "transfer-done") return outcome.leader;
    const reason = outcome.kind === "transfer-failed" ? outcome.reason : "aborted";
    switch (reason) {
      case "not-leader":
        throw new NoLeaderError(NOT_LEADER);
      case "no-target":
        throw new PeerRequestError({
          code: "BAD_TRANSFER_TARGET",
          message: "the target is not another voter, or no other voter is responding",
          outcome: "not-applied",
          retryable: false,
        });
      case "timed-out":
        throw unknownOutcome("the leadership transfer timed out; it may still complete");
      default:
        throw unknownOutcome("another member took over, or another transfer was requested");
    }
  }

  #request(input: (token: Token) => Input): Promise<Outcome | undefined> {
    return new Promise((resolve) => {
      this.#open.add(resolve);
      this.#core.request(input, (outcome) => {
        this.#open.delete(resolve);
        resolve(outcome);
      });
    });
  }

  #view({ lastIndex, peers }: RaftStatus, { kind }: MembershipRequest): ClusterView {
    const { self, random } = this.#context;
    return {
      isAt: (id, address) =>
        (id === self ? this.#peerAddress : this.#presence.addressOf(id)) === address,
      isConnected: (id) =>
        (id === self || this.#presence.isConnected(id)) &&
        !peers.some((peer) => peer.id === id && peer.state === "snapshot"),
      isInSync: (id) => {
        const peer = peers.find((each) => each.id === id);
        if (peer?.state !== "replicate" || peer.match < lastIndex * IN_SYNC_SHARE) return false;
        // The new voters may be a majority. Then writes wait until they have the whole log.
        return kind !== "set-voters" || (peer.isLive && lastIndex - peer.match <= BEHIND_ENTRIES);
      },
      newId: () => randomWireId(random) as MemberId,
    };
  }

  #pause(): Promise<void> {
    return new Promise((resume) => {
      this.#context.clock.timer(RETRY_MS, resume);
    });
  }
}

function votersIn(request: MembershipRequest): readonly MemberId[] {
  if (request.kind === "set-voters") return request.ids;
  return request.kind === "promote" ? [request.id] : [];
}
