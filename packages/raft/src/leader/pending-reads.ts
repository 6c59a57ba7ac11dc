import type { LogIndex, MemberId, Millis } from "@holdfast/base";
import type { Token } from "../types/input.ts";
import type { Round } from "../types/message.ts";

/** The origin of a read: a caller on this node, or a follower. */
export type ReadOrigin =
  | { readonly kind: "local"; readonly token: Token }
  | { readonly kind: "peer"; readonly peer: MemberId; readonly id: number };

interface Read {
  readonly origin: ReadOrigin;
  readonly index: LogIndex;
}

/**
 * Maximum number of unconfirmed rounds for reads. Reads that arrive meanwhile share the next round.
 */
const READ_ROUNDS_MAX = 2;
/** The leader may have one more round per this many ms of its round trip. */
const MS_PER_READ_ROUND = 2;

/**
 * Reads at the leader. Each waits until a quorum has acknowledged a round that started after the
 * read arrived, and until its index is committed.
 */
export class PendingReads {
  #fresh: Read[] = [];
  #rounds: { readonly round: Round; readonly reads: readonly Read[] }[] = [];
  #count = 0;

  get count(): number {
    return this.#count;
  }

  add(read: Read): void {
    this.#fresh.push(read);
    this.#count++;
  }

  /** Whether to start a round for new reads. */
  wantsRound(roundTripMs: Millis): boolean {
    return (
      this.#fresh.length > 0 &&
      this.#rounds.length < READ_ROUNDS_MAX + Math.floor(roundTripMs / MS_PER_READ_ROUND)
    );
  }

  assign(round: Round): void {
    this.#rounds.push({ round, reads: this.#fresh });
    this.#fresh = [];
  }

  /**
   * The reads of confirmed rounds with indices up to `readable`. Later reads have no lower indices.
   */
  takeReady(confirmed: Round, readable: LogIndex): readonly Read[] {
    const done = this.#rounds.filter(
      ({ round, reads }) => round <= confirmed && (reads.at(-1)?.index ?? 0) <= readable,
    );
    if (done.length === 0) return [];
    this.#rounds = this.#rounds.slice(done.length);
    const reads = done.flatMap((batch) => batch.reads);
    this.#count -= reads.length;
    return reads;
  }

  takeAll(): readonly Read[] {
    const reads = [...this.#rounds.flatMap((batch) => batch.reads), ...this.#fresh];
    this.#rounds = [];
    this.#fresh = [];
    this.#count = 0;
    return reads;
  }
}
