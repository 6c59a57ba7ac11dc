import { totalmem } from "node:os";
import { expect, test } from "vitest";
import { keyCacheBytesMax } from "./key-cache-size.ts";

test("the key cache gets the configured size, but at most a quarter of the memory", () => {
  expect([0, 100, 250, 251].map((bytes) => keyCacheBytesMax(bytes, 1_000))).toEqual([
    0, 100, 250, 250,
  ]);
  expect(keyCacheBytesMax(Number.MAX_SAFE_INTEGER)).toBeLessThanOrEqual(totalmem() / 4);
  expect(keyCacheBytesMax(1024)).toBe(1024);
});
