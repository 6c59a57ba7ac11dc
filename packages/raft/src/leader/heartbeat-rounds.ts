import { assert, type MemberId, type Millis } from "@holdfast/base";
import { quorumValue } from "../quorum.ts";
import type { Membership } from "../types/membership.ts";
import type { Round } from "../types/message.ts";

/** The leader forgets a measured round trip after one to two times this long, in ms. */
const ROUND_TRIP_MEMORY_MS = 5_000;

/**
 * Numbers the leader's heartbeats. If a quorum acknowledges a round, no other leader had been
 * elected when the round began. This confirms reads, and shows that the leader still has contact
 * with a quorum (docs/design/raft.md).
 */
export class HeartbeatRounds {
  /** The latest round sent. Round 0 is the election. */
  #latest: Round = 0;
  #confirmed: Round = 0;
  /** Start times of the confirmed round and all later ones. */
  #sentAt: Millis[];
  /** The fastest round since `#periodStart`, and that of the period before. */
  #fastestMs = Number.POSITIVE_INFINITY;
  #earlierFastestMs = Number.POSITIVE_INFINITY;
  #periodStart: Millis;

  constructor(electedAt: Millis) {
    this.#sentAt = [electedAt];
    this.#periodStart = electedAt;
  }

  get latest(): Round {
    return this.#latest;
  }

  /** The latest round that a quorum has acknowledged. */
  get confirmed(): Round {
    return this.#confirmed;
  }

  /** When the confirmed round began: this leader had contact with a quorum at that time. */
  get contactAt(): Millis {
    const at = this.#sentAt[0];
    assert(at !== undefined, "the confirmed round has a time");
    return at;
  }

  /**
   * The round trip to the nearest quorum, in ms; 0 before the first response. It is that of the
   * fastest recent round, so it includes no disk and no queue.
   */
  get roundTripMs(): Millis {
    const fastest = Math.min(this.#fastestMs, this.#earlierFastestMs);
    return Number.isFinite(fastest) ? fastest : 0;
  }

  /** Call this when another round is confirmed. */
  measure(now: Millis): void {
    if (now - this.#periodStart >= ROUND_TRIP_MEMORY_MS) {
      this.#earlierFastestMs = this.#fastestMs;
      this.#fastestMs = Number.POSITIVE_INFINITY;
      this.#periodStart = now;
    }
    this.#fastestMs = Math.min(this.#fastestMs, now - this.contactAt);
  }

  start(now: Millis): Round {
    this.#latest++;
    this.#sentAt.push(now);
    return this.#latest;
  }

  /**
   * Returns whether another round was confirmed. The leader itself counts as having acknowledged
   * every round.
   */
  advanceConfirmed(
    self: MemberId,
    membership: Membership,
    ackedBy: (peer: MemberId) => Round,
  ): boolean {
    const round = quorumValue(membership, (id) => (id === self ? this.#latest : ackedBy(id)));
    const confirmed = Math.min(round, this.#latest);
    if (confirmed <= this.#confirmed) return false;
    this.#sentAt.splice(0, confirmed - this.#confirmed);
    this.#confirmed = confirmed;
    return true;
  }
}
