import * as fc from "fast-check";
import { expect, test } from "vitest";
import { CHUNK_WORDS, ChunkPool, FREE_CHUNKS_BYTES_MAX } from "./chunk-pool.ts";
import { RowKey } from "./row-key.ts";
import { NO_RECORD, RowTable } from "./row-table.ts";

const KEY = new RowKey();
/** Zeros at the end of a key look like the padding of a shorter one. */
const keys = fc.oneof(
  { weight: 20, arbitrary: fc.string({ unit: fc.constantFrom("\0", "a", "\xff"), maxLength: 6 }) },
  { weight: 1, arbitrary: fc.constantFrom(255, 256, 40_000).map((length) => "k".repeat(length)) },
);
const lengths = fc.constantFrom(undefined, 0, 1, 3, 4, 300, 32_744, 32_768, 70_000);

test.each([
  ["their own hashes", (key: string) => KEY.set(key)],
  ["equal hashes", (key: string) => Object.assign(KEY.set(key), { hash: -1 })],
])("finds the last value of each key, for keys with %s", async (_, rowKey) => {
  const rows = fc.array(fc.tuple(keys, lengths), {
    minLength: 50,
    maxLength: 200,
  });
  await fc.assert(
    fc.property(rows, fc.array(keys), keys, (added, others, bound) => {
      const table = new RowTable(new ChunkPool());
      const model = new Map<string, Buffer | undefined>();
      for (const [at, [key, length]] of added.entries()) {
        const value = length === undefined ? undefined : Buffer.alloc(length, at + 1);
        table.add(rowKey(key), value);
        model.set(key, value);
      }

      for (const key of others) expect(table.find(rowKey(key)) !== NO_RECORD).toBe(model.has(key));
      for (const [key, value] of model) {
        const record = table.find(rowKey(key));
        const found = table.value(record);
        expect(value === undefined ? found === undefined : found && value.equals(found)).toBe(true);
        expect(table.key(record)).toBe(key);
        expect(table.isBelow(record, bound)).toBe(key < bound);
        expect(table.find(table.readKey(record, new RowKey()))).toBe(record);
      }
    }),
    { numRuns: 40 },
  );
});

test("keeps 200,000 rows and their fields while its index grows", () => {
  const table = new RowTable(new ChunkPool());
  const numbers = Array.from({ length: 200_000 }, (_, at) => at);
  for (const at of numbers) {
    const record = table.add(KEY.set(`key ${at}`), Uint8Array.of(at));
    table.setField(record, 0, at);
    table.setField(record, 1, -at - 1);
  }

  const wrong = numbers.filter((at) => {
    const record = table.find(KEY.set(`key ${at}`));
    const found = [table.field(record, 0), table.field(record, 1), table.value(record)?.[0]];
    return found.join() !== [at, -at - 1, at % 256].join();
  });

  expect(wrong).toEqual([]);
  expect(table.find(KEY.set("key 200000"))).toBe(NO_RECORD);
});

test("distinguishes long keys that differ only after the hashed bytes", () => {
  const table = new RowTable(new ChunkPool());
  const long = ["a", "b"].map((end) => "k".repeat(20_000) + end);

  const records = long.map((key) => table.add(KEY.set(key), undefined));

  expect(long.map((key) => table.find(KEY.set(key)))).toEqual(records);
  expect(records.map((record) => table.key(record))).toEqual(long);
});

test("a new table reuses the memory of a released one, up to the pool limit", () => {
  const pool = new ChunkPool();
  const buffersOf = (table: RowTable): readonly unknown[] =>
    Array.from({ length: 1_100 }, (_, at) => {
      const record = table.add(KEY.set(`key ${at}`), new Uint8Array(30_000));
      return table.valueView(record)?.buffer;
    });
  const first = new RowTable(pool);
  const released = new Set(buffersOf(first));

  first.release();

  const reused = buffersOf(new RowTable(pool)).filter((buffer) => released.has(buffer));
  expect(4 * CHUNK_WORDS * reused.length).toBe(FREE_CHUNKS_BYTES_MAX);
});

test("rows of about the same size use the free records, each once", () => {
  const table = new RowTable(new ChunkPool());
  const add = (key: string, bytes: number): number =>
    table.add(KEY.set(key), new Uint8Array(bytes).fill(bytes));
  const hidden = [add("a", 100), add("a", 100)];
  add("a", 100);
  for (const record of hidden) table.free(record);

  const others = [add("b", 96), add("c", 161)];
  const reused = [add("d", 160), add("e", 97)];
  others.push(add("f", 100));

  expect(reused).toEqual(hidden.toReversed());
  expect(others.filter((record) => hidden.includes(record))).toEqual([]);
  expect([..."abcdef"].map((key) => table.value(table.find(KEY.set(key))))).toEqual(
    [100, 96, 161, 160, 97, 100].map((bytes) => new Uint8Array(bytes).fill(bytes)),
  );
});
