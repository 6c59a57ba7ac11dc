import { runFuzz } from "@holdfast/base/fuzz";
import { test } from "vitest";
import { ORIGIN_TARGETS } from "./forwarded-headers.fuzz.ts";
import { REVISION_TARGETS } from "./forwarded-responses.fuzz.ts";
import { STEP_TARGETS } from "./forwarded-steps.fuzz.ts";
import { JSON_TARGETS } from "./json-sequence.fuzz.ts";

const SEED = 1;

test.for([...JSON_TARGETS, ...ORIGIN_TARGETS, ...REVISION_TARGETS, ...STEP_TARGETS])(
  "$name",
  async (target) => {
    await runFuzz(target, {
      seed: SEED,
      inputCount: target.inputCount,
      now: () => performance.now(),
      peakBytes: () => process.resourceUsage().maxRSS * 1024,
    });
  },
);
