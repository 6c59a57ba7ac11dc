import { runFuzz } from "@holdfast/base/fuzz";
import { test } from "vitest";
import { BACKUP_TARGETS } from "./backup.fuzz.ts";

const SEED = 1;

test.for(BACKUP_TARGETS)("$name", async (target) => {
  await runFuzz(target, {
    seed: SEED,
    inputCount: target.inputCount,
    now: () => performance.now(),
    peakBytes: () => process.resourceUsage().maxRSS * 1024,
  });
});
