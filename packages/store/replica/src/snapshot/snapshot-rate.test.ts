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

test("checkpoints go as fast as the usual p99 of commits allows", async () => {
  const time = new ManualTime();
  const rate = new SnapshotRate(time, { snapshotBytesPerSecond: 0 });
  /** Commits at 50 per second. Returns the mean rate, as a multiple of the lowest one. */
  const run = async (latencyAt: (factor: number) => number, isSending = true) => {
    let sum = 0;
    for (let commits = 0; commits < 1_000; commits++) {
      rate.requests += 5;
      const factor = isSending ? rate.checkpointBytesPerSecond() / YIELDING_BYTES_PER_SECOND : 0;
      rate.measured("commit", latencyAt(factor), time.now());
      sum += factor;
      await time.advance(20);
    }
    return sum / 1_000;
  };
  await run(() => 40, false);

  expect(await run(() => 50)).toBeGreaterThan(30);
  expect(await run((factor) => (factor > 8 ? 90 : 50))).toBeCloseTo(6, 0);
  expect(await run(() => 90)).toBeCloseTo(1, 1);
});

test("at most one commit in 100 is slow, from the start of a transfer", async () => {
  const time = new ManualTime();
  const rate = new SnapshotRate(time, { snapshotBytesPerSecond: 0 });
  rate.rowBytesPerSecond();
  rate.measured("commit", 5, time.now());
  let slow = 0;
  for (let commits = 1; commits <= 1_000; commits++) {
    rate.requests += 5;
    const isSlow = rate.checkpointBytesPerSecond() >= 2 * YIELDING_BYTES_PER_SECOND;
    rate.measured("commit", isSlow ? 90 : 5, time.now());
    await time.advance(20);
    slow += Number(isSlow);
    expect(slow).toBeLessThanOrEqual(commits / 100);
  }
  expect(slow).toBeGreaterThan(5);
});

test("a stall that delays several commits keeps the rate low until they are one in 100", async () => {
  const time = new ManualTime();
  const rate = new SnapshotRate(time, { snapshotBytesPerSecond: 0 });
  const commit = async (count: number, ms: number): Promise<number> => {
    for (let left = count; left > 0; left--) {
      rate.requests += 5;
      rate.checkpointBytesPerSecond();
      rate.measured("commit", ms, time.now());
      await time.advance(20);
    }
    return rate.checkpointBytesPerSecond() / YIELDING_BYTES_PER_SECOND;
  };
  await commit(3, 90);

  expect(await commit(290, 5)).toBe(1);
  expect(await commit(110, 5)).toBeGreaterThan(2);
});

test("many fast reads do not hide slow commits", async () => {
  const time = new ManualTime();
  const rate = new SnapshotRate(time, { snapshotBytesPerSecond: 0 });
  rate.rowBytesPerSecond();
  let slow = 0;
  for (let commits = 0; commits < 1_000; commits++) {
    rate.requests += 121;
    const isSlow = commits > 0 && rate.checkpointBytesPerSecond() > 2 * YIELDING_BYTES_PER_SECOND;
    slow += Number(isSlow);
    rate.measured("commit", isSlow ? 200 : 5, time.now());
    for (let reads = 0; reads < 120; reads++) rate.measured("read", 1, time.now());
    await time.advance(100);
  }

  expect(slow).toBeLessThanOrEqual(10);
});

test("requests without a measured latency do not hold the rate down, nor does a probe", async () => {
  const time = new ManualTime();
  const rate = new SnapshotRate(time, { snapshotBytesPerSecond: 0 });
  rate.checkpointBytesPerSecond();
  rate.measured("read", 90, time.now());
  rate.requests += 30;
  await time.advance(300);

  expect(rate.checkpointBytesPerSecond()).toBe(16 * YIELDING_BYTES_PER_SECOND);
});
