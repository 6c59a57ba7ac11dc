import { reportFigure } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { sharedCluster } from "../support/shared-cluster.ts";
import { show } from "../support/show.ts";
import { manyLeases } from "./many-leases.ts";

const LEASES = 50_000;
const cluster = sharedCluster();

test("50,000 leases with the same deadline all expire, and cause no election", async () => {
  const report = await manyLeases(cluster(), LEASES);

  show("50,000 leases", report);
  expect(report).toMatchObject({ alive: LEASES, early: 0, keysLeft: 0 });
  for (const ms of report.lateMs)
    reportFigure("p99 delay while 50,000 leases expire, ms", ms, { below: 50 });
  expect(report.terms[1]).toBe(report.terms[0]);
});
