import { emptyBytes, type GroupId, type LogIndex, type Term } from "@holdfast/base";
import type { SegmentGroup } from "./wal-codec.ts";
import type { WalEntry, WalGroupHead, WalWrite } from "./wal-records.ts";

/** The first directory of the applied state, before any snapshot is installed. */
export const FIRST_STATE_DIRECTORY = "state.1";

/** The head of a group without any record in the WAL. */
export function uninitializedHead(group: GroupId): WalGroupHead {
  return {
    group,
    clusterId: undefined,
    hardState: { term: 0, vote: undefined, commit: 0 },
    compacted: { index: 0, term: 0 },
    membership: emptyBytes(),
    stateDirectory: FIRST_STATE_DIRECTORY,
  };
}

/**
 * The state of one group after all of its writes. The same rules apply to new writes and to
 * recovery, so every written log can be read.
 */
export class GroupState {
  #head: WalGroupHead;
  #lastIndex: LogIndex;
  #lastTerm: Term;
  /** The first index whose entry was read. Earlier entries were in deleted segments. */
  #firstKnown: LogIndex;
  #runs: (readonly [LogIndex, Term])[] = [];
  #memberships: WalEntry[] = [];

  constructor(start: SegmentGroup) {
    this.#head = start.head;
    this.#lastIndex = start.lastIndex;
    this.#lastTerm = start.lastTerm;
    this.#firstKnown = start.lastIndex + 1;
  }

  static uninitialized(group: GroupId): GroupState {
    return new GroupState({ head: uninitializedHead(group), lastIndex: 0, lastTerm: 0 });
  }

  clone(): GroupState {
    const copy = new GroupState(this.segmentGroup());
    copy.#firstKnown = this.#firstKnown;
    copy.#runs = this.#runs.slice();
    copy.#memberships = this.#memberships.slice();
    return copy;
  }

  get head(): WalGroupHead {
    return this.#head;
  }

  get lastIndex(): LogIndex {
    return this.#lastIndex;
  }

  get termRuns(): readonly (readonly [LogIndex, Term])[] {
    return this.#runs;
  }

  get memberships(): readonly WalEntry[] {
    return this.#memberships;
  }

  segmentGroup(): SegmentGroup {
    return { head: this.#head, lastIndex: this.#lastIndex, lastTerm: this.#lastTerm };
  }

  /** Describes missing entries after `compacted`; `undefined` if there are none. */
  hole(): string | undefined {
    const needed = this.#head.compacted.index + 1;
    if (this.#lastIndex < needed || this.#firstKnown <= needed) return undefined;
    return `entries ${needed} to ${this.#firstKnown - 1} of group ${this.#head.group} are missing`;
  }

  /** Applies one write. Returns the violated rule, if any; the state is then unusable. */
  apply(write: WalWrite): string | undefined {
    return (
      this.#applyInitialize(write.initialize) ??
      this.#applyReset(write.reset) ??
      this.#applyHardState(write.hardState) ??
      this.#applyEntries(write.entries ?? []) ??
      this.#applyCompact(write.compact)
    );
  }

  #applyInitialize(initialize: WalWrite["initialize"]): string | undefined {
    if (initialize === undefined) return undefined;
    if (this.#head.clusterId !== undefined) return "the store is initialized twice";
    this.#head = {
      ...this.#head,
      clusterId: initialize.clusterId,
      membership: initialize.membership,
    };
    return undefined;
  }

  #applyReset(reset: WalWrite["reset"]): string | undefined {
    if (reset === undefined) return undefined;
    const { index, term, membership, stateDirectory } = reset;
    if (index < this.#head.compacted.index) {
      return `a reset to ${index} is below the compacted index ${this.#head.compacted.index}`;
    }
    this.#head = { ...this.#head, compacted: { index, term }, membership, stateDirectory };
    this.#lastIndex = index;
    this.#lastTerm = term;
    this.#firstKnown = index + 1;
    this.#runs = [];
    this.#memberships = [];
    return undefined;
  }

  #applyHardState(hardState: WalWrite["hardState"]): string | undefined {
    if (hardState === undefined) return undefined;
    const { term } = this.#head.hardState;
    if (hardState.term < term) return `the term regressed from ${term} to ${hardState.term}`;
    const { group, clusterId, compacted, membership, stateDirectory } = this.#head;
    this.#head = { group, clusterId, hardState, compacted, membership, stateDirectory };
    return undefined;
  }

  #applyEntries(entries: readonly WalEntry[]): string | undefined {
    const first = entries[0];
    if (first === undefined) return undefined;
    if (first.index <= this.#head.compacted.index) {
      return `entry ${first.index} is not above the compacted index ${this.#head.compacted.index}`;
    }
    if (first.index > this.#lastIndex + 1) {
      return `gap in the log: entry ${first.index} follows ${this.#lastIndex}`;
    }
    if (first.index <= this.#lastIndex) this.#cutFrom(first.index);
    for (const entry of entries) {
      if (entry.index !== this.#lastIndex + 1) {
        return `entry ${entry.index} follows ${this.#lastIndex} inside one write`;
      }
      if (entry.term < this.#lastTerm) {
        return `the term of entry ${entry.index} regressed from ${this.#lastTerm} to ${entry.term}`;
      }
      this.#append(entry);
    }
    return undefined;
  }

  #append(entry: WalEntry): void {
    if (this.#runs.at(-1)?.[1] !== entry.term) this.#runs.push([entry.index, entry.term]);
    if (entry.kind === "membership") this.#memberships.push(entry);
    this.#lastIndex = entry.index;
    this.#lastTerm = entry.term;
  }

  #cutFrom(index: LogIndex): void {
    while ((this.#runs.at(-1)?.[0] ?? 0) >= index) this.#runs.pop();
    while ((this.#memberships.at(-1)?.index ?? 0) >= index) this.#memberships.pop();
    this.#firstKnown = Math.min(this.#firstKnown, index);
    this.#lastIndex = index - 1;
    const { compacted } = this.#head;
    this.#lastTerm = this.#runs.at(-1)?.[1] ?? (index - 1 === compacted.index ? compacted.term : 0);
  }

  #applyCompact(compact: WalWrite["compact"]): string | undefined {
    if (compact === undefined) return undefined;
    const { index, term, membership } = compact;
    if (index < this.#head.compacted.index) {
      return `a compaction to ${index} is below the compacted index ${this.#head.compacted.index}`;
    }
    if (index > this.#lastIndex) {
      return `a compaction to ${index} is above the last entry ${this.#lastIndex}`;
    }
    const known = this.#termAt(index);
    if (known !== undefined && known !== term) {
      return `a compaction to ${index} has term ${term}, but the entry has ${known}`;
    }
    this.#head = { ...this.#head, compacted: { index, term }, membership };
    this.#dropTo(index);
    return undefined;
  }

  #dropTo(index: LogIndex): void {
    while ((this.#runs[1]?.[0] ?? Number.POSITIVE_INFINITY) <= index + 1) this.#runs.shift();
    const first = this.#runs[0];
    if (this.#lastIndex === index) this.#runs = [];
    else if (first !== undefined && first[0] <= index) this.#runs[0] = [index + 1, first[1]];
    this.#memberships = this.#memberships.filter((entry) => entry.index > index);
  }

  /** `undefined` if the entry was in a deleted segment. */
  #termAt(index: LogIndex): Term | undefined {
    const { compacted } = this.#head;
    if (index === compacted.index) return compacted.term;
    if (index < this.#firstKnown) return undefined;
    let term: Term | undefined;
    for (const [first, ofRun] of this.#runs) {
      if (first > index) break;
      term = ofRun;
    }
    return term;
  }
}
