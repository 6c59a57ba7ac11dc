import type { Millis } from "@holdfast/base";
import type { Proposal } from "@holdfast/raft";

/**
 * Proposals wait at most this long after the previous group, in ms. The leader then appends them
 * without waiting for the commit.
 */
export const GROUP_WAIT_MS_MAX = 10;
/** A group of this size does not wait, in bytes. */
export const GROUP_BYTES_MAX: number = 256 * 1024;

const NO_PROPOSALS: readonly Proposal[] = Object.freeze([]);

/**
 * Gathers proposals while the leader's earlier entries are in flight, so that they share one disk
 * write on each member and one message to each follower (decision 24). An idle leader never waits.
 */
export class GroupCommit {
  #proposals: Proposal[] = [];
  #bytes = 0;
  #takenAt: Millis = Number.NEGATIVE_INFINITY;

  /** When {@link take} returns the waiting proposals at the latest; infinity if there are none. */
  get deadline(): Millis {
    if (this.#proposals.length === 0) return Number.POSITIVE_INFINITY;
    return this.#takenAt + GROUP_WAIT_MS_MAX;
  }

  add(proposal: Proposal): void {
    this.#proposals.push(proposal);
    this.#bytes += proposal.payload.length;
  }

  /** Removes and returns the proposals, unless they wait for the entries that are in flight. */
  take(now: Millis, hasInFlightEntries: boolean): readonly Proposal[] {
    const waits = hasInFlightEntries && now < this.deadline && this.#bytes < GROUP_BYTES_MAX;
    if (waits || this.#proposals.length === 0) return NO_PROPOSALS;
    const proposals = this.#proposals;
    this.#proposals = [];
    this.#bytes = 0;
    this.#takenAt = now;
    return proposals;
  }
}
