import fc from "fast-check";
import { expect, test } from "vitest";
import { OpenSequences } from "../open-sequences.ts";
import { ChunkPool } from "./chunk-pool.ts";
import { rowKeyOf } from "./generation.ts";
import { GenerationRows, SORTING_GENERATIONS, UNSORTED_KEYS_MAX } from "./generation-rows.ts";
import { REPLACED_BYTES_MAX } from "./replaced-values.ts";

/** Generations of a long-running node start at high sequences. */
const FIRST_SEQUENCE = 2 ** 40;
const KEYS = ["a", "b", "c"];

test("each reader sees the last write at or below its sequence, for small values, large values and deletions", () => {
  const write = fc.record({
    key: fc.constantFrom(...KEYS),
    length: fc.constantFrom(undefined, 0, 5, 6, 100, 2_048, 2_049),
    after: fc.constantFrom("nothing", "publish", "publish", "open a reader", "close a reader"),
  });
  fc.assert(
    fc.property(fc.array(write, { maxLength: 60, size: "max" }), (writes) => {
      const rows = new GenerationRows(new ChunkPool());
      const readers = new OpenSequences();
      const model = new Map<string, Buffer | null>();
      let sequence = FIRST_SEQUENCE;
      let published = { readAt: sequence - 1, expected: new Map(model) };
      const open: Reading[] = [];
      for (const [at, { key, length, after }] of writes.entries()) {
        const value = filled(length, at);
        rows.set(rowKeyOf(key), value, { sequence, readers });
        model.set(key, value ?? null);
        const own = { readAt: sequence, expected: new Map(model) };
        expectValues(rows, [...open, published, own]);
        if (after === "publish") {
          published = own;
          sequence++;
        } else if (after === "open a reader") {
          readers.open(published.readAt);
          open.push(published);
        } else if (after === "close a reader") readers.close(open.shift()?.readAt ?? 0);
      }

      const newest = [...rows.newestVersions()].map(({ key, value }) => [key, hex(value ?? null)]);
      expect(newest).toEqual([...model].map(([key, value]) => [key, hex(value)]));
    }),
    { numRuns: 500 },
  );
});

test("writes need no further records until the replaced values reach their limit, and readers see all old values", () => {
  const rows = new GenerationRows(new ChunkPool());
  const readers = new OpenSequences();
  // With its length, each replaced value has 1 KiB.
  const length = 1_020;
  const fitting = REPLACED_BYTES_MAX / 1_024;
  const keys = Array.from({ length: fitting + 1 }, (_, at) => `key ${at}`);
  const write = (some: readonly string[], sequence: number): number => {
    for (const key of some) {
      rows.set(rowKeyOf(key), Buffer.alloc(length, `${key}/${sequence}`), { sequence, readers });
    }
    return rows.bytes;
  };

  const first = write(keys, 1);
  // A deletion adds a record. That must not keep other rows from being overwritten.
  rows.set(rowKeyOf("other"), undefined, { sequence: 2, readers });
  rows.set(rowKeyOf("other"), undefined, { sequence: 2, readers });
  const before = rows.bytes;

  expect(before).toBeLessThan(first + length);
  expect(write(keys.slice(0, fitting), 2)).toBe(before);
  expect(write(keys.slice(0, fitting), 3)).toBe(before);
  expect(write(keys.slice(fitting), 3)).toBeGreaterThan(before);
  for (const [at, key] of keys.entries()) {
    const old = Buffer.alloc(length, `${key}/${at < fitting ? 2 : 1}`);
    expect(hex(rows.at(rowKeyOf(key), 2))).toBe(hex(old));
  }
});

test("a value that was read does not change when later writes replace other values", () => {
  const rows = new GenerationRows(new ChunkPool());
  const readers = new OpenSequences();
  const write = (sequence: number): void =>
    rows.set(rowKeyOf("a"), filled(3, sequence), { sequence, readers });
  write(1);
  write(2);
  const read = rows.at(rowKeyOf("a"), 1);

  write(3);

  expect(hex(read)).toBe("010101");
});

test.each([300, 3_000])("rows of %i bytes that change often need one version each", (bytes) => {
  const rows = new GenerationRows(new ChunkPool());
  const readers = new OpenSequences();
  const writeAll = (round: number): number => {
    for (let at = 0; at < 1_000; at++) {
      const sequence = 1 + 100 * round + Math.floor(at / 10);
      rows.set(rowKeyOf(`key ${at}`), new Uint8Array(bytes), { sequence, readers });
    }
    return rows.bytes;
  };

  const [first = 0, ...later] = [0, 1, 2, 3].map(writeAll);

  expect(Math.max(...later)).toBeLessThan(1.02 * first);
});

test("a scan finds a key whose first record was used for another one", () => {
  const rows = new GenerationRows(new ChunkPool());
  const readers = new OpenSequences();
  for (const [at, key] of [..."aab"].entries()) {
    rows.set(rowKeyOf(key), undefined, { sequence: at + 1, readers });
  }

  expect(rows.cursor({ from: "", to: "z", reverse: false }).key).toBe("a");
});

/** What a reader at a sequence must see. */
interface Reading {
  readonly readAt: number;
  readonly expected: ReadonlyMap<string, Buffer | null>;
}

function expectValues(rows: GenerationRows, readings: readonly Reading[]): void {
  for (const { readAt, expected } of readings) {
    const found = KEYS.map((key) => hex(rows.at(rowKeyOf(key), readAt)));
    expect(found).toEqual(KEYS.map((key) => hex(expected.get(key))));
  }
}

function filled(length: number | undefined, byte: number): Buffer | undefined {
  return length === undefined ? undefined : Buffer.alloc(length, byte);
}

function hex(value: Uint8Array | null | undefined): string | null | undefined {
  return value && Buffer.from(value).toString("hex");
}

test("scans return their ranges in order while other keys wait to be sorted, also beyond the limit of such keys", () => {
  const rows = new GenerationRows(new ChunkPool());
  const write = { sequence: 1, readers: new OpenSequences() };
  const all = Array.from({ length: 20_011 }, (_, at) => String((at * 7_919) % 20_011));
  for (const key of all.slice(0, 10_000)) rows.set(rowKeyOf(key), undefined, write);
  expect(slicesBeforeScan(rows)).toBe(2);
  for (const key of all.slice(10_000)) rows.set(rowKeyOf(key), undefined, write);
  expect(slicesBeforeScan(rows)).toBe(0);

  for (const [from = "", to = ""] of [
    ["3", "31"],
    ["77", "9"],
    ["1", "1000"],
    ["", "z"],
  ]) {
    const found: string[] = [];
    const cursor = rows.cursor({ from, to, reverse: false });
    for (; cursor.key !== undefined; cursor.next()) found.push(cursor.key);

    expect(found).toEqual(all.filter((key) => key >= from && key < to).sort());
  }
});

test("writes sort their keys only for some generations after a scan", () => {
  const pool = new ChunkPool();
  const write = { sequence: 1, readers: new OpenSequences() };
  const slicesIn = (generation: number): number => {
    let rows = new GenerationRows(pool);
    rows.prepareScan();
    for (let count = 0; count < generation; count++) rows = new GenerationRows(pool, rows);
    for (let at = 0; at <= UNSORTED_KEYS_MAX; at++) rows.set(rowKeyOf(`${at}`), undefined, write);
    return slicesBeforeScan(rows);
  };

  expect([SORTING_GENERATIONS - 1, SORTING_GENERATIONS].map(slicesIn)).toEqual([0, 1]);
});

function slicesBeforeScan(rows: GenerationRows): number {
  let slices = 0;
  while (!rows.prepareScan()) slices++;
  return slices;
}
