import { runFuzz } from "@holdfast/base/fuzz";
import { test } from "vitest";
import { REVOCATION_TARGETS } from "./revocation-list.fuzz.ts";

const SEED = 1;

test.for(REVOCATION_TARGETS)("$name", async (target) => {
  await runFuzz(target, {
    seed: SEED,
    inputCount: target.inputCount,
    now: () => performance.now(),
    peakBytes: () => process.resourceUsage().maxRSS * 1024,
  });
});
