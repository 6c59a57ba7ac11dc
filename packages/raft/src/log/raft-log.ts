import { assert, type LogIndex, type Term } from "@holdfast/base";
import type { RaftOptions } from "../raft-options.ts";
import { type Entry, type EntryId, type EntryKind, entryBytes } from "../types/entry.ts";
import { Tail } from "./tail.ts";
import { TermRuns } from "./term-runs.ts";
import { TrailingBytes } from "./trailing-bytes.ts";

/** The log that a restart found on disk. */
export interface RestoredLog {
  readonly compacted: EntryId;
  readonly termRuns: readonly (readonly [LogIndex, Term])[];
  readonly lastIndex: LogIndex;
  /** At least this much is committed: the applied index, or the hint in the hard state. */
  readonly commit: LogIndex;
}

/**
 * One member's log, with its commit and durable indices.
 *
 * 1. compacted ≤ commit ≤ last; durable ≤ last; compacted ≤ durable.
 * 2. An entry at or below commit is never truncated (docs/design/raft.md G4).
 * 3. Every entry above durable is in the tail.
 */
export class RaftLog {
  readonly #runs: TermRuns;
  readonly #tail: Tail;
  readonly #trailing: TrailingBytes;
  /** The last index at startup. {@link beyondTrailing} does not know the sizes up to here. */
  readonly lastRestored: LogIndex;
  /** Entries that have not been handed out for writing. */
  #unflushed: Entry[] = [];
  #commit: LogIndex;
  #durable: LogIndex;

  constructor(
    restored: RestoredLog,
    { cacheBytesMax, trailingBytes, trailingEntries }: RaftOptions,
  ) {
    this.#runs = new TermRuns(restored.compacted, restored.termRuns, restored.lastIndex);
    this.#tail = new Tail(cacheBytesMax, trailingEntries);
    this.#trailing = new TrailingBytes(trailingBytes);
    this.#commit = Math.max(restored.commit, restored.compacted.index);
    this.#durable = restored.lastIndex;
    this.lastRestored = restored.lastIndex;
    assert(
      this.#commit <= restored.lastIndex,
      "the log has lost durable entries: it ends before the commit index",
    );
  }

  get commit(): LogIndex {
    return this.#commit;
  }

  get durable(): LogIndex {
    return this.#durable;
  }

  get last(): EntryId {
    return this.#runs.last;
  }

  get compacted(): EntryId {
    return this.#runs.compacted;
  }

  /** Entries up to here are committed and durable on this member, so they may be applied. */
  get applicable(): LogIndex {
    return Math.min(this.#commit, this.#durable);
  }

  termAt(index: LogIndex): Term | undefined {
    return this.#runs.termAt(index);
  }

  lastAtMost(index: LogIndex, term: Term): EntryId {
    return this.#runs.lastAtMost(index, term);
  }

  /** Appends a leader's new entry. */
  append(term: Term, kind: EntryKind, payload: Uint8Array): Entry {
    const entry: Entry = { index: this.#runs.append(term), term, kind, payload };
    this.#hold(entry);
    return entry;
  }

  /** Appends an entry that a follower received. */
  accept(entry: Entry): void {
    const index = this.#runs.append(entry.term);
    assert(index === entry.index, "entries are accepted in order");
    this.#hold(entry);
  }

  /**
   * Removes the entries from `from` on, because the leader's log differs there (Raft, section 5.3).
   */
  truncate(from: LogIndex): void {
    assert(from > this.#commit, "a committed entry is never truncated");
    this.#runs.truncate(from);
    this.#tail.truncate(from);
    this.#trailing.truncated(from);
    while ((this.#unflushed.at(-1)?.index ?? 0) >= from) this.#unflushed.pop();
    this.#durable = Math.min(this.#durable, from - 1);
  }

  /** Returns whether the commit index has changed. */
  advanceCommit(to: LogIndex): boolean {
    if (to <= this.#commit) return false;
    assert(to <= this.last.index, "only log entries are committed");
    this.#commit = to;
    return true;
  }

  advanceDurable(to: LogIndex): void {
    if (to <= this.#durable) return;
    this.#durable = Math.min(to, this.last.index);
    this.#tail.evict(this.#durable);
  }

  /** Lets entries up to `upTo` be evicted early. They stay in the log. */
  release(upTo: LogIndex): void {
    this.#tail.release(Math.min(upTo, this.#durable));
  }

  /** Removes the entries up to `upTo` and returns the id of the last one. */
  compact(upTo: LogIndex): EntryId {
    assert(upTo <= this.applicable, "only committed and durable entries are compacted");
    this.#trailing.compacted(upTo);
    return this.#runs.compact(upTo);
  }

  /**
   * Call this when a snapshot replaces the log with the next write; the log continues after `last`
   * (decision 7).
   */
  install(last: EntryId): void {
    assert(last.index > this.#commit, "a snapshot never moves the commit index back");
    this.#runs.reset(last);
    this.#tail.clear();
    this.#trailing.reset();
    this.#unflushed = [];
    this.#commit = last.index;
    this.#durable = last.index;
  }

  /** Entries from memory; `undefined` if they must be read from disk. */
  slice(from: LogIndex, to: LogIndex, bytesMax: number): readonly Entry[] | undefined {
    return this.#tail.slice(from, Math.min(to, this.last.index), bytesMax);
  }

  takeUnflushed(): readonly Entry[] {
    const taken = this.#unflushed;
    this.#unflushed = [];
    return taken;
  }

  get hasUnflushed(): boolean {
    return this.#unflushed.length > 0;
  }

  /** The last entry that is more than `bytesMax` before the end of the log; 0 if there is none. */
  beyondTrailing(bytesMax: number): LogIndex {
    return this.#trailing.beyond(bytesMax);
  }

  get memoryBytes(): number {
    return this.#tail.bytes;
  }

  /** Replaces `cacheBytesMax`. */
  limitMemory(bytesMax: number): void {
    this.#tail.bytesMax = bytesMax;
    this.#tail.evict(this.durable);
  }

  /** Compares the tail with the terms, entry by entry. */
  checkExpensiveInvariants(): void {
    const { first } = this.#tail;
    assert(
      first <= this.#durable + 1 || this.#durable === this.last.index,
      "every entry above durable is in the tail",
    );
    if (first > this.last.index) return;
    const entries = this.#tail.slice(first, this.last.index, Number.POSITIVE_INFINITY) ?? [];
    let bytes = 0;
    for (const [at, entry] of entries.entries()) {
      assert(entry.index === first + at, "the tail has no gap");
      const known = this.termAt(entry.index) ?? entry.term;
      assert(known === entry.term, "the tail and the terms agree");
      bytes += entryBytes(entry);
    }
    assert(first + entries.length === this.last.index + 1, "the tail ends with the log");
    assert(bytes === this.#tail.bytes, "the tail's bytes are the sum of its entries");
  }

  #hold(entry: Entry): void {
    this.#trailing.appended(entry.index, entryBytes(entry));
    this.#tail.push(entry);
    this.#unflushed.push(entry);
  }
}
