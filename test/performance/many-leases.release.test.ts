import { expect, test } from "vitest";
import { sharedCluster } from "../support/shared-cluster.ts";
import { show } from "../support/show.ts";
import { manyLeases } from "./many-leases.ts";

/** `npm run test:release` uses 50,000. */
const LEASES = 1_500;
const cluster = sharedCluster();

test("leases with the same deadline all expire, none too early, and cause no election", {
  timeout: 180_000,
}, async () => {
  const report = await manyLeases(cluster(), LEASES);

  show("leases", report);
  expect(report).toMatchObject({ early: 0, keysLeft: 0 });
  expect(report.alive).toBeGreaterThan(LEASES * 0.9);
  expect(report.terms[1]).toBe(report.terms[0]);
});
