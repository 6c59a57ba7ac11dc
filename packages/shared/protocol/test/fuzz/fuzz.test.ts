import { runFuzz } from "@holdfast/base/fuzz";
import { test } from "vitest";
import { CODEC_TARGETS } from "./codecs.fuzz.ts";
import { KV_TARGETS } from "./kv-requests.fuzz.ts";

const SEED = 1;

test.for([...CODEC_TARGETS, ...KV_TARGETS])("$name", async (target) => {
  await runFuzz(target, {
    seed: SEED,
    inputCount: target.inputCount,
    now: () => performance.now(),
    peakBytes: () => process.resourceUsage().maxRSS * 1024,
  });
});
