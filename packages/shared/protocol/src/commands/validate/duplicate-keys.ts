import { type ByteString, toByteString } from "@holdfast/base";
import type { DeleteRangeOperation } from "../operations/delete-range.ts";
import type { PutOperation } from "../operations/put.ts";
import type { RangeOperation } from "../operations/range.ts";

/** A part of `TxnOperation`, whose file imports this one. */
interface Txn {
  readonly kind: "txn";
  readonly success: Branch;
  readonly failure: Branch;
}
interface Job {
  readonly kind: "job-add" | "job-claim" | "queue";
}
type Branch = readonly (PutOperation | DeleteRangeOperation | RangeOperation | Txn | Job)[];

interface DeletedRange {
  readonly from: ByteString;
  readonly to: ByteString;
}

/** Sorted and without overlaps, for binary search. */
type Ranges = readonly DeletedRange[];

/** The keys that a list of operations may change, in all branches. */
interface Touched {
  puts: Set<ByteString>;
  /** A few lists, see {@link fewLists}. */
  deletes: readonly Ranges[];
}

/**
 * Returns a key that a transaction could put twice, or put and delete in the same branch. The two
 * branches of a transaction may put and delete the same keys.
 *
 * As in etcd, a deletion whose range end is `\0` (no end) counts as empty. A put in a nested
 * transaction also conflicts with deletions in the branch around it and in earlier nested
 * transactions.
 */
export function duplicateKeyOf(txn: Txn): ByteString | undefined {
  const [success, failure] = [touchedBy(txn.success), touchedBy(txn.failure)];
  if (typeof success === "string") return success;
  return typeof failure === "string" ? failure : undefined;
}

/** The keys that `operations` change, or the first key with a conflict. */
function touchedBy(operations: Branch): Touched | ByteString {
  const ranges = deletedRanges(operations);
  const touched: Touched = { puts: new Set(), deletes: ranges.length > 0 ? [ranges] : [] };
  for (const operation of operations) {
    const duplicate = operation.kind === "txn" ? addNested(touched, operation) : undefined;
    if (duplicate !== undefined) return duplicate;
  }
  for (const operation of operations) {
    if (operation.kind !== "put" || operation.isAppend) continue;
    const key = toByteString(operation.key);
    if (touched.puts.has(key) || isDeleted(touched, key)) return key;
    touched.puts.add(key);
  }
  return touched;
}

/** Adds the keys of a nested transaction; returns a key with a conflict, if there is one. */
function addNested(touched: Touched, txn: Txn): ByteString | undefined {
  const success = touchedBy(txn.success);
  const failure = touchedBy(txn.failure);
  if (typeof success === "string") return success;
  if (typeof failure === "string") return failure;
  const puts = merged(success.puts, failure.puts);
  if (touched.deletes.length > 0) {
    for (const key of puts) if (isDeleted(touched, key)) return key;
  }
  const [fewer, more] = puts.size < touched.puts.size ? [puts, touched.puts] : [touched.puts, puts];
  for (const key of fewer) if (more.has(key)) return key;
  touched.puts = merged(more, fewer);
  const deletes = [...success.deletes, ...failure.deletes];
  if (deletes.length > 0) touched.deletes = fewLists([...touched.deletes, ...deletes]);
  return undefined;
}

/**
 * Adds the smaller set to the larger one. Otherwise each level of a deep transaction would copy all
 * keys below it.
 */
function merged(one: Set<ByteString>, other: Set<ByteString>): Set<ByteString> {
  if (one.size < other.size) return merged(other, one);
  for (const key of other) one.add(key);
  return one;
}

/**
 * Merges only lists of similar length. With a single list, each nested transaction would sort all
 * earlier deletions again.
 */
function fewLists(lists: Ranges[]): readonly Ranges[] {
  const few: Ranges[] = [];
  for (let list of lists.sort((a, b) => b.length - a.length)) {
    while ((few.at(-1)?.length ?? Number.POSITIVE_INFINITY) < 2 * list.length) {
      list = mergeRanges(list.concat(few.pop() as Ranges));
    }
    few.push(list);
  }
  return few;
}

function deletedRanges(operations: Branch): Ranges {
  const ranges: DeletedRange[] = [];
  for (const operation of operations) {
    if (operation.kind !== "delete-range") continue;
    const from = toByteString(operation.key);
    const to = operation.rangeEnd.length === 0 ? `${from}\0` : toByteString(operation.rangeEnd);
    if (from < to) ranges.push({ from, to });
  }
  return mergeRanges(ranges);
}

/** Sorts the ranges and merges those that overlap or touch. */
function mergeRanges(ranges: readonly DeletedRange[]): Ranges {
  if (ranges.length < 2) return ranges;
  const merged: DeletedRange[] = [];
  for (const range of ranges.toSorted((a, b) => (a.from < b.from ? -1 : 1))) {
    const last = merged.at(-1);
    if (last === undefined || last.to < range.from) merged.push(range);
    else if (last.to < range.to) merged[merged.length - 1] = { from: last.from, to: range.to };
  }
  return merged;
}

function isDeleted({ deletes }: Touched, key: ByteString): boolean {
  for (const ranges of deletes) if (contains(ranges, key)) return true;
  return false;
}

function contains(deletes: Ranges, key: ByteString): boolean {
  let low = 0;
  let high = deletes.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((deletes[middle] as DeletedRange).to <= key) low = middle + 1;
    else high = middle;
  }
  const found = deletes[low];
  return found !== undefined && found.from <= key;
}
