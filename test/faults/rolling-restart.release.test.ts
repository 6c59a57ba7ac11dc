import { longestGapMs } from "@holdfast/chaos";
import { reportFigure } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { sharedCluster } from "../support/shared-cluster.ts";
import { show } from "../support/show.ts";
import { CheckedLoad, caughtUp } from "./checked-load.ts";

/** A stopping node transfers leadership first. Starting nodes slow down a busy machine. */
const GAP_MS_MAX = 2000;
const cluster = sharedCluster();

test("restarting all nodes one after the other, the leader last, fails no write of SDK clients", async () => {
  await using load = await CheckedLoad.begin("rolling", cluster());
  const leader = await cluster().leader();
  const gapsMs: number[] = [];

  for (const node of [...cluster().others(leader), leader]) {
    const since = performance.now();
    expect(await node.stop()).toEqual({ code: 0, signal: undefined });
    await node.start();
    await caughtUp(cluster(), node, since);
    await load.writes.untilMore(20);
    gapsMs.push(Math.round(longestGapMs(load.writes, since, performance.now())));
  }

  show("rolling restart", { gapsMs });
  for (const gapMs of gapsMs)
    reportFigure("pause of writes in a rolling restart, ms", gapMs, { below: GAP_MS_MAX });
  expect(load.sdkFailures).toEqual([]);
  await load.check({ atLeast: 300 });
});
