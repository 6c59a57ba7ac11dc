import {
  type Cancel,
  type Clock,
  type Logger,
  type MemberId,
  type Millis,
  messageOf,
} from "@holdfast/base";
import type { RaftStatus } from "@holdfast/raft";
import type { CoreLoop } from "../consensus/core-loop.ts";
import type { MembershipChanges } from "../membership/membership-changes.ts";
import type { PeerPresence } from "../peers/peer-presence.ts";
import type { ReplicaOptions } from "../replica-options.ts";
import { LeaderZone } from "./leader-zone.ts";
import {
  type HealingReview,
  type HealingView,
  type Observed,
  replaced,
  reviewHealing,
} from "./review-healing.ts";

export interface HealingParts {
  readonly self: MemberId;
  /** The zones of the nodes by their names. */
  readonly zones: ReadonlyMap<string, string>;
  readonly options: Pick<ReplicaOptions, "healing">;
  readonly electionTimeoutMs: Millis;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly core: Pick<CoreLoop, "status">;
  readonly presence: Pick<PeerPresence, "isConnected" | "isReadReplica">;
  readonly changes: Pick<MembershipChanges, "propose" | "serve">;
}

/** The interval at which a leader observes the members, in ms. */
const CHECK_MS: Millis = 500;
/** A voter must be disconnected for at least this many election timeouts, because an election alone takes up to two. */
const ELECTION_TIMEOUTS_MIN = 3;
/** A member that lacks more entries than this is behind. */
export const BEHIND_ENTRIES = 1_000;

/**
 * Replaces failed voters by standbys, on the leader (decision 37). It counts only the time that this leader has
 * observed itself: not the time before it took over, and not the time in which its own process was paused.
 */
export class Healing {
  readonly #parts: HealingParts;
  readonly #observed = new Map<MemberId, Observed>();
  /** The last check that found each member disconnected. */
  readonly #missedAt = new Map<MemberId, Millis>();
  readonly #leaderZone: LeaderZone;
  #checkedAt: Millis = 0;
  #replacedAt: Millis | undefined;
  #isProposing = false;
  #cancel: Cancel | undefined;

  constructor(parts: HealingParts) {
    this.#parts = parts;
    this.#leaderZone = new LeaderZone(parts.options.healing.leaderZone, (id) => {
      const { profiles } = parts.core.status().membership;
      return this.#zoneOf(profiles.find((profile) => profile.id === id)?.name);
    });
  }

  /** Call this after each change of the leader. */
  leaderChanged(leader: MemberId | undefined): void {
    this.stop();
    this.#observed.clear();
    this.#missedAt.clear();
    this.#replacedAt = undefined;
    if (leader !== undefined) this.#leaderZone.leaderChanged(leader, this.#parts.clock.now());
    if (leader !== this.#parts.self) return;
    this.#checkedAt = this.#parts.clock.now();
    this.#check();
  }

  /** Call this when a peer connects or disconnects. The time of its condition starts again, also after a short interruption between two checks. */
  peerChanged(peer: MemberId): void {
    this.#observed.delete(peer);
  }

  /** Explains the current decisions; `undefined` if this member is not the leader. */
  explain(): readonly string[] | undefined {
    const status = this.#parts.core.status();
    if (status.role !== "leader") return undefined;
    const view = this.#view(status);
    const { decision } = this.#leaderZone.review(status.membership, view, this.#parts.clock.now());
    const { decisions } = reviewHealing(status.membership, view);
    return decision === undefined ? decisions : [...decisions, decision];
  }

  stop(): void {
    this.#cancel?.();
    this.#cancel = undefined;
  }

  #check(): void {
    this.#cancel = this.#parts.clock.timer(CHECK_MS, () => this.#check());
    const status = this.#parts.core.status();
    if (status.role !== "leader") return;
    this.#observe(status);
    if (this.#isProposing) return;
    const view = this.#view(status);
    const { replacement } = reviewHealing(status.membership, view);
    if (replacement !== undefined) this.#replace(status, replacement);
    else this.#moveLeader(status, view);
  }

  /** Transfers the leadership to the preferred zone, if a voter there is ready. */
  #moveLeader({ membership }: RaftStatus, view: HealingView): void {
    const { clock, changes, logger, electionTimeoutMs } = this.#parts;
    const now = clock.now();
    const { successor, decision } = this.#leaderZone.review(membership, view, now);
    if (successor === undefined) return;
    const fields = { event: "transfer", decision };
    logger.info(fields, "transferring the leadership to the preferred zone");
    this.#leaderZone.transferring(now);
    const request = { kind: "transfer-leadership", to: successor } as const;
    changes.serve(request, now + electionTimeoutMs).catch((failure: unknown) => {
      logger.warn({ reason: messageOf(failure) }, "could not transfer the leadership");
    });
  }

  #zoneOf(name: string | undefined): string | undefined {
    return name === undefined ? undefined : this.#parts.zones.get(name);
  }

  #observe(status: RaftStatus): void {
    const now = this.#parts.clock.now();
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
    if (id === this.#parts.self) return "healthy";
    const peer = peers.find((each) => each.id === id);
    if (peer?.isLive !== true || !this.#parts.presence.isConnected(id)) return "disconnected";
    if (!membership.voters.includes(id) && this.#parts.presence.isReadReplica(id))
      return "never votes";
    const keepsUp = peer.state === "replicate" && lastIndex - peer.match <= BEHIND_ENTRIES;
    return keepsUp ? "healthy" : "behind";
  }

  #view(status: RaftStatus): HealingView {
    const { options, clock, electionTimeoutMs } = this.#parts;
    const { membership, membershipIndex, commit } = status;
    const replacedAt = this.#replacedAt;
    return {
      isChanging: membership.outgoing.length > 0 || membershipIndex > commit,
      deadAfterMs: Math.max(options.healing.deadAfterMs, ELECTION_TIMEOUTS_MIN * electionTimeoutMs),
      sinceReplacementMs: replacedAt === undefined ? undefined : clock.now() - replacedAt,
      observed: (id) =>
        this.#observed.get(id) ?? { condition: this.#conditionOf(id, status), forMs: 0 },
      wasJustMissing: (id) =>
        clock.now() - (this.#missedAt.get(id) ?? Number.NEGATIVE_INFINITY) <=
        electionTimeoutMs + CHECK_MS,
      zoneOf: (name) => this.#zoneOf(name),
    };
  }

  #replace(
    { membership, membershipIndex }: RaftStatus,
    replacement: NonNullable<HealingReview["replacement"]>,
  ): void {
    const { changes, clock, logger } = this.#parts;
    const nameOf = (id: MemberId): string | undefined =>
      membership.profiles.find((profile) => profile.id === id)?.name;
    const names = { voter: nameOf(replacement.dead), standby: nameOf(replacement.standby) };
    const event = "healing";
    logger.warn({ event, ...names }, "replacing a failed voter by a standby");
    this.#isProposing = true;
    this.#replacedAt = clock.now();
    void changes.propose(membershipIndex, replaced(membership, replacement)).then((outcome) => {
      this.#isProposing = false;
      const isDone = outcome?.kind === "membership-done";
      if (isDone) logger.info({ event, ...names }, "a standby has replaced a failed voter");
      else
        logger.warn({ ...names, outcome: outcome?.kind }, "the failed voter was not replaced yet");
    });
  }
}
