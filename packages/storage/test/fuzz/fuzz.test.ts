import { runFuzz } from "@holdfast/base/fuzz";
import { test } from "vitest";
import { CHECKPOINT_TARGETS } from "./checkpoint.fuzz.ts";
import { LOG_TARGETS } from "./log.fuzz.ts";
import { SNAPSHOT_TARGETS } from "./snapshot.fuzz.ts";
import { STATE_TARGETS } from "./state.fuzz.ts";
import { VALUE_TARGETS } from "./values.fuzz.ts";

const SEED = 1;

test.for([
  ...CHECKPOINT_TARGETS,
  ...LOG_TARGETS,
  ...SNAPSHOT_TARGETS,
  ...STATE_TARGETS,
  ...VALUE_TARGETS,
])("$name", async (target) => {
  await runFuzz(target, {
    seed: SEED,
    inputCount: target.inputCount,
    now: () => performance.now(),
    peakBytes: () => process.resourceUsage().maxRSS * 1024,
  });
});
