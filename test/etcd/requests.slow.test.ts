import { beforeEach, expect, test } from "vitest";
import { enableAuthOnlyIn } from "../support/keyspace-auth.ts";
import { requireTool, whyMissing } from "../support/require-tool.ts";
import { compareRequests } from "./compare-requests.ts";
import { compareUsers } from "./compare-users.ts";
import { compareWatches } from "./compare-watches.ts";
import { describeReport } from "./describe-report.ts";
import { etcdctl, hasPinnedEtcd } from "./etcd-tools.ts";
import { startPair } from "./stores/store-pair.ts";

/** `npm run test:release` makes more requests. `npm run compare` makes any number. */
const IS_RELEASE = process.env["TESTS"] === "release";
const REQUESTS = IS_RELEASE ? 1_200 : 400;
const STEPS = IS_RELEASE ? 200 : 80;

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

test("random users with random permissions get the same responses as in etcd", {
  tags: "release",
}, async (context) => {
  // Authentication differs between releases of etcd, and Holdfast follows the pinned one.
  context.skip(!hasPinnedEtcd(), whyMissing("pinned-etcd"));
  await using pair = await startPair(1);

  const report = await compareUsers(pair, { seed: 20_262, requests: 2 * REQUESTS });

  expect(report.differences).toEqual([]);
  expect(report.rejected).toBeGreaterThan(REQUESTS / 5);
});

test("a forwarded keyspace responds like etcd, and etcdctl reaches it as a bound user", {
  tags: "release",
}, async () => {
  await using pair = await startPair(1, true);

  const report = await compareRequests(pair, { seed: 20_263, requests: REQUESTS / 4 });
  expect(report.differences, describeReport(report)).toEqual([]);

  const users = ["root", "alice"].flatMap((name) => [
    `user add ${name}:secret`,
    `user grant-role ${name} root`,
  ]);
  for (const line of ["put bound yes", ...users]) await etcdctl(pair, line.split(" "));
  await enableAuthOnlyIn("compared", pair.clusters.holdfast.node("n1").client);
  await using store = await pair.clusters.holdfast.connect();
  await store.keyspaces.update("compared", { users: ["alice"] });
  const sharedPort = { endpoints: pair.clusters.holdfast.endpoints.slice(-1) };
  expect(await etcdctl(sharedPort, ["get", "bound", "--user=alice:secret"])).toMatchObject({
    stdout: "bound\nyes\n",
  });
  expect(await etcdctl(sharedPort, ["get", "bound"])).toMatchObject({ code: 0, stdout: "" });
});
