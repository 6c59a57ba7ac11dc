import { runFuzz } from "@holdfast/base/fuzz";
import { test } from "vitest";
import { HTTP2_TARGETS } from "./header-blocks.fuzz.ts";
import { CLIENT_TARGETS } from "./server-frames.fuzz.ts";

const SEED = 1;

test.for([...HTTP2_TARGETS, ...CLIENT_TARGETS])("$name", async (target) => {
  await runFuzz(target, {
    seed: SEED,
    inputCount: target.inputCount,
    now: () => performance.now(),
    peakBytes: () => process.resourceUsage().maxRSS * 1024,
  });
});
