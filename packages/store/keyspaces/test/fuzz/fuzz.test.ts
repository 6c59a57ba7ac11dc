import { runFuzz } from "@holdfast/base/fuzz";
import { test } from "vitest";
import { KEYSPACE_TARGETS } from "./keyspaces.fuzz.ts";

test.for(KEYSPACE_TARGETS)("$name", async (target) => {
  await runFuzz(target, {
    seed: 1,
    inputCount: target.inputCount,
    now: () => performance.now(),
    peakBytes: () => process.resourceUsage().maxRSS * 1024,
  });
});
