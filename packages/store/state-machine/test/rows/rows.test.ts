import { toByteString } from "@holdfast/base";
import { bytes } from "@holdfast/protocol/samples";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import {
  type BlockEvent,
  encodeBlock,
  eventCount,
  readBlockEvent,
  tombstone,
} from "../../src/rows/block.ts";
import { decodeCurrent, encodeCurrent } from "../../src/rows/current-row.ts";
import { decodeMeta, encodeMeta, FRESH_STATE } from "../../src/rows/meta-row.ts";
import { CorruptRowError, RowDecoder } from "../../src/rows/row-decoder.ts";
import { RowEncoder } from "../../src/rows/row-encoder.ts";
import {
  historyBounds,
  historyKey,
  partsOfHistory,
  partsOfResponses,
  resultsKey,
  rowLayout,
} from "../../src/rows/row-layout.ts";

const layout = rowLayout(1);
/** Mostly bytes that need escaping, and their neighbours. */
const byteStrings = fc
  .array(fc.oneof(fc.constantFrom(0, 1, 0xfe, 0xff), fc.nat({ max: 255 })), { maxLength: 6 })
  .map((list) => toByteString(Uint8Array.from(list)));
const revisions = fc.oneof(fc.nat({ max: 600 }), fc.maxSafeNat());

test("history rows sort by key, then by revision", async () => {
  await fc.assert(
    fc.property(byteStrings, revisions, byteStrings, revisions, (key, at, otherKey, otherAt) => {
      const expected = key === otherKey ? at < otherAt : key < otherKey;

      const one = historyKey(layout, key, at);

      expect(one < historyKey(layout, otherKey, otherAt)).toBe(expected);
      expect(partsOfHistory(layout, one)).toEqual({ key, revision: at });
    }),
    { numRuns: 1000 },
  );
});

test("the history bounds of a range contain only its keys", async () => {
  await fc.assert(
    fc.property(byteStrings, byteStrings, byteStrings, revisions, (key, from, to, revision) => {
      const row = historyKey(layout, key, revision);

      const closed = historyBounds(layout, { from, to });
      const open = historyBounds(layout, { from, to: undefined });

      if (from < to) expect(closed.from <= row && row < closed.to).toBe(from <= key && key < to);
      expect(open.from <= row && row < open.to).toBe(from <= key);
    }),
    { numRuns: 1000 },
  );
});

test("rows of different groups do not overlap", () => {
  const other = rowLayout(2);

  expect(layout.blockEnd <= other.metaKey).toBe(true);
  expect(() => rowLayout(65_536)).toThrow(RangeError);
});

test("the key of an answers row contains its run", () => {
  const run = { session: toByteString(new Uint8Array(16).fill(255)), first: 2 ** 52, count: 1024 };

  expect(partsOfResponses(layout, resultsKey(layout, run))).toEqual(run);
});

test("a row can store numbers up to 2^53", async () => {
  await fc.assert(
    fc.property(
      fc.maxSafeNat(),
      fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n }),
      (n, big) => {
        const row = new RowEncoder().begin(64).varint(n).uint64(n).int64(big).varint(n).finish();

        const decoder = new RowDecoder(row, "test");

        expect([decoder.varint(), decoder.uint64(), decoder.int64(), decoder.varint()]).toEqual([
          n,
          n,
          big,
          n,
        ]);
      },
    ),
  );
});

test("consecutive rows do not share bytes", () => {
  const encoder = new RowEncoder();
  const rows = Array.from({ length: 5000 }, (_, at) =>
    encoder.begin(40).varint(at).raw(bytes("x")).finish(),
  );

  const read = rows.map((row) => new RowDecoder(row, "test").varint());

  expect(read).toEqual(rows.map((_, at) => at));
});

test.each([undefined, "", "inline"])("a current row keeps its fields with value %j", (value) => {
  const record = {
    createRevision: 3,
    modRevision: 2 ** 50,
    version: 2 ** 40,
    lease: -5n,
    value: value === undefined ? undefined : bytes(value),
    earlier: value === "" ? undefined : Uint8Array.of(2, 0, 0, 1),
    blockRevision: 2 ** 50 - 7,
    blockSub: 1_000_000,
    ordinal: 70_000,
  };

  const decoded = decodeCurrent(encodeCurrent(new RowEncoder(), record));

  expect({ ...decoded, value: decoded.value && toByteString(decoded.value) }).toEqual({
    ...record,
    value,
  });
});

test("each event of a block can be read alone", () => {
  const id = { blockRevision: 10, blockSub: 2 };
  const events: BlockEvent[] = Array.from({ length: 300 }, (_, at) => {
    const common = { key: bytes(`key ${at}`), modRevision: 10 + at, sub: at % 3 };
    if (at % 5 === 0) return tombstone(common);
    const value = bytes("v".repeat(at));
    return { kind: "put", ...common, value, createRevision: 4, version: at, lease: BigInt(at % 2) };
  });

  const block = encodeBlock(new RowEncoder(), id, events);

  expect(eventCount(block)).toBe(300);
  for (const [at, event] of events.entries()) {
    const read = readBlockEvent(id, block, at);
    expect({ ...read, key: toByteString(read.key), value: toByteString(read.value) }).toEqual({
      ...event,
      key: toByteString(event.key),
      value: toByteString(event.value),
    });
  }
});

test("detects any corruption to a row", async () => {
  const id = { blockRevision: 10, blockSub: 0 };
  const block = encodeBlock(new RowEncoder(), id, [
    tombstone({ key: bytes("k"), modRevision: 10, sub: 0 }),
  ]);

  await fc.assert(
    fc.property(fc.nat(), fc.nat({ max: 255 }), fc.nat(), (at, value, cut) => {
      const corrupted = Uint8Array.from(block);
      corrupted[at % corrupted.length] = value;
      try {
        const event = readBlockEvent(id, corrupted.subarray(0, 1 + (cut % corrupted.length)), 0);
        expect(event.key.length).toBeLessThanOrEqual(block.length);
      } catch (error) {
        expect(error).toBeInstanceOf(CorruptRowError);
      }
    }),
    { numRuns: 1000 },
  );
  expect(() => readBlockEvent(id, block, 1)).toThrow(CorruptRowError);
  expect(() => partsOfHistory(layout, layout.historyPrefix)).toThrow(CorruptRowError);
});

test("the meta row of a store without compactions can be decoded", () => {
  expect(decodeMeta(encodeMeta(new RowEncoder(), FRESH_STATE))).toEqual(FRESH_STATE);
  const newer = Uint8Array.from(encodeMeta(new RowEncoder(), FRESH_STATE));
  newer[1] = 3;
  expect(() => decodeMeta(newer)).toThrowErrorMatchingInlineSnapshot(
    `[NewerStateError: the state uses format 3, but this build reads only formats up to 2: run the newer version that wrote it]`,
  );
  const meta = { ...FRESH_STATE, sessionsEndedUpTo: 300 };
  expect(decodeMeta(encodeMeta(new RowEncoder(), meta))).toEqual(meta);
});
