import { expect, test } from "vitest";
import { DurationCounts } from "./duration-counts.ts";

test("a bucket includes its upper bound, and the last one has no bound", () => {
  const durations = new DurationCounts([1, 2]);

  for (const seconds of [0, 1, 1.5, 2, 2.5, 100, 200]) durations.add(seconds);

  expect([...durations.counts]).toEqual([2, 2, 3]);
  expect(durations.seconds).toBe(307);
});
