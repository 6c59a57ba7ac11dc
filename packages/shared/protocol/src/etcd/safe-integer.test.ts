import { expect, test } from "vitest";
import {
  bigintOf,
  lowerBoundOf,
  revisionOf,
  upperBoundOf,
  wholeNumberOf,
  wireNumber,
} from "./safe-integer.ts";

const INT64_MAX = "9223372036854775807";
const INT64_MIN = "-9223372036854775808";

test("keeps the sign and all digits of a revision up to 2^53 - 1", () => {
  const given = ["0", "-1", "9007199254740991"];

  expect(given.map(revisionOf)).toEqual([0, -1, Number.MAX_SAFE_INTEGER]);
});

test.each(["9007199254740992", "9007199254740993", INT64_MAX])(
  "revision %s stays a future revision",
  (text) => {
    expect(revisionOf(text)).toBe(Number.MAX_SAFE_INTEGER);
  },
);

test("a large negative revision stays negative", () => {
  expect(revisionOf(INT64_MIN)).toBe(Number.MIN_SAFE_INTEGER);
});

test("a limit above 2^53 - 1 limits nothing", () => {
  expect(wholeNumberOf(INT64_MAX)).toBe(Number.MAX_SAFE_INTEGER);
  expect(wholeNumberOf("-5")).toBe(0);
  expect(wholeNumberOf("7")).toBe(7);
});

test("a negative lower bound includes all revisions but is a bound", () => {
  expect(lowerBoundOf("-1")).toBe(1);
  expect(lowerBoundOf("0")).toBe(0);
  expect(lowerBoundOf("12")).toBe(12);
});

test("a negative upper bound excludes all revisions", () => {
  expect(upperBoundOf("-1")).toBe(1);
  expect(upperBoundOf("0")).toBe(0);
  expect(upperBoundOf("12")).toBe(12);
});

test("lease ids keep all 64 bits", () => {
  expect(bigintOf(INT64_MAX)).toBe(9223372036854775807n);
  expect(wireNumber(bigintOf(INT64_MIN))).toBe(INT64_MIN);
  expect(wireNumber(0n)).toBe(0);
});
