import type { Holdfast } from "@holdfast/client";
import { eventually, type NodeProcess, reportFigure } from "@holdfast/testkit";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { sharedCluster, untilAllCaughtUp } from "../support/shared-cluster.ts";
import { show } from "../support/show.ts";
import { PROBE_FLAGS } from "./event-loop-delays.ts";
import {
  connectForLargeWork,
  fill,
  largeWork,
  type WorkReport,
  whileWriting,
} from "./large-work.ts";

const KEYS = 1_000_000;
const CATCH_UP_MS_MAX = 300_000;
const cluster = sharedCluster({ nodeFlags: PROBE_FLAGS });

let client: Holdfast;
beforeAll(async () => {
  client = await connectForLargeWork(cluster());
  await fill(client, { to: KEYS });
  await untilAllCaughtUp(cluster());
});
afterAll(() => client?.close());

async function applied(node: NodeProcess): Promise<number> {
  const status = await node.status();
  return status.kind === "up" ? status.raftAppliedIndex : 0;
}

async function measured(what: string, run: () => Promise<unknown>): Promise<WorkReport> {
  const report = await whileWriting(cluster(), what, run);
  show(what, report);
  reportFigure(`p99 delay with a million keys during ${what}, ms`, report.delayP99Ms, {
    below: 50,
  });
  return report;
}

function effects({ elections, writes }: WorkReport) {
  return { elections, failures: writes.failures };
}

const NO_EFFECTS = { elections: 0, failures: [] };

describe("with a million keys, while other clients write, no write fails and there is no election during", () => {
  // Created in the test, because the cluster does not exist yet when the tests are defined.
  const work = () => largeWork(cluster(), client, { count: KEYS, ranges: 128 });
  test.each([
    "a range with a limit",
    "a count of all",
    "the newest key of all",
    "a transaction with 128 wide ranges",
    "a compaction and its collection",
    "a hash of all",
    "a deletion of all",
  ])("%s", async (what) => {
    const run = work()[what];
    if (run === undefined) throw new Error(`there is no work ${what}`);

    expect(effects(await measured(what, run))).toEqual(NO_EFFECTS);
  });

  test("the start of a node that has missed a million writes", async () => {
    const leader = await cluster().leader();
    const [node] = cluster().others(leader);
    if (node === undefined) throw new Error("there is no follower");
    await node.kill();
    await fill(client, { to: KEYS });
    const missed = await applied(leader);

    await node.start();
    await eventually(async () => (await node.status()).kind === "up", {
      within: CATCH_UP_MS_MAX,
      what: `${node.id} answers`,
    });
    const report = await measured("a node that catches up", () =>
      eventually(async () => (await applied(node)) >= missed, {
        within: CATCH_UP_MS_MAX,
        what: `${node.id} has applied entry ${missed}`,
      }),
    );

    expect(effects(report)).toEqual(NO_EFFECTS);
  });
});
