import { beforeAll, expect, test } from "vitest";
import { sharedCluster } from "../support/shared-cluster.ts";
import { show } from "../support/show.ts";
import { type LoadReport, loadCluster } from "./loaded-cluster.ts";

const MIB = 1024 * 1024;
const cluster = sharedCluster();

let report: LoadReport;
beforeAll(async () => {
  await using client = await cluster().connect();
  report = await loadCluster(cluster(), client, { inFlight: 1024, forMs: 60_000 });
  show("a minute of 1,024 puts in flight", {
    writesPerSecond: Math.round(report.acknowledged / 60),
    failed: report.failed,
    nodes: report.nodes.map(({ id, eventLoopDelayP99Ms, residentBytes }) => ({
      id,
      eventLoopDelayP99Ms,
      residentMiB: residentBytes.map((bytes) => Math.round(bytes / MIB)),
    })),
  });
});

test("in a minute with 1,024 puts in flight, none fails", () => {
  expect(report.failed).toBe(0);
});

test("in a minute of load, the p99 delay of every node's event loop is below 50 ms", () => {
  for (const { eventLoopDelayP99Ms } of report.nodes) expect(eventLoopDelayP99Ms).toBeLessThan(50);
});

test("in a minute of load, there is no election", () => {
  for (const { terms } of report.nodes) expect(terms[1]).toBe(terms[0]);
});

test("in a minute of load, memory grows by at most 64 MiB from the second quarter to the last", () => {
  for (const { residentBytes } of report.nodes) {
    expect(residentBytes[1] - residentBytes[0]).toBeLessThan(64 * MIB);
  }
});
