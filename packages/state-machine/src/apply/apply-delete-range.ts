import {
  type ByteString,
  emptyBytes,
  needScan,
  pause,
  type Row,
  type Steps,
  toByteString,
} from "@holdfast/base";
import type {
  DeleteRangeOperation,
  DeleteRangeResult,
  FailedResult,
  KeyValue,
} from "@holdfast/protocol/commands";
import { valuesInto } from "../read/load-events.ts";
import { toPair, withValues } from "../read/range-steps.ts";
import { type CurrentRecord, decodeCurrent } from "../rows/current-row.ts";
import { currentBounds, isEmptyRange, keyOfCurrent, keyRange } from "../rows/row-layout.ts";
import { countRows, type RowBounds } from "./revision-deletions.ts";
import type { RevisionWriter } from "./revision-writer.ts";

/** Rows read by one scan. */
const PAGE_ROWS = 500;
/** For the {@link WorkMeter}. With a million rows in memory, a deletion costs about four times as much as a put. */
const UNITS_PER_KEY = 4;

/** One page of the rows to delete. `rest` is set if more rows may follow. */
interface Page {
  readonly rows: readonly Row[];
  readonly rest: RowBounds | undefined;
}

const NOTHING: Page = { rows: [], rest: undefined };

/** Applies a deletion outside a transaction. It fails if it would delete more keys than one revision may. */
export function* applyDeleteRange(
  operation: DeleteRangeOperation,
  writer: RevisionWriter,
): Steps<DeleteRangeResult | FailedResult> {
  const first = yield* firstPage(operation, writer);
  // Most ranges fit into the first page, so no extra scan is needed to count them.
  let left = writer.deletionsMax - first.rows.length;
  if (left >= 0 && first.rest !== undefined) left -= yield* countRows(first.rest, left);
  if (left >= 0) return yield* deleteRange(operation, writer, first);
  const failure = { reason: "too-many-deletions" } as const;
  return { kind: "failed", revision: writer.revision, failure };
}

/** Applies a deletion in a transaction. The caller has checked the number of keys. */
export function* deleteRangeInTxn(
  operation: DeleteRangeOperation,
  writer: RevisionWriter,
): Steps<DeleteRangeResult> {
  return yield* deleteRange(operation, writer, yield* firstPage(operation, writer));
}

/** The first page of rows; empty for a single key, whose record was prefetched. */
function* firstPage(operation: DeleteRangeOperation, writer: RevisionWriter): Steps<Page> {
  const range = keyRange(operation);
  if (operation.rangeEnd.length === 0 || isEmptyRange(range)) return NOTHING;
  return yield* readPage(currentBounds(writer.layout, range));
}

function* readPage({ from, to }: RowBounds): Steps<Page> {
  const rows = yield* needScan({ from, to, limit: PAGE_ROWS });
  if (rows.length < PAGE_ROWS) return { rows, rest: undefined };
  return { rows, rest: { from: `${rows.at(-1)?.key}\0`, to } };
}

/** Deletes a range page by page, in one revision. */
function* deleteRange(
  operation: DeleteRangeOperation,
  writer: RevisionWriter,
  first: Page,
): Steps<DeleteRangeResult> {
  const prevKvs: KeyValue[] = [];
  const into = operation.prevKv ? prevKvs : undefined;
  const deleted =
    operation.rangeEnd.length === 0
      ? yield* deleteKey(toByteString(operation.key), writer, into)
      : yield* deletePages(first, writer, into);
  if (writer.budget.isExceeded) prevKvs.length = 0;
  return { kind: "delete-range", revision: writer.revision, deleted, prevKvs };
}

function* deleteKey(
  key: ByteString,
  writer: RevisionWriter,
  into: KeyValue[] | undefined,
): Steps<number> {
  const record = writer.records.get(key);
  if (record === undefined) return 0;
  if (into !== undefined) yield* addPrevKvs([{ ...record, key }], writer, into);
  writer.remove(key, record);
  return 1;
}

function* deletePages(
  first: Page,
  writer: RevisionWriter,
  into: KeyValue[] | undefined,
): Steps<number> {
  let page = first;
  let deleted = 0;
  while (true) {
    const { rows, rest } = page;
    if (into !== undefined) {
      const found = rows.map((row) => ({
        ...decodeCurrent(row.value),
        key: keyOfCurrent(writer.layout, row.key),
      }));
      yield* addPrevKvs(found, writer, into);
    }
    for (const { key, value } of rows) {
      writer.remove(keyOfCurrent(writer.layout, key), decodeCurrent(value));
      if (writer.work.spend(UNITS_PER_KEY)) yield* pause();
    }
    deleted += rows.length;
    if (rest === undefined) return deleted;
    page = yield* readPage(rest);
  }
}

function* addPrevKvs(
  found: readonly (CurrentRecord & { readonly key: ByteString })[],
  writer: RevisionWriter,
  into: KeyValue[],
): Steps<void> {
  // The deletion itself continues: the size of the result must not change what is deleted.
  if (writer.budget.isExceeded) return;
  writer.budget.spendPairs(found, true);
  for (const one of yield* withValues(writer, found, valuesInto(writer.budget))) {
    into.push(toPair(one, one.value ?? emptyBytes()));
  }
}
