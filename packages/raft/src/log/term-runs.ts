import { assert, type LogIndex, type Term } from "@holdfast/base";
import type { EntryId } from "../types/entry.ts";

interface Run {
  readonly first: LogIndex;
  readonly term: Term;
}

/**
 * Maps indices to terms, with one record per run of entries in the same term. Terms before
 * `compacted` are unknown.
 */
export class TermRuns {
  compacted: EntryId;
  last: EntryId;
  #runs: Run[] = [];

  constructor(compacted: EntryId, runs: readonly (readonly [LogIndex, Term])[], last: LogIndex) {
    this.compacted = compacted;
    this.#runs = runs.map(([first, term]) => ({ first, term }));
    this.last = { index: last, term: runs.at(-1)?.[1] ?? compacted.term };
    assert((this.#runs[0]?.first ?? last + 1) === compacted.index + 1, "the log has no gap");
  }

  /** `undefined` before the compacted index and beyond the end. */
  termAt(index: LogIndex): Term | undefined {
    if (index === this.compacted.index) return this.compacted.term;
    if (index < this.compacted.index || index > this.last.index) return undefined;
    return this.#runAt(index)?.term;
  }

  append(term: Term): LogIndex {
    const before = this.last;
    assert(term >= before.term, "terms never decrease along the log");
    const index = before.index + 1;
    this.last = { index, term };
    if (this.#runs.length === 0 || term !== before.term) this.#runs.push({ first: index, term });
    return index;
  }

  /** Removes the entries from `from` on. */
  truncate(from: LogIndex): void {
    assert(from > this.compacted.index, "a compacted entry is never truncated");
    while ((this.#runs.at(-1)?.first ?? 0) >= from) this.#runs.pop();
    const index = Math.min(this.last.index, from - 1);
    this.last = { index, term: this.#runs.at(-1)?.term ?? this.compacted.term };
  }

  /** Removes the entries up to `upTo`, but keeps the term of `upTo` itself. */
  compact(upTo: LogIndex): EntryId {
    const term = this.termAt(upTo);
    assert(term !== undefined, "compaction stays inside the log");
    const kept = this.#runs.filter(
      (_, at) => (this.#runs[at + 1]?.first ?? this.last.index + 1) > upTo + 1,
    );
    this.#runs = kept.map((run) => ({ first: Math.max(run.first, upTo + 1), term: run.term }));
    this.compacted = { index: upTo, term };
    return this.compacted;
  }

  /** Removes all entries; the log continues after `last`. */
  reset(last: EntryId): void {
    this.compacted = last;
    this.last = last;
    this.#runs = [];
  }

  /**
   * The last entry at or below `index` whose term does not exceed `term`: the highest remaining
   * index where two logs may agree (docs/design/raft.md F19). Term 0 if the log no longer knows the
   * term of that entry.
   */
  lastAtMost(index: LogIndex, term: Term): EntryId {
    let at = Math.min(index, this.last.index);
    while (at > this.compacted.index) {
      const run = this.#runAt(at);
      assert(run !== undefined, "every index of the log lies in a run");
      if (run.term <= term) return { index: at, term: run.term };
      at = run.first - 1;
    }
    if (at === this.compacted.index && this.compacted.term <= term) return this.compacted;
    return { index: Math.min(at, this.compacted.index), term: 0 };
  }

  #runAt(index: LogIndex): Run | undefined {
    for (let at = this.#runs.length - 1; at >= 0; at--) {
      const run = this.#runs[at];
      if (run !== undefined && run.first <= index) return run;
    }
    return undefined;
  }
}
