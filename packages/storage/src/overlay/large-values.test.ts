import { expect, test } from "vitest";
import { ChunkPool, SLAB_BYTES } from "./chunk-pool.ts";
import { LargeValues, SLAB_VALUE_BYTES } from "./large-values.ts";

const BYTES = SLAB_VALUE_BYTES.max;
/** The first four keep their buffers, and the others fill three slabs. */
const RECORDS = Array.from({ length: 13 }, (_, at) => at + 1);

/** Each value consists of one byte: its record plus `offset`. */
function filled(pool: ChunkPool, offset: number): LargeValues {
  const values = new LargeValues(pool);
  for (const record of RECORDS) values.set(record, Buffer.alloc(BYTES, record + offset));
  return values;
}

function isOwnValue(value: Uint8Array | undefined, at: number): boolean {
  return value !== undefined && Buffer.alloc(BYTES, at + 1).equals(value);
}

test("a value that was read does not change when a later generation uses the same slabs", () => {
  const pool = new ChunkPool();
  const first = filled(pool, 0);
  const views = RECORDS.map((record) => first.view(record));
  expect(views.every(isOwnValue)).toBe(true);
  const read = RECORDS.map((record) => first.get(record));

  first.release();
  filled(pool, 100);

  expect(read.every(isOwnValue)).toBe(true);
  expect(views.filter(isOwnValue)).toHaveLength(Math.ceil(SLAB_BYTES / BYTES));
});

test("only the first read of a value in a slab copies it, and the copy counts", () => {
  const values = filled(new ChunkPool(), 0);

  const first = values.get(12);

  expect(values.get(12) === first).toBe(true);
  expect(values.bytes).toBe(5 * BYTES + 3 * SLAB_BYTES);
});

test("a deleted value is gone, but its slab still counts", () => {
  const values = filled(new ChunkPool(), 0);

  values.delete(1);
  values.delete(12);

  expect([values.get(1), values.get(12)]).toEqual([undefined, undefined]);
  expect(values.bytes).toBe(3 * BYTES + 3 * SLAB_BYTES);
});

test.each([SLAB_VALUE_BYTES.min - 1, BYTES + 1])("a value of %i bytes is not copied", (bytes) => {
  const values = filled(new ChunkPool(), 0);
  const value = new Uint8Array(bytes);

  values.set(14, value);

  expect(values.view(14) === value).toBe(true);
});
