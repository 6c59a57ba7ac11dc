import { expect, test } from "vitest";
import { epochMsOf } from "./epoch-ms.ts";

test.each([
  ["1970-01-01T01:00:01+01:00", 1_000],
  ["1970-01-01T00:00:00.123456789012Z", 123],
  ["1970-01-01T00:00:60Z", 59_000],
  ["2026-02-30T00:00:00Z", undefined],
  ["2026-02-01T24:00:00Z", undefined],
])("%s is read as RFC 3339 defines it", (text, ms) => {
  expect(epochMsOf(text)).toBe(ms);
});
