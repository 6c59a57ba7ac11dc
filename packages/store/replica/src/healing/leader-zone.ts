import type { MemberId, Millis } from "@holdfast/base";
import type { Membership } from "@holdfast/raft";
import { type HealingView, nameOf, seconds, stableMs } from "./review-healing.ts";

/**
 * The leadership returns to the preferred zone no sooner than this time after it has left it, in
 * ms.
 */
export const RETURN_MS = 300_000;

export interface LeaderZoneReview {
  /** `undefined` if the leader is in the preferred zone, or if there is none. */
  readonly decision: string | undefined;
  /** The voter to which the leader transfers its leadership. */
  readonly successor: MemberId | undefined;
}

const NOTHING: LeaderZoneReview = { decision: undefined, successor: undefined };

/**
 * Chooses a voter of the preferred zone (`raft.leaderZone` in the cluster file) as the next leader.
 * A leader that the zone has lost, for example because its disk is slow, would often be lost again.
 * So the leadership stays elsewhere for {@link RETURN_MS}.
 */
export class LeaderZone {
  readonly #zone: string | undefined;
  readonly #zoneOf: (id: MemberId) => string | undefined;
  #isInside = false;
  #leftAt: Millis | undefined;

  constructor(zone: string | undefined, zoneOf: (id: MemberId) => string | undefined) {
    this.#zone = zone;
    this.#zoneOf = zoneOf;
  }

  leaderChanged(leader: MemberId, now: Millis): void {
    const isInside = this.#zoneOf(leader) === this.#zone;
    if (this.#isInside && !isInside) this.#leftAt = now;
    this.#isInside = isInside;
  }

  /**
   * Call this when the leader tries to transfer its leadership. If that fails, it waits as well.
   */
  transferring(now: Millis): void {
    this.#leftAt = now;
  }

  review(membership: Membership, view: HealingView, now: Millis): LeaderZoneReview {
    const zone = this.#zone;
    if (zone === undefined || this.#isInside) return NOTHING;
    const stays = (reason: string): LeaderZoneReview => {
      return { decision: `the leader is not in zone ${zone}: ${reason}`, successor: undefined };
    };
    if (membership.healingPaused === true) return stays("healing is paused");
    if (view.isChanging) return stays("a membership change is in progress");
    if (this.#leftAt !== undefined && now - this.#leftAt < RETURN_MS) {
      const since = seconds(now - this.#leftAt);
      return stays(
        `the zone lost leadership ${since} ago, and the backoff is ${seconds(RETURN_MS)}`,
      );
    }
    const successor = membership.voters.find((id) => {
      if (view.isDegraded?.(nameOf(membership, id))) return false;
      const { condition, forMs } = view.observed(id);
      return this.#zoneOf(id) === zone && condition === "healthy" && forMs >= stableMs(view);
    });
    if (successor === undefined) {
      return stays(`none of its voters has been healthy for ${seconds(stableMs(view))}`);
    }
    const decision = `transferring leadership to ${nameOf(membership, successor)} in zone ${zone}`;
    return { decision, successor };
  }
}
