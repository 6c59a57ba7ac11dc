import { reportFigure } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { COLLECTOR_FLAGS, memoryAfterCollection } from "../support/collected-memory.ts";
import { sharedCluster } from "../support/shared-cluster.ts";
import { show } from "../support/show.ts";
import { ManyWatches, writesPerSecond } from "./many-watches.ts";

const WATCHES = 10_000;
const LOAD = { count: 40_000, inFlight: 256 };
/**
 * The share of the rate without watches that must remain. Equal runs differ too, because of other
 * load on this machine.
 */
const RATE_SHARE_MIN = 0.8;

const cluster = sharedCluster({ nodeFlags: COLLECTOR_FLAGS });

test("each of 10,000 watches receives its events", async () => {
  await writesPerSecond(cluster(), LOAD);
  const memoryBefore = await memoryAfterCollection(cluster());
  const without = [await writesPerSecond(cluster(), LOAD), await writesPerSecond(cluster(), LOAD)];

  await using watches = await ManyWatches.start(cluster(), WATCHES, (at) => `watched/${at}`);
  const withWatches = [
    await writesPerSecond(cluster(), LOAD),
    await writesPerSecond(cluster(), LOAD),
  ];
  const memoryAfter = await memoryAfterCollection(cluster());
  await using client = await cluster().connect();
  const keys = Array.from({ length: WATCHES }, (_, at) => `watched/${at}`);
  await Promise.all(keys.map((key) => client.put(key, "1", { timeoutMs: 30_000 })));
  await watches.untilReceived(WATCHES);

  const liveMiB = (memory: typeof memoryAfter) =>
    memory.map(({ liveBytes }) => Math.round(liveBytes / 1024 ** 2));
  show("10,000 watches", {
    writesPerSecond: { without: without.map(Math.round), withWatches: withWatches.map(Math.round) },
    liveMiB: { before: liveMiB(memoryBefore), after: liveMiB(memoryAfter) },
  });
  expect(watches.received.size).toBe(WATCHES);
  expect(new Set(watches.received.values())).toEqual(new Set([1]));
  const share = Math.max(...withWatches) / Math.max(...without);
  reportFigure("rate of writes beside 10,000 watches, ratio", share, { above: RATE_SHARE_MIN });
});
