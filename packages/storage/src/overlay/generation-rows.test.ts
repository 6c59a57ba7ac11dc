import * as fc from "fast-check";
import { expect, test } from "vitest";
import { OpenSequences } from "../open-sequences.ts";
import { ChunkPool } from "./chunk-pool.ts";
import { rowKeyOf } from "./generation.ts";
import { GenerationRows, SORTING_GENERATIONS, UNSORTED_KEYS_MAX } from "./generation-rows.ts";

/** Generations of a long-running node start at high sequences. */
const FIRST_SEQUENCE = 2 ** 40;
const KEYS = ["a", "b", "c"];

test("each reader sees the last write at or below its sequence, for small values, large values and deletions", async () => {
  const write = fc.record({
    key: fc.constantFrom(...KEYS),
    length: fc.constantFrom(undefined, 0, 5, 2_048, 2_049),
    after: fc.constantFrom("nothing", "publish", "publish and read"),
  });
  await fc.assert(
    fc.property(fc.array(write, { maxLength: 30 }), (writes) => {
      const rows = new GenerationRows(new ChunkPool());
      const readers = new OpenSequences();
      const model = new Map<string, Buffer | null>();
      const seen = new Map([[FIRST_SEQUENCE - 1, new Map(model)]]);
      readers.open(FIRST_SEQUENCE - 1);
      let sequence = FIRST_SEQUENCE;
      let published = new Map(model);
      for (const [at, { key, length, after }] of writes.entries()) {
        const value = filled(length, at);
        rows.set(rowKeyOf(key), value, { sequence, readers });
        model.set(key, value ?? null);
        const visible = KEYS.map((one) => hex(rows.at(rowKeyOf(one), sequence - 1)));
        expect(visible).toEqual(KEYS.map((one) => hex(published.get(one))));
        if (after === "publish and read") {
          readers.open(sequence);
          seen.set(sequence, new Map(model));
        }
        if (after === "nothing") continue;
        published = new Map(model);
        sequence++;
      }

      for (const [readAt, expected] of seen.set(sequence, model)) {
        const found = KEYS.map((key) => hex(rows.at(rowKeyOf(key), readAt)));
        expect(found).toEqual(KEYS.map((key) => hex(expected.get(key))));
      }
      const newest = [...rows.newestVersions()].map(({ key, value }) => [key, hex(value ?? null)]);
      expect(newest).toEqual([...model].map(([key, value]) => [key, hex(value)]));
    }),
  );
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

function filled(length: number | undefined, byte: number): Buffer | undefined {
  return length === undefined ? undefined : Buffer.alloc(length, byte);
}

function hex(value: Uint8Array | null | undefined): string | null | undefined {
  return value && Buffer.from(value).toString("hex");
}

test("scans return their ranges in order while other keys wait to be sorted, even beyond the limit of such keys", () => {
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
