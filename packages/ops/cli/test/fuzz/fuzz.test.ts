import { runFuzz } from "@holdfast/base/fuzz";
import { test } from "vitest";
import { KEY_EXPORT_TARGETS } from "./key-export.fuzz.ts";

const SEED = 1;

test.for(KEY_EXPORT_TARGETS)("$name", async (target) => {
  await runFuzz(target, {
    seed: SEED,
    inputCount: target.inputCount,
    now: () => performance.now(),
    peakBytes: () => process.resourceUsage().maxRSS * 1024,
  });
});
