import { type MemberId, type Millis, messageOf, RepeatedTask } from "@holdfast/base";
import type { RaftStatus } from "@holdfast/raft";
import type { CoreLoop } from "../consensus/core-loop.ts";
import type { MemberContext } from "../member-context.ts";
import { BEHIND_ENTRIES, type MembershipChanges } from "../membership/membership-changes.ts";
import type { NodeLocalities } from "../peers/node-localities.ts";
import type { PeerPresence } from "../peers/peer-presence.ts";
import { LeaderZone } from "./leader-zone.ts";
import {
  type HealingReview,
  type HealingView,
  type Observed,
  replaced,
  reviewHealing,
} from "./review-healing.ts";

/** The interval at which a leader observes the members, in ms. */
const CHECK_MS: Millis = 500;
/**
 * A voter must be disconnected for at least this many election timeouts, because an election alone
 * takes up to two.
 */
const ELECTION_TIMEOUTS_MIN = 3;

type HealingContext = MemberContext & Pick<HealingView, "isDegraded">;

/**
 * Replaces failed voters by standbys, on the leader (decision 37). It counts only the time that
 * this leader has observed itself: not the time before it took over, and not the time in which its
 * own process was paused.
 */
export class Healing {
  readonly #context: HealingContext;
  readonly #core: Pick<CoreLoop, "status">;
  readonly #presence: Pick<PeerPresence, "isConnected" | "isReadReplica">;
  readonly #changes: Pick<MembershipChanges, "propose" | "serve">;
  readonly #places: NodeLocalities;
  readonly #observed = new Map<MemberId, Observed>();
  /** The last check that found each member disconnected. */
  readonly #missedAt = new Map<MemberId, Millis>();
  readonly #leaderZone: LeaderZone;
  #checkedAt: Millis = 0;
  #replacedAt: Millis | undefined;
  #isProposing = false;
  readonly #task: RepeatedTask;

  constructor(
    context: HealingContext,
    core: Pick<CoreLoop, "status">,
    presence: Pick<PeerPresence, "isConnected" | "isReadReplica">,
    changes: Pick<MembershipChanges, "propose" | "serve">,
    places: NodeLocalities,
  ) {
    this.#context = context;
    this.#task = new RepeatedTask(context.clock, () => {
      this.#check();
      return CHECK_MS;
    });
    this.#core = core;
    this.#presence = presence;
    this.#changes = changes;
    this.#places = places;
    this.#leaderZone = new LeaderZone(context.options.healing.leaderZone, (id) => {
      const { profiles } = core.status().membership;
      return this.#zoneOf(profiles.find((profile) => profile.id === id)?.name);
    });
  }

  /** Call this after each leader change. */
  leaderChanged(leader: MemberId | undefined): void {
    this.stop();
    this.#observed.clear();
    this.#missedAt.clear();
    this.#replacedAt = undefined;
    if (leader !== undefined) this.#leaderZone.leaderChanged(leader, this.#context.clock.now());
    if (leader !== this.#context.self) return;
    this.#checkedAt = this.#context.clock.now();
    void this.#task.runNow();
  }

  /**
   * Call this when a peer connects or disconnects. The time of its condition starts again, also
   * after a short interruption between two checks.
   */
  peerChanged(peer: MemberId): void {
    this.#observed.delete(peer);
  }

  /** Explains the current decisions; `undefined` if this member is not the leader. */
  explain(): readonly string[] | undefined {
    const status = this.#core.status();
    if (status.role !== "leader") return undefined;
    const view = this.#view(status);
    const { decision } = this.#leaderZone.review(
      status.membership,
      view,
      this.#context.clock.now(),
    );
    const { decisions } = reviewHealing(status.membership, view);
    return decision === undefined ? decisions : [...decisions, decision];
  }

  /** What this member has observed of the others; `undefined` if it is not the leader. */
  view(): HealingView | undefined {
    const status = this.#core.status();
    return status.role === "leader" ? this.#view(status) : undefined;
  }

  stop(): void {
    this.#task.cancel();
  }

  #check(): void {
    const status = this.#core.status();
    if (status.role !== "leader") return;
    this.#observe(status);
    if (this.#isProposing || status.peers.length === 0) return;
    const view = this.#view(status);
    const { replacement } = reviewHealing(status.membership, view);
    if (replacement !== undefined) this.#replace(status, replacement);
    else this.#moveLeader(status, view);
  }

  /** Transfers leadership to the preferred zone, if a voter there is ready. */
  #moveLeader({ membership }: RaftStatus, view: HealingView): void {
    const { clock, logger, electionTimeoutMs } = this.#context;
    const now = clock.now();
    const { successor, decision } = this.#leaderZone.review(membership, view, now);
    if (successor === undefined) return;
    const fields = { code: "transfer-to-leader-zone", event: "transfer", decision };
    logger.info(fields, "transferring leadership to the preferred zone");
    this.#leaderZone.transferring(now);
    const request = { kind: "transfer-leadership", to: successor } as const;
    this.#changes.serve(request, now + electionTimeoutMs).catch((failure: unknown) => {
      logger.warn({ reason: messageOf(failure) }, "leadership transfer failed");
    });
  }

  #zoneOf(name: string | undefined): string | undefined {
    return name === undefined ? undefined : this.#places.zones.get(name);
  }

  #observe(status: RaftStatus): void {
    const now = this.#context.clock.now();
    // After a pause of this process, its view of the connections is old.
    const elapsed = Math.min(now - this.#checkedAt, 2 * CHECK_MS);
    this.#checkedAt = now;
    for (const { id } of status.membership.profiles) {
      const condition = this.#conditionOf(id, status);
      const before = this.#observed.get(id);
      const forMs = before?.condition === condition ? before.forMs + elapsed : 0;
      this.#observed.set(id, { condition, forMs });
      if (condition === "disconnected") this.#missedAt.set(id, now);
    }
  }

  #conditionOf(id: MemberId, { peers, lastIndex, membership }: RaftStatus): Observed["condition"] {
    if (id === this.#context.self) return "healthy";
    const peer = peers.find((each) => each.id === id);
    if (peer?.isLive !== true || !this.#presence.isConnected(id)) return "disconnected";
    if (!membership.voters.includes(id) && this.#presence.isReadReplica(id)) return "never votes";
    const keepsUp = peer.state === "replicate" && lastIndex - peer.match <= BEHIND_ENTRIES;
    return keepsUp ? "healthy" : "behind";
  }

  #view(status: RaftStatus): HealingView {
    const { options, clock, electionTimeoutMs } = this.#context;
    const { membership, membershipIndex, commit } = status;
    const replacedAt = this.#replacedAt;
    return {
      isChanging: membership.outgoing.length > 0 || membershipIndex > commit,
      deadAfterMs: Math.max(options.healing.deadAfterMs, ELECTION_TIMEOUTS_MIN * electionTimeoutMs),
      promoteStandbys: options.healing.promoteStandbys ?? true,
      sinceReplacementMs: replacedAt === undefined ? undefined : clock.now() - replacedAt,
      observed: (id) =>
        this.#observed.get(id) ?? { condition: this.#conditionOf(id, status), forMs: 0 },
      wasJustMissing: (id) =>
        clock.now() - (this.#missedAt.get(id) ?? Number.NEGATIVE_INFINITY) <=
        electionTimeoutMs + CHECK_MS,
      zoneOf: (name) => this.#zoneOf(name),
      isDegraded: this.#context.isDegraded,
      isRemote: (name) => this.#places.isRemote(name, membership),
    };
  }

  #replace(
    { membership, membershipIndex }: RaftStatus,
    replacement: NonNullable<HealingReview["replacement"]>,
  ): void {
    const { clock, logger } = this.#context;
    const nameOf = (id: MemberId): string | undefined =>
      membership.profiles.find((profile) => profile.id === id)?.name;
    const names = { voter: nameOf(replacement.dead), standby: nameOf(replacement.standby) };
    const event = "healing";
    logger.warn(
      { code: "replacing-voter", event, ...names },
      "replacing a failed voter with a standby",
    );
    this.#isProposing = true;
    this.#replacedAt = clock.now();
    void this.#changes
      .propose(membershipIndex, replaced(membership, replacement))
      .then((outcome) => {
        this.#isProposing = false;
        const isDone = outcome?.kind === "membership-done";
        if (isDone)
          logger.info(
            { code: "voter-replaced", event, ...names },
            "a standby has replaced a failed voter",
          );
        else
          logger.warn({ ...names, outcome: outcome?.kind }, "voter replacement failed; will retry");
      });
  }
}
