import { SeededRandom } from "@holdfast/base";
import { expect, test } from "vitest";
import { pauseNodes } from "../performance/pauses/pause-nodes.ts";
import { sharedCluster } from "../support/shared-cluster.ts";

const cluster = sharedCluster();

/** `npm run bench -- resume` runs this for any length of time. */
test("nodes answer again after pauses of more than 20 s, also the leader", async () => {
  const { pauses, puts, failures } = await pauseNodes(cluster(), {
    forMs: 45_000,
    shortestMs: 20_000,
    longestMs: 24_000,
    answerWithinMs: 10_000,
    random: new SeededRandom(1),
  });

  expect(failures).toEqual([]);
  expect(pauses).toBeGreaterThan(1);
  expect(puts).toBeGreaterThan(0);
}, 180_000);
