import {
  type Cancel,
  type Clock,
  HoldfastError,
  type Logger,
  type MemberId,
  type Millis,
  messageOf,
  type Outcome,
  type Random,
} from "@holdfast/base";
import type { CoreLoop } from "../consensus/core-loop.ts";
import { Healing } from "../healing/healing.ts";
import { ClusterVersion } from "../levels/cluster-version.ts";
import type { PeerPresence } from "../peers/peer-presence.ts";
import type { LeaderRequest, LeaderResponse, PeerMessage } from "../ports/peer-messages.ts";
import type { PeerNetwork } from "../ports/peer-network.ts";
import type { ReplicaCall } from "../replica-api.ts";
import {
  CallAbortedError,
  NoLeaderError,
  OverloadedError,
  RequestTimedOutError,
} from "../replica-errors.ts";
import type { ReplicaOptions } from "../replica-options.ts";
import { JoinRequests } from "./join-requests.ts";
import { MembershipChanges, unknownOutcome } from "./membership-changes.ts";

/** The leader refused a request or could not carry it out. `code` is that of the leader's error. */
export class LeaderRefusedError extends HoldfastError {
  readonly code: string;
  readonly outcome: Outcome;
  override readonly retryable: boolean;

  constructor(response: Extract<LeaderResponse, { readonly kind: "failed" }>) {
    super(response.message);
    this.code = response.code;
    this.outcome = response.outcome;
    this.retryable = response.retryable;
  }
}

export interface MembershipAdminParts {
  readonly self: MemberId;
  readonly peerAddress: string;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly core: Pick<CoreLoop, "leader" | "status" | "request">;
  readonly presence: Pick<
    PeerPresence,
    "isConnected" | "isLost" | "addressOf" | "announcedBy" | "isReadReplica"
  >;
  readonly network: Pick<PeerNetwork, "send">;
  readonly options: Pick<ReplicaOptions, "levels" | "healing">;
  /** The zones of the nodes by their names. */
  readonly zones: ReadonlyMap<string, string>;
  readonly electionTimeoutMs: Millis;
}

/** The maximum number of requests to the leader that wait for a response. */
const PENDING_MAX = 64;
/** The longest time for the request of a peer, in ms. */
export const REQUEST_MS_MAX: Millis = 60_000;

interface PendingRequest {
  readonly to: MemberId;
  readonly request: LeaderRequest;
  readonly cancel: Cancel;
  settle(response: LeaderResponse): void;
}

/**
 * Sends requests of operators and of this member to the leader, and serves those of all members while this member
 * leads. A request is sent only once, because the leader might carry out both copies. If the
 * response is lost, the outcome is unknown.
 */
export class MembershipAdmin {
  readonly clusterVersion: ClusterVersion;
  readonly joinRequests: JoinRequests;
  readonly healing: Healing;
  readonly #parts: MembershipAdminParts;
  readonly #changes: MembershipChanges;
  readonly #pending = new Map<number, PendingRequest>();
  #lastId = 0;

  constructor(parts: MembershipAdminParts) {
    this.#parts = parts;
    this.#changes = new MembershipChanges(parts);
    this.joinRequests = new JoinRequests({ ...parts, changes: this.#changes });
    this.clusterVersion = new ClusterVersion({ ...parts, changes: this.#changes });
    this.healing = new Healing({ ...parts, changes: this.#changes });
  }

  /**
   * Resolves with the member that was added, changed or removed, or that leads now.
   *
   * @throws {LeaderRefusedError}
   * @throws {NoLeaderError | OverloadedError | CallAbortedError} if the request was not sent.
   * @throws {RequestTimedOutError} if there was no response in time: the outcome is unknown.
   */
  async request(request: LeaderRequest, call: ReplicaCall): Promise<MemberId> {
    const { self, core } = this.#parts;
    if (call.signal?.aborted === true) {
      throw new CallAbortedError("the call was cancelled", "not-applied");
    }
    const { leader } = core;
    if (leader === undefined) throw new NoLeaderError("no leader is known");
    const response =
      leader === self
        ? await this.#changes.serve(request, call.deadline)
        : await this.#send(leader, request, call);
    if (response.kind === "failed") throw new LeaderRefusedError(response);
    return response.member;
  }

  /**
   * Transfers the leadership to another voter before this member stops, so that the others need not
   * detect its absence first (decision 31). Resolves within `withinMs`, even if the transfer fails, and
   * immediately if this member is not the leader or is the only voter.
   */
  async transferBeforeStop(withinMs: Millis): Promise<void> {
    const { self, core, clock, logger } = this.#parts;
    const { role, membership } = core.status();
    if (role !== "leader" || membership.voters.every((id) => id === self)) return;
    const since = clock.now();
    const request = { kind: "transfer-leadership", to: undefined } as const;
    const transferred = this.request(request, { deadline: since + withinMs }).then(
      (leader) => {
        const ms = Math.round(clock.now() - since);
        logger.info({ event: "transfer", leader, ms }, "leadership transferred");
      },
      // The others elect a leader when they detect that this node has stopped.
      (failure: unknown) =>
        logger.warn({ reason: messageOf(failure) }, "could not transfer the leadership"),
    );
    await new Promise<void>((resolve) => {
      const cancel = clock.timer(withinMs, resolve);
      void transferred.then(() => {
        cancel();
        resolve();
      });
    });
  }

  received(
    message: Extract<PeerMessage, { readonly kind: "leader-request" | "leader-response" }>,
  ): void {
    if (message.kind === "leader-response")
      this.#settle(message.from, message.id, message.response);
    else {
      this.#serve(message).catch((failure: unknown) =>
        this.#parts.logger.error(
          { member: message.from, failure: messageOf(failure) },
          "could not respond to the request of a peer",
        ),
      );
    }
  }

  /** If the peer was the leader, the outcome of the requests to it is unknown. */
  disconnected(peer: MemberId): void {
    for (const [id, { to }] of this.#pending) {
      if (to === peer) this.#settle(peer, id, unknownOutcome("the connection to the leader broke"));
    }
  }

  /** Call this when this member has applied its own removal. It stops now, so it would miss the leader's response. */
  removed(): void {
    const { self } = this.#parts;
    for (const [id, { to, request }] of this.#pending) {
      const change = request.kind === "change-membership" ? request.request : undefined;
      if (change?.kind !== "remove" || change.id !== self) continue;
      this.#settle(to, id, { kind: "done", member: self });
    }
  }

  failAll(): void {
    this.clusterVersion.stop();
    this.healing.stop();
    for (const [id, { to }] of this.#pending) {
      this.#settle(to, id, unknownOutcome("the node is stopping"));
    }
    this.#changes.failAll();
  }

  #send(to: MemberId, request: LeaderRequest, call: ReplicaCall): Promise<LeaderResponse> {
    const { self, clock, network } = this.#parts;
    if (this.#pending.size >= PENDING_MAX) {
      throw new OverloadedError(`${PENDING_MAX} requests to the leader are already waiting`);
    }
    this.#lastId++;
    const id = this.#lastId;
    return new Promise((resolve, reject) => {
      const withinMs = Math.max(0, Math.ceil(call.deadline - clock.now()));
      const cancel = clock.timer(withinMs, () => {
        this.#pending.delete(id);
        reject(new RequestTimedOutError("the leader did not respond in time", "unknown"));
      });
      this.#pending.set(id, { to, request, cancel, settle: resolve });
      network.send(to, [{ kind: "leader-request", from: self, id, withinMs, request }]);
    });
  }

  /** Ignores a response if its request has timed out. */
  #settle(from: MemberId, id: number, response: LeaderResponse): void {
    const pending = this.#pending.get(id);
    if (pending?.to !== from) return;
    this.#pending.delete(id);
    pending.cancel();
    pending.settle(response);
  }

  async #serve(message: Extract<PeerMessage, { readonly kind: "leader-request" }>): Promise<void> {
    const { self, clock, network } = this.#parts;
    const { from, id, withinMs, request } = message;
    const deadline = clock.now() + Math.min(withinMs, REQUEST_MS_MAX);
    const response = await this.#changes.serve(request, deadline);
    network.send(from, [{ kind: "leader-response", from: self, id, response }]);
  }
}
