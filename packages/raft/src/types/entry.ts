import type { LogIndex, Term } from "@holdfast/base";

/** Identifies an entry. Two logs that contain the same id are identical up to that entry. */
export interface EntryId {
  readonly term: Term;
  readonly index: LogIndex;
}

/**
 * `noop` is a new leader's first entry (Raft dissertation, section 6.4), `commands` a batch for the
 * state machine, `membership` a membership that takes effect when it is appended (decision 8).
 */
export type EntryKind = "noop" | "commands" | "membership";

/** An entry of the replicated log. Its payload is encoded once and never changes. */
export interface Entry extends EntryId {
  readonly kind: EntryKind;
  readonly payload: Uint8Array;
}

/** The position before the first entry. */
export const NO_ENTRY: EntryId = { term: 0, index: 0 };

export const ENTRY_OVERHEAD_BYTES = 32;

/** An entry's size, as counted against limits and quotas. */
export function entryBytes(entry: Entry): number {
  return entry.payload.length + ENTRY_OVERHEAD_BYTES;
}

/** Compares how up to date two logs are: by last term, then by last index (Raft, section 5.4.1). */
export function compareEntryIds(a: EntryId, b: EntryId): number {
  return a.term !== b.term ? a.term - b.term : a.index - b.index;
}
