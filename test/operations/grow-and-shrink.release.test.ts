import { KeyWorkload, longestGapMs, recordHistory, UniqueWrites } from "@holdfast/chaos";
import { reportFigure } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { expectLinearizable } from "../support/history-checks.ts";
import { sharedCluster, untilAllCaughtUp } from "../support/shared-cluster.ts";
import { join, operate, untilRemoved, voterNames } from "./operator.ts";

/** The default value. No node fails in this test. */
const ELECTION_TIMEOUT_MS = 1000;
/** For busy machines. Otherwise the test takes a fraction of it. */
const TEST_MS_MAX = 120_000;
/** Limited, because other tests run on this machine. */
const LOAD = { perSecond: 100 };
const cluster = sharedCluster();

test(
  "a cluster grows from three nodes to five and shrinks again under load, also when its leader is removed",
  async () => {
    const history = recordHistory();
    await using writes = new UniqueWrites("resized/", { history, ...LOAD });
    await using contended = new KeyWorkload("contended/", history, LOAD);
    // Few clients, because five nodes share this machine.
    await writes.addSdk(cluster(), 1);
    await contended.addSdk(cluster(), 1);
    writes.addEtcd(cluster().node("n2"), 1);
    contended.addEtcd(cluster().node("n3"), 1);
    await writes.untilMore(200);

    await join(cluster());
    const five = await join(cluster());
    expect(await voterNames(cluster())).toEqual(["n1", "n2", "n3", "n4", "n5"]);
    await writes.untilMore(200);
    const grown = performance.now();

    const first = cluster().node("n1");
    await operate(cluster(), "member", "move-leader", "n1");
    for (const node of [first, five]) {
      await operate(cluster(), "member", "remove", node.id);
      await untilRemoved(node, ELECTION_TIMEOUT_MS);
    }
    await writes.untilMore(200);
    const shrunk = performance.now();
    await Promise.all([writes.stop(), contended.stop()]);
    for (const node of [first, five]) await cluster().dropNode(node);

    expect(await voterNames(cluster())).toEqual(["n2", "n3", "n4"]);
    await untilAllCaughtUp(cluster());
    await using client = await cluster().connect();
    await contended.stopAndReadKeys(client);
    expect(await writes.lost(client)).toEqual([]);
    expect(writes.failed).toEqual([]);
    reportFigure(
      "pause of writes while a cluster shrinks, ms",
      longestGapMs(writes, grown, shrunk),
      { below: ELECTION_TIMEOUT_MS / 2 },
    );
    expectLinearizable(history, { atLeast: 700 });
  },
  TEST_MS_MAX,
);

test("a node that is removed while it is down notices it when it starts", async () => {
  const leader = await cluster().leader();
  const [down] = cluster().others(leader);
  if (down === undefined) throw new Error("there is no other node");
  await down.kill();
  await operate(cluster(), "member", "remove", down.id);

  await down.start();

  expect(await untilRemoved(down, 10_000)).toMatchInlineSnapshot(
    `"this node was removed from its cluster: stop it, and keep its directory until holdfast status reports HEALTHY"`,
  );
  await cluster().dropNode(down);
});
