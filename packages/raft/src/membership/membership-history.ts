import { assert, type LogIndex } from "@holdfast/base";
import type { Membership } from "../types/membership.ts";

export interface IndexedMembership {
  readonly index: LogIndex;
  readonly membership: Membership;
}

/**
 * The memberships in the log. The last one is in effect from when it is appended until it is
 * truncated (Raft dissertation, section 4.1).
 */
export class MembershipHistory {
  #indexed: IndexedMembership[];
  #effective: IndexedMembership;

  /** `base` is the membership at the compacted index. */
  constructor(base: IndexedMembership, later: readonly IndexedMembership[]) {
    this.#indexed = [base, ...later];
    this.#effective = later.at(-1) ?? base;
  }

  get effective(): Membership {
    return this.#effective.membership;
  }

  /** Log index of the membership in effect. */
  get effectiveIndex(): LogIndex {
    return this.#effective.index;
  }

  /** All known memberships, starting with the one at the compacted index. */
  get all(): readonly IndexedMembership[] {
    return this.#indexed;
  }

  append(index: LogIndex, membership: Membership): void {
    assert(index > this.effectiveIndex, "memberships are appended in order");
    this.#effective = { index, membership };
    this.#indexed.push(this.#effective);
  }

  /** Returns whether the membership in effect has changed. */
  truncate(from: LogIndex): boolean {
    const before = this.#indexed.length;
    this.#indexed = this.#indexed.filter(({ index }, at) => at === 0 || index < from);
    this.#effective = this.#indexed.at(-1) ?? this.#effective;
    return this.#indexed.length !== before;
  }

  /** The membership in effect at `index`, which must not be compacted. */
  at(index: LogIndex): Membership {
    return this.indexedAt(index).membership;
  }

  /** Like {@link at}, with the log index of that membership. */
  indexedAt(index: LogIndex): IndexedMembership {
    return this.#indexed[this.#positionAt(index)] ?? this.#effective;
  }

  /** The membership in effect at `index` and all later ones. */
  since(index: LogIndex): readonly Membership[] {
    return this.#indexed.slice(this.#positionAt(index)).map(({ membership }) => membership);
  }

  /** Returns the membership in effect at `upTo` and drops earlier ones. */
  compact(upTo: LogIndex): Membership {
    this.#indexed = this.#indexed.slice(this.#positionAt(upTo));
    const [kept] = this.#indexed;
    assert(kept !== undefined, "there is a membership at every index");
    return kept.membership;
  }

  /** Call this when a snapshot replaces the log; only its membership is known. */
  reset(base: IndexedMembership): void {
    this.#indexed = [base];
    this.#effective = base;
  }

  #positionAt(index: LogIndex): number {
    return Math.max(
      0,
      this.#indexed.findLastIndex((known) => known.index <= index),
    );
  }
}
