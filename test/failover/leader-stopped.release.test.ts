import { KeyWorkload, longestGapMs, recordHistory, UniqueWrites } from "@holdfast/chaos";
import { reportFigure } from "@holdfast/testkit";
import type { NodeProcess } from "holdfast/testing";
import { beforeAll, describe, expect, test } from "vitest";
import { expectLinearizable } from "../support/history-checks.ts";
import { repair, sharedCluster } from "../support/shared-cluster.ts";

/** The default value. */
const ELECTION_TIMEOUT_MS = 1000;
const STOPS_WITHIN_MS = 3000;
const cluster = sharedCluster();

describe("SIGTERM to the leader during writes", () => {
  const history = recordHistory();
  const writes = new UniqueWrites("leader-stopped/", { history });
  let stopped: NodeProcess;
  let status: unknown;
  let stoppedAfterMs: number;
  let gapMs: number;
  let lost: readonly string[];
  beforeAll(async () => {
    await using contended = new KeyWorkload("contended/", history);
    stopped = await cluster().leader();
    await writes.addSdk(cluster(), 3);
    await contended.addSdk(cluster(), 2);
    for (const node of cluster().others(stopped)) {
      writes.addEtcd(node, 2);
      contended.addEtcd(node, 1);
    }
    await writes.untilMore(200);
    const since = performance.now();
    status = await stopped.stop();
    stoppedAfterMs = performance.now() - since;
    await writes.untilMore(200);
    gapMs = longestGapMs(writes, since, performance.now());
    await Promise.all([writes.stop(), contended.stop()]);
    await repair(cluster());
    await using client = await cluster().connect();
    await contended.stopAndReadKeys(client);
    lost = await writes.lost(client);
  });

  test("the leader transfers leadership before it stops", async () => {
    const log = (await stopped.logged()).map(({ code }) => code);

    expect(log).toContain("leadership-transferred");
    expect(log.indexOf("leadership-transferred")).toBeLessThan(log.indexOf("node-stopped"));
    expect(status).toEqual({ code: 0, signal: undefined });
    reportFigure("stop of a leader, ms", stoppedAfterMs, { below: STOPS_WITHIN_MS });
    reportFigure("pause of writes while the leader stops, ms", gapMs, {
      below: ELECTION_TIMEOUT_MS / 2,
    });
  });

  test("no write fails or is lost, and the history is linearizable", () => {
    expect(writes.failed).toEqual([]);
    expect(lost).toEqual([]);
    expectLinearizable(history, { atLeast: 600 });
  });
});

test("a leader without followers stops in time", async () => {
  const leader = await cluster().leader();
  await Promise.all(
    cluster()
      .others(leader)
      .map((node) => node.kill()),
  );
  const since = performance.now();

  const status = await leader.stop();

  expect(status).toEqual({ code: 0, signal: undefined });
  expect(performance.now() - since).toBeLessThan(STOPS_WITHIN_MS);
});
