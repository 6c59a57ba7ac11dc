import { codeOf, type MemberId, type Millis, messageOf } from "@holdfast/base";
import type { CoreLoop } from "../consensus/core-loop.ts";
import { Healing } from "../healing/healing.ts";
import { ClusterVersion } from "../levels/cluster-version.ts";
import type { MemberContext } from "../member-context.ts";
import type { NodeLocalities } from "../peers/node-localities.ts";
import type { PeerPresence } from "../peers/peer-presence.ts";
import type { PeerRequests } from "../peers/peer-requests.ts";
import type { ReplicaCall } from "../replica-api.ts";
import { CallAbortedError, NoLeaderError } from "../replica-errors.ts";
import { JoinRequests } from "./join-requests.ts";
import { LEADER_REQUEST, type LeaderRequest } from "./leader-request.ts";
import { MembershipChanges } from "./membership-changes.ts";

export interface MembershipAdminDeps extends MemberContext {
  readonly peerAddress: string;
  readonly core: Pick<CoreLoop, "leader" | "status" | "request">;
  readonly presence: Pick<
    PeerPresence,
    "isConnected" | "isLost" | "addressOf" | "announcedBy" | "isReadReplica"
  >;
  readonly requests: PeerRequests;
  readonly places: NodeLocalities;
  readonly isDegraded?: (node: string) => boolean;
}

/**
 * Sends requests of operators and of this member to the leader, and serves those of all members
 * while this member leads. If the response is lost, the outcome is unknown.
 */
export class MembershipAdmin {
  readonly clusterVersion: ClusterVersion;
  readonly joinRequests: JoinRequests;
  readonly healing: Healing;
  readonly changes: MembershipChanges;
  readonly #deps: MembershipAdminDeps;
  #isRemoved = false;

  constructor(deps: MembershipAdminDeps) {
    const { core, presence } = deps;
    this.#deps = deps;
    this.changes = new MembershipChanges(deps, core, presence, deps.peerAddress);
    this.joinRequests = new JoinRequests(deps, core, presence, this.changes);
    this.clusterVersion = new ClusterVersion(deps, core, presence, this.changes);
    this.healing = new Healing(deps, core, presence, this.changes, deps.places);
    deps.requests.handle(LEADER_REQUEST, (request, { deadline }) =>
      this.changes.serve(request, deadline),
    );
  }

  /**
   * Resolves with the member that was added, changed or removed, or that leads now.
   *
   * @throws {import("@holdfast/base").HoldfastError} with the code of the leader's rejection.
   * @throws {NoLeaderError | OverloadedError | CallAbortedError} if the request was not sent.
   * @throws {RequestTimedOutError} if there was no response in time: the outcome is unknown.
   */
  async request(request: LeaderRequest, call: ReplicaCall): Promise<MemberId> {
    const { self, core, clock, requests } = this.#deps;
    if (call.signal?.aborted === true) {
      throw new CallAbortedError("the call was cancelled", "not-applied");
    }
    const { leader } = core;
    if (leader === undefined) throw new NoLeaderError("no leader is known");
    if (leader === self) return this.changes.serve(request, call.deadline);
    try {
      return await requests.request(leader, LEADER_REQUEST, request, call.deadline - clock.now());
    } catch (error) {
      const change = request.kind === "change-membership" ? request.request : undefined;
      if (this.#isRemoved && change?.kind === "remove" && change.id === self) return self;
      // The former leader is starting again.
      throw codeOf(error) === "NOT_SERVED" ? new NoLeaderError(messageOf(error)) : error;
    }
  }

  /**
   * Transfers leadership to another voter before this member stops, so that the others need not
   * detect its absence first (decision 31). Resolves within `withinMs`, even if the transfer fails,
   * and immediately if this member is not the leader or is the only voter.
   */
  async transferBeforeStop(withinMs: Millis, to?: MemberId): Promise<void> {
    const { self, core, clock, logger } = this.#deps;
    const { role, membership } = core.status();
    if (role !== "leader" || membership.voters.every((id) => id === self)) return;
    const since = clock.now();
    const request = { kind: "transfer-leadership", to } as const;
    const transferred = this.request(request, { deadline: since + withinMs }).then(
      (leader) => {
        const ms = Math.round(clock.now() - since);
        logger.info(
          { code: "leadership-transferred", event: "transfer", leader, ms },
          "leadership transferred",
        );
      },
      // The others elect a leader when they detect that this node has stopped.
      (failure: unknown) =>
        logger.warn({ reason: messageOf(failure) }, "leadership transfer failed"),
    );
    await new Promise<void>((resolve) => {
      const cancel = clock.timer(withinMs, resolve);
      void transferred.then(() => {
        cancel();
        resolve();
      });
    });
  }

  /**
   * Call this when this member has applied its own removal. It stops now, so it would miss the
   * leader's response.
   */
  removed(): void {
    this.#isRemoved = true;
  }

  failAll(): void {
    this.clusterVersion.stop();
    this.healing.stop();
    this.changes.failAll();
  }
}
