import { type ByteString, pause, type Steps } from "@holdfast/base";
import type { DeleteRangeOperation } from "@holdfast/protocol/commands";
import { countKeys } from "../read/versions-at.ts";
import { isEmptyRange, type KeyRange, keyRange } from "../rows/row-layout.ts";
import type { RevisionWriter } from "./revision-writer.ts";

/**
 * Whether a transaction would delete more keys than one revision may, in all chosen branches
 * together.
 *
 * Counts the keys as they were before the transaction. A key in several ranges counts once, because
 * only the first deletion finds it. Keys that the transaction itself puts are not counted, because
 * they are few: at most 8,192 in a request and 128 in a branch.
 */
export function* exceedsDeletionLimit(
  operations: readonly DeleteRangeOperation[],
  writer: RevisionWriter,
): Steps<boolean> {
  let left = writer.deletionsMax;
  for (const range of mergeRanges(operations.map(keyRange))) {
    if (writer.isLoaded(range.from) && range.to === `${range.from}\0`) {
      // The record of a single key was prefetched.
      left -= writer.find(range.from) === undefined ? 0 : 1;
    } else {
      left -= yield* countKeys(writer, range, writer.revision);
    }
    if (left < 0) return true;
    if (writer.work.spend()) yield* pause();
  }
  return false;
}

/** Merges ranges that overlap and drops empty ones. */
function mergeRanges(ranges: readonly KeyRange[]): readonly KeyRange[] {
  const merged: KeyRange[] = [];
  const inOrder = ranges
    .filter((range) => !isEmptyRange(range))
    .toSorted((a, b) => (a.from < b.from ? -1 : 1));
  for (const range of inOrder) {
    const last = merged.at(-1);
    if (last === undefined || isEmptyRange({ from: range.from, to: last.to })) merged.push(range);
    else merged[merged.length - 1] = { from: last.from, to: laterEnd(last.to, range.to) };
  }
  return merged;
}

/** `undefined` means that the range has no end. */
function laterEnd(a: ByteString | undefined, b: ByteString | undefined): ByteString | undefined {
  if (a === undefined || b === undefined) return undefined;
  return a < b ? b : a;
}
