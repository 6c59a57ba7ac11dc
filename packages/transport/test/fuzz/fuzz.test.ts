import { runFuzz } from "@holdfast/base/fuzz";
import { test } from "vitest";
import { PEER_DATA_TARGETS } from "./peer-data.fuzz.ts";
import { PEER_FRAME_TARGETS } from "./peer-frame.fuzz.ts";
import { WIRE_TARGETS } from "./wire.fuzz.ts";

const SEED = 1;

test.for([...PEER_DATA_TARGETS, ...PEER_FRAME_TARGETS, ...WIRE_TARGETS])(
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
