import type { Holdfast } from "@holdfast/client";
import { afterAll, beforeAll, expect, test } from "vitest";
import { sharedCluster } from "../support/shared-cluster.ts";
import { show } from "../support/show.ts";
import { PROBE_FLAGS } from "./event-loop-delays.ts";
import { BIG, fill, largeWork, type WorkReport, whileWriting } from "./large-work.ts";

const KEYS = 50_000;
const cluster = sharedCluster({ nodeFlags: PROBE_FLAGS });

const reports: WorkReport[] = [];
let client: Holdfast;
beforeAll(async () => {
  client = await cluster().connect();
  await fill(client, { to: KEYS });
  const work = largeWork(cluster(), client, { count: KEYS, ranges: 128 });
  for (const [what, run] of Object.entries(work)) {
    const report = await whileWriting(cluster(), what, run);
    show(what, report);
    reports.push(report);
  }
});
afterAll(() => client?.close());

test("no operation on 50,000 keys blocks an event loop or causes an election", () => {
  expect(reports).toHaveLength(7);
  for (const { what, delayP99Ms, elections, writes } of reports) {
    expect(delayP99Ms, what).toBeLessThan(50);
    expect({ elections, failures: writes.failures }, what).toEqual({ elections: 0, failures: [] });
  }
});

test("the deleted keys are gone", async () => {
  expect((await client.range({ prefix: BIG }, { countOnly: true })).count).toBe(0);
});
