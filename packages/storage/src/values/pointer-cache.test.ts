import * as fc from "fast-check";
import { expect, test } from "vitest";
import { PointerCache } from "./pointer-cache.ts";
import type { ValuePointer } from "./value-pointer.ts";

function pointerTo(file: number): ValuePointer {
  return {
    file,
    offset: 2,
    recordBytes: 3,
    crc: 0xffff_ffff,
    start: 5,
    valueBytes: 6,
    liveBytes: 7,
  };
}

test("a lookup returns the latest pointer of its own key, or nothing", async () => {
  const key = fc.string({ unit: fc.constantFrom("\0", "\xff"), maxLength: 4 });
  const long = key.map((end) => "k".repeat(21) + end);
  const changes = fc.array(fc.tuple(fc.oneof(key, long), fc.option(fc.nat())), {
    size: "large",
  });
  await fc.assert(
    fc.property(fc.constantFrom(0, 1_000, 1_000_000), changes, (bytesMax, batches) => {
      const cache = new PointerCache(bytesMax);
      const model = new Map<string, ValuePointer | undefined>();
      for (const [changed, file] of batches) {
        cache.invalidate(changed);
        cache.endBatch();
        model.set(changed, file === null ? undefined : pointerTo(file));
        if (file !== null) cache.set(changed, pointerTo(file));
      }
      for (const [name, pointer] of model) expect(cache.get(name) ?? pointer).toEqual(pointer);
    }),
  );
});

test("a pointer that is read during a batch is not cached", () => {
  const cache = new PointerCache(1_000);

  cache.invalidate("k");
  cache.set("k", pointerTo(1));
  cache.endBatch();

  expect(cache.get("k")).toBeUndefined();
});

test("the cache grows with its use, up to its limit", () => {
  const keys = Array.from({ length: 10_000 }, (_, at) => `v${at}`);
  const cachedWith = (bytesMax: number): number => {
    const cache = new PointerCache(bytesMax);
    for (const key of keys) cache.set(key, pointerTo(1));
    return keys.filter((key) => cache.get(key) !== undefined).length;
  };

  expect(cachedWith(16_000_000)).toBeGreaterThan(8_000);
  expect(cachedWith(52_000)).toBeLessThanOrEqual(1_000);
});
