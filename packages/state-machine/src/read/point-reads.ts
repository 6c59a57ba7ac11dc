import { type ByteString, needRows, pause, type Steps } from "@holdfast/base";
import { MessageWriter, wholeBigint } from "@holdfast/protocol/commands";
import { type CurrentRecord, decodeCurrent } from "../rows/current-row.ts";
import { currentKey, type RowLayout } from "../rows/row-layout.ts";
import { loadEvents, valuesInto } from "./load-events.ts";
import type { ResponseBudget } from "./response-budget.ts";
import type { StatePoint } from "./state-point.ts";

/** The usual size of the fields apart from key and value. */
const ANSWER_BYTES = 32;
/** Bytes written between two pauses. */
const BYTES_PER_SLICE = 4 * 1024 * 1024;

/**
 * Reads the latest versions of single keys, which are most reads of clients. Returns the same bytes as
 * `encodeRangeResults` for the results of `rangeSteps`, at a tenth of the cost.
 *
 * @throws AnswerTooLargeError if the results exceed `budget`
 */
export function* pointReadsSteps(
  keys: readonly ByteString[],
  point: StatePoint,
  layout: RowLayout,
  budget: ResponseBudget,
): Steps<Uint8Array> {
  const rows = yield* needRows(keys.map((key) => currentKey(layout, key)));
  const records = rows.map((row) => (row === undefined ? undefined : decodeCurrent(row)));
  const values = yield* valuesOf(records, layout, budget);
  let bytes = 0;
  for (const [at, key] of keys.entries()) {
    bytes += ANSWER_BYTES + key.length + (values[at]?.length ?? 0);
    if (records[at] !== undefined) budget.spendPair(key.length, records[at].value?.length ?? 0);
  }
  budget.check();
  const writer = new MessageWriter(bytes).array(keys.length);
  let sliceEnd = BYTES_PER_SLICE;
  for (const [at, key] of keys.entries()) {
    writeAnswer(writer, point, key, records[at], values[at]);
    if (writer.length < sliceEnd) continue;
    sliceEnd = writer.length + BYTES_PER_SLICE;
    yield* pause();
  }
  return writer.finish();
}

/** Loads the values that are not in the rows. */
function* valuesOf(
  records: readonly (CurrentRecord | undefined)[],
  layout: RowLayout,
  budget: ResponseBudget,
): Steps<readonly (Uint8Array | undefined)[]> {
  const distant = records.filter((record) => record !== undefined && record.value === undefined);
  if (distant.length === 0) return records.map((record) => record?.value);
  const source = { layout, openBlock: undefined, budget };
  const options = { withValues: true, weigh: valuesInto(budget) };
  const events = yield* loadEvents(source, distant as readonly CurrentRecord[], options);
  budget.check();
  let next = 0;
  return records.map((record) =>
    record === undefined ? undefined : (record.value ?? events[next++]?.value),
  );
}

function writeAnswer(
  writer: MessageWriter,
  { revision }: StatePoint,
  key: ByteString,
  record: CurrentRecord | undefined,
  value: Uint8Array | undefined,
): void {
  writer.array(4).whole(revision);
  if (record === undefined || value === undefined) {
    writer.whole(0).boolean(false).array(0);
    return;
  }
  const { createRevision, modRevision, version, lease } = record;
  writer
    .whole(1)
    .boolean(false)
    .array(1)
    .array(lease === 0n ? 5 : 6)
    .byteString(key)
    .bytes(value)
    .whole(createRevision)
    .whole(modRevision)
    .whole(version);
  if (lease !== 0n) writer.field(wholeBigint(lease));
}
