import { reportFigure } from "@holdfast/testkit";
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

test("measures the delay of each node's event loop", () => {
  for (const { eventLoopDelayP99Ms } of report.nodes)
    reportFigure("p99 delay in a minute of load, ms", eventLoopDelayP99Ms, { below: 50 });
});

test("in a minute of load, there is no election", () => {
  for (const { terms } of report.nodes) expect(terms[1]).toBe(terms[0]);
});

test("measures the growth of memory from the second quarter of the minute to the last", () => {
  for (const { residentBytes } of report.nodes) {
    const grownMiB = (residentBytes[1] - residentBytes[0]) / MIB;
    reportFigure("growth of memory in a minute of load, MiB", grownMiB, { below: 64 });
  }
});
