import { expect, test } from "vitest";
import { TokenBucket } from "./token-bucket.ts";

/** Five tokens fit. */
const RATE = { perSecond: 10, savedMs: 500 };

test("a bucket starts full, and a long rest does not make it larger", () => {
  const bucket = new TokenBucket();

  for (const now of [0, 60_000]) {
    bucket.take(4, RATE, now);
    expect(bucket.waitMs(1, RATE, now)).toBe(0);
    bucket.take(1, RATE, now);
    expect(bucket.waitMs(1, RATE, now)).toBe(100);
  }
});

test("a debt shrinks with time", () => {
  const bucket = new TokenBucket();

  bucket.take(25, RATE, 0);

  expect([0, 1500, 3000].map((now) => bucket.waitMs(0, RATE, now))).toEqual([2000, 500, 0]);
});

test("a debt can be limited", () => {
  const bucket = new TokenBucket();

  bucket.take(1e6, { ...RATE, debtMsMax: 3000 }, 0);

  expect(bucket.waitMs(0, RATE, 0)).toBe(3000);
});

test("an infinite rate delays nothing", () => {
  const bucket = new TokenBucket();
  const rate = { perSecond: Number.POSITIVE_INFINITY, savedMs: 0 };

  bucket.take(1e12, rate, 0);

  expect(bucket.waitMs(1, rate, 0)).toBe(0);
});
