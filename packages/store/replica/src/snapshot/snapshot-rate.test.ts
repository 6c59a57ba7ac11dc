import { expect, test } from "vitest";
import { ManualTime } from "../../test/manual-time.ts";
import { SnapshotRate, YIELDING_BYTES_PER_SECOND } from "./snapshot-rate.ts";

test("snapshots yield only while clients are active, and a configured rate always applies", async () => {
  const time = new ManualTime();
  const options = { snapshotBytesPerSecond: 0 };
  const rate = new SnapshotRate(time, options);
  const rates = [];
  // The first requests came before the transfer, and the single one is a probe.
  for (const requests of [1000, 1, 50, 0]) {
    rate.requests += requests;
    await time.advance(300);
    rates.push(rate.rowBytesPerSecond());
  }
  options.snapshotBytesPerSecond = 7;

  expect(rates).toEqual([Infinity, Infinity, YIELDING_BYTES_PER_SECOND, Infinity]);
  expect(rate.rowBytesPerSecond()).toBe(7);
});
