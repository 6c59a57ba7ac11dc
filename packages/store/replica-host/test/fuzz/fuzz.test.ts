import { runFuzz } from "@holdfast/base/fuzz";
import { test } from "vitest";
import { PROBE_TARGETS } from "./probes.fuzz.ts";

const SEED = 1;

test.for(PROBE_TARGETS)("$name", async (target) => {
  await runFuzz(target, {
    seed: SEED,
    inputCount: target.inputCount,
    now: () => performance.now(),
    peakBytes: () => process.resourceUsage().maxRSS * 1024,
  });
});
