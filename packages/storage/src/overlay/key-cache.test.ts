import fc from "fast-check";
import { expect, test } from "vitest";
import { CACHED_BYTES_MAX, KeyCache } from "./key-cache.ts";
import { RowKey } from "./row-key.ts";

const MIB = 1024 * 1024;
const KEY = new RowKey();
const PREFIX = "p/";

test.each([
  ["their own hashes", (key: string) => KEY.set(PREFIX + key)],
  ["equal hashes", (key: string) => Object.assign(KEY.set(PREFIX + key), { hash: -1 })],
])("has the last row of a key or none, for keys with %s", (_, rowKey) => {
  const keys = fc.string({ unit: fc.constantFrom("\0", "a", "\xff"), maxLength: 3 });
  const lengths = fc.constantFrom(undefined, 0, 1, 20, 100, 248, 249, 251, 252, 300);
  const writes = fc.array(fc.tuple(keys, lengths), { minLength: 50, maxLength: 200 });
  fc.assert(
    fc.property(writes, (written) => {
      const cache = new KeyCache(PREFIX.length, 4 * MIB);
      const model = new Map<string, string | undefined>();
      for (const [at, [key, length]] of written.entries()) {
        const row = length === undefined ? undefined : new Uint8Array(length).fill(at);
        cache.set(rowKey(key), row);
        const fits = key.length + (length ?? 0) <= CACHED_BYTES_MAX;
        model.set(key, fits ? row?.join() : undefined);
        expect(cache.find(rowKey(key))?.join()).toBe(model.get(key));
      }

      for (const [key, row] of model) {
        expect([row, undefined]).toContain(cache.find(rowKey(key))?.join());
      }
    }),
    { numRuns: 30 },
  );
});

/** Adds keys with rows of the usual sizes. Returns the numbers of the keys that the cache then has. */
function filled(cache: KeyCache, count: number): readonly number[] {
  const keyOf = (at: number): RowKey => KEY.set(`${PREFIX}load/${String(at).padStart(8, "0")}`);
  const rowOf = (at: number): Buffer => Buffer.from(String(at).padStart(14));
  const numbers = Array.from({ length: count }, (_, at) => at);
  for (const at of numbers) cache.set(keyOf(at), rowOf(at));
  const found = numbers.map((at) => cache.find(keyOf(at)));
  expect(found.filter((row, at) => row !== undefined && !rowOf(at).equals(row))).toEqual([]);
  return numbers.filter((at) => found[at] !== undefined);
}

test("keeps nearly all keys while it grows, with less than 70 bytes for each", () => {
  const cache = new KeyCache(PREFIX.length, 512 * MIB);

  expect(filled(cache, 200_000).length).toBeGreaterThan(198_000);
  expect(cache.bytes).toBeLessThan(70 * 200_000);
});

test("drops the oldest keys when it has reached its limit", () => {
  const cache = new KeyCache(PREFIX.length, 3 * MIB);

  const kept = filled(cache, 200_000);

  expect(cache.bytes).toBe(3 * MIB);
  expect(kept.length).toBeGreaterThan(95_000);
  expect(kept.filter((at) => at >= 180_000)).toHaveLength(20_000);
});

test("a row that was found does not change when the cache does", () => {
  const cache = new KeyCache(0, MIB);
  cache.set(KEY.set("a"), Uint8Array.of(1));
  const found = cache.find(KEY.set("a"));

  cache.set(KEY.set("a"), Uint8Array.of(2));
  for (let at = 0; at < 10_000; at++) cache.find(KEY.set("a"));

  expect(found).toEqual(Uint8Array.of(1));
});
