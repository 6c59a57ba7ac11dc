import { expect, test } from "vitest";
import { ManualTime } from "../../test/manual-time.ts";
import { SnapshotRate, YIELDING_BYTES_PER_SECOND } from "./snapshot-rate.ts";

test("backups yield only while clients are active, and a configured rate always applies", async () => {
  const time = new ManualTime();
  const options = { snapshotBytesPerSecond: 0 };
  const rate = new SnapshotRate(time, options);
  const rates = [];
  // The first requests came before the transfer, and the single one is a probe.
  for (const requests of [1000, 1, 50, 0]) {
    rate.requests += requests;
    await time.advance(300);
    rates.push(rate.backupBytesPerSecond());
  }
  options.snapshotBytesPerSecond = 7;

  expect(rates).toEqual([Infinity, Infinity, YIELDING_BYTES_PER_SECOND, Infinity]);
  expect(rate.backupBytesPerSecond()).toBe(7);
  expect(rate.transferBytesPerSecond()).toBe(7);
});

/** A leader with active clients, which has measured commits of `usualMs` before a transfer. */
async function leaderWith(usualMs: number) {
  const time = new ManualTime();
  const rate = new SnapshotRate(time, { snapshotBytesPerSecond: 0 });
  rate.measured("commit", usualMs, time.now());
  rate.backupBytesPerSecond();
  /** Commits at 50 per second. Returns the rate before each, as a multiple of the lowest one. */
  const commit = async (count: number, latencyAt: (factor: number) => number, reads = 0) => {
    const factors: number[] = [];
    while (factors.length < count) {
      rate.requests += 5;
      const factor = rate.transferBytesPerSecond() / YIELDING_BYTES_PER_SECOND;
      factors.push(factor);
      rate.measured("commit", latencyAt(factor), time.now());
      for (let left = reads; left > 0; left--) rate.measured("read", 1, time.now());
      await time.advance(20);
    }
    return factors;
  };
  return { time, rate, commit };
}

test.for([
  { usualMs: 5, ms: 50, factor: Infinity },
  { usualMs: 5, ms: 51, factor: 1 },
  { usualMs: 40, ms: 80, factor: Infinity },
  { usualMs: 40, ms: 81, factor: 1 },
])(
  "a transfer starts at full speed, and goes on at $factor times the lowest rate if commits take $ms ms instead of $usualMs",
  async ({ usualMs, ms, factor }) => {
    const { commit } = await leaderWith(usualMs);

    const factors = await commit(10, () => ms);

    expect([factors[0], factors.at(-1)]).toEqual([Infinity, factor]);
  },
);

test("fewer than one slow commit in 100 do not slow a transfer", async () => {
  const { commit } = await leaderWith(5);
  let commits = 0;

  const factors = await commit(1_000, () => (commits++ % 101 === 0 ? 900 : 5));

  expect(new Set(factors)).toEqual(new Set([Infinity]));
});

test.for([0, 120])(
  "a transfer finds the rate at which one commit in 100 is slow, beside %i fast reads for each",
  async (reads) => {
    const { commit } = await leaderWith(5);
    const latencyAt = (factor: number): number => (factor > 8 ? 90 : 5);
    await commit(10, latencyAt, reads);

    const factors = await commit(1_000, latencyAt, reads);

    expect(factors.filter((factor) => factor > 8)).toHaveLength(10);
    expect(Math.min(...factors)).toBeGreaterThan(3.9);
  },
);

test("a transfer returns to full speed after a stall, however long", async () => {
  const { commit } = await leaderWith(5);
  await commit(100, () => 900);

  const factors = await commit(600, () => 5);

  expect([factors[0], factors.at(-1)]).toEqual([1, Infinity]);
});

test("old latencies do not hold the rate down", async () => {
  const { time, commit } = await leaderWith(5);
  await commit(10, () => 900);

  await time.advance(2_000);

  expect(await commit(2, () => 5)).toEqual([Infinity, Infinity]);
});

test("slow probes do not slow a transfer", async () => {
  const { time, rate } = await leaderWith(5);

  for (let probes = 0; probes < 10; probes++) {
    expect(rate.transferBytesPerSecond()).toBe(Infinity);
    rate.requests++;
    rate.measured("read", 90, time.now());
    await time.advance(300);
  }
});

test.for([60, 400])(
  "a transfer slows down for a single client whose requests it delays to %i ms each",
  async (ms) => {
    const { time, rate } = await leaderWith(5);
    const rates = [];

    for (let requests = 0; requests < 20; requests++) {
      for (let waited = 0; waited < ms; waited += 20) {
        rates.push(rate.transferBytesPerSecond());
        await time.advance(20);
      }
      rate.requests++;
      rate.measured("commit", ms, time.now());
    }

    expect(new Set(rates.slice(rates.length / 2))).toEqual(new Set([YIELDING_BYTES_PER_SECOND]));
  },
);
