import { KeyWorkload, recordHistory, UniqueWrites } from "@holdfast/chaos";
import { expect, test } from "vitest";
import { expectLinearizable } from "../support/history-checks.ts";
import { repair, sharedCluster, untilAllCaughtUp } from "../support/shared-cluster.ts";
import { members, untilVoter, voterNames } from "./operator.ts";

/** Limited, because other tests run on this machine. */
const LOAD = { perSecond: 100 };
const cluster = sharedCluster();

test("a wiped node rejoins automatically, and the cluster then survives the loss of another node", async () => {
  const history = recordHistory();
  await using writes = new UniqueWrites("wiped/", { history, ...LOAD });
  await using contended = new KeyWorkload("contended/", history, LOAD);
  await writes.addSdk(cluster(), 2);
  await contended.addSdk(cluster(), 2);
  await writes.untilMore(200);
  const leader = await cluster().leader();
  const [wiped, follower] = cluster().others(leader);
  if (wiped === undefined || follower === undefined) throw new Error("there are no three nodes");
  const before = (await members(cluster())).find(({ name }) => name === wiped.id);

  await wiped.kill();
  await wiped.wipe();
  await wiped.start();

  const after = await untilVoter(cluster(), wiped);
  expect(after.id).not.toBe(before?.id);
  expect(await voterNames(cluster())).toEqual(["n1", "n2", "n3"]);
  await follower.kill();
  // These writes need the wiped node for a majority.
  await writes.untilMore(200);
  await contended.untilMore(50);
  await Promise.all([writes.stop(), contended.stop()]);
  await repair(cluster());
  await untilAllCaughtUp(cluster());
  await using client = await cluster().connect();
  await contended.stopAndReadKeys(client);
  expect(await writes.lost(client)).toEqual([]);
  expect(writes.failed).toEqual([]);
  expectLinearizable(history, { atLeast: 500 });
});
