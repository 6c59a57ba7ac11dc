import { runFuzz } from "@holdfast/base/fuzz";
import { test } from "vitest";
import { ETCD_FLAG_TARGETS } from "./etcd-flags.fuzz.ts";

const SEED = 1;

test.for(ETCD_FLAG_TARGETS)("$name", async (target) => {
  await runFuzz(target, {
    seed: SEED,
    inputCount: target.inputCount,
    now: () => performance.now(),
    peakBytes: () => process.resourceUsage().maxRSS * 1024,
  });
});
