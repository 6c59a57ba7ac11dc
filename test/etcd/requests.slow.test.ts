import { beforeEach, expect, test } from "vitest";
import { requireTool } from "../support/require-tool.ts";
import { compareRequests } from "./compare-requests.ts";
import { compareUsers } from "./compare-users.ts";
import { compareWatches } from "./compare-watches.ts";
import { describeReport } from "./describe-report.ts";
import { hasPinnedEtcd } from "./etcd-tools.ts";
import { startPair } from "./stores/store-pair.ts";

/** `npm run test:soak` makes more requests. `npm run compare` makes any number. */
const IS_SOAK = process.env["TESTS"] === "soak";
const REQUESTS = IS_SOAK ? 1_200 : 400;
const STEPS = IS_SOAK ? 200 : 80;

beforeEach((context) => requireTool("etcd", context));

test("random requests have the same responses as in etcd", async () => {
  await using pair = await startPair(1);

  const report = await compareRequests(pair, { seed: 20_260, requests: REQUESTS });

  expect(report.differences, describeReport(report)).toEqual([]);
  expect(report.codes.get("OK")).toBeGreaterThan(REQUESTS / 3);
});

test("random watches receive the same events as in etcd", async () => {
  await using pair = await startPair(1);

  const report = await compareWatches(pair, { seed: 20_261, steps: STEPS });

  expect(report.events).toBeGreaterThan(STEPS / 4);
});

test("random users with random permissions get the same responses as in etcd", async (context) => {
  // Authentication differs between releases of etcd, and Holdfast follows the pinned one.
  context.skip(!hasPinnedEtcd(), "needs the pinned release of etcd: npm run build:etcd");
  await using pair = await startPair(1);

  const report = await compareUsers(pair, { seed: 20_262, requests: 2 * REQUESTS });

  expect(report.differences).toEqual([]);
  expect(report.refused).toBeGreaterThan(REQUESTS / 5);
});
