import { GCProfiler } from "node:v8";
import { expect, test } from "vitest";
import { StreamGarbage } from "./stream-garbage.ts";

test("a stream causes about one collection for every 2 MiB, not one for every message", () => {
  const garbage = new StreamGarbage(2 * 1024 * 1024);
  const profiler = new GCProfiler();
  profiler.start();

  for (let messages = 0; messages < 640; messages++) garbage.count(32 * 1024);

  const minor = profiler.stop().statistics.filter(({ gcType }) => gcType === "Scavenge");
  expect(minor.length).toBeGreaterThanOrEqual(10);
  // V8 may add collections of its own.
  expect(minor.length).toBeLessThan(20);
});
