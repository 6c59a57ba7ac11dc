import { describe, expect, test } from "vitest";
import { ELECTION_MS, LeaseFixture } from "../../test/lease-fixture.ts";
import { EXPIRIES_IN_FLIGHT_MAX } from "./lease-keeper.ts";
import { CHECKPOINT_MS } from "./lease-policy.ts";

const CHECK_MS = 100;

/** Returns a fixture whose leader has taken over the leases. */
async function keeping(): Promise<LeaseFixture> {
  const fixture = new LeaseFixture();
  await fixture.time.advance(CHECK_MS);
  return fixture;
}

test("has no timer without leases, or while another member leads", async () => {
  const fixture = await keeping();
  expect(fixture.time.timers).toBe(0);
  fixture.grant(7n, 2);
  expect(fixture.time.timers).toBe(1);

  fixture.keeper.stop();
  expect(fixture.time.timers).toBe(0);
  fixture.keeper.start();
  fixture.keeper.start();

  expect(fixture.time.timers).toBe(1);
});

test("does not count the time as a follower as a stall of the process", async () => {
  const fixture = await keeping();
  fixture.grant(7n, 2);
  fixture.keeper.stop();
  await fixture.time.advance(60_000);
  fixture.ledTerm = 2;
  fixture.noop(2);
  fixture.keeper.start();
  await fixture.time.advance(CHECK_MS);

  await fixture.time.advance(2_000 + ELECTION_MS - 1);
  expect(fixture.has(7n)).toBe(true);
  await fixture.time.advance(CHECK_MS);

  expect(fixture.has(7n)).toBe(false);
});

describe("a leader", () => {
  test("ends a lease when it has expired, and not before", async () => {
    const fixture = await keeping();
    fixture.grant(7n, 2);

    await fixture.time.advance(1_999);
    expect(fixture.has(7n)).toBe(true);

    await fixture.time.advance(1 + CHECK_MS);
    expect(fixture.has(7n)).toBe(false);
    expect(fixture.keeper.expiredCount).toBe(1);
  });

  test("does not end a lease that is renewed in time", async () => {
    const fixture = await keeping();
    fixture.grant(7n, 2);

    for (let round = 0; round < 20; round++) {
      await fixture.time.advance(1_800);
      fixture.renew(7n);
    }

    expect(fixture.proposed).toEqual([]);
    expect(fixture.keeper.remainingMs(7n)).toBe(2_000);
  });

  test("keeps a lease that is renewed while the proposal to end it is pending", async () => {
    const fixture = await keeping();
    fixture.grant(7n, 2);
    fixture.held = true;
    await fixture.time.advance(2_000 + CHECK_MS);
    expect(fixture.proposed).toHaveLength(1);
    fixture.renew(7n);

    fixture.release();
    await fixture.time.advance(1_000);

    expect(fixture.has(7n)).toBe(true);
    expect(fixture.keeper.expiredCount).toBe(0);
    await fixture.time.advance(1_000 + CHECK_MS);
    expect(fixture.has(7n)).toBe(false);
  });

  test("repeats a proposal that had no effect", async () => {
    const fixture = await keeping();
    fixture.grant(7n, 2);
    fixture.held = true;
    await fixture.time.advance(2_000 + CHECK_MS);
    // In the term of another leader the proposal has no effect.
    const { ledTerm } = fixture;
    fixture.ledTerm = 9;
    fixture.release();
    await fixture.time.runDeferred();
    expect(fixture.has(7n)).toBe(true);
    fixture.ledTerm = ledTerm;

    fixture.noop(1);
    await fixture.time.advance(2_000 + ELECTION_MS + 2 * CHECK_MS);

    expect(fixture.has(7n)).toBe(false);
  });

  test("ends no leases while an alarm forbids it, and ends them after the alarm", async () => {
    const fixture = await keeping();
    fixture.grant(7n, 2);
    const corrupt = { member: 3n, kind: "corrupt" } as const;
    fixture.apply({ kind: "alarm", action: "activate", alarm: corrupt });

    await fixture.time.advance(60_000);
    expect(fixture.proposed).toEqual([]);
    expect(fixture.keeper.remainingMs(7n)).toBe(0);
    fixture.apply({ kind: "alarm", action: "deactivate", alarm: corrupt });
    await fixture.time.advance(CHECK_MS);

    expect(fixture.has(7n)).toBe(false);
  });

  test("ends many leases in limited batches, each as soon as the one before is applied", async () => {
    const fixture = await keeping();
    for (let id = 1n; id <= 3_000n; id++) fixture.grant(id, 2);

    fixture.held = true;
    await fixture.time.advance(5_000);
    expect(fixture.proposed.length).toBe(EXPIRIES_IN_FLIGHT_MAX);
    fixture.release();
    await fixture.time.advance(1);
    expect(fixture.machine.leases.count).toBe(0);
  });

  test("that was suspended for longer than a TTL gives the client time to renew", async () => {
    const fixture = await keeping();
    fixture.grant(7n, 2);
    await fixture.time.advance(1_900);

    fixture.time.stall(60_000);
    await fixture.time.advance(400);
    expect(fixture.proposed).toEqual([]);
    fixture.renew(7n);
    await fixture.time.advance(1_500);
    expect(fixture.has(7n)).toBe(true);

    await fixture.time.advance(1_200);
    expect(fixture.has(7n)).toBe(false);
  });

  test("records the remaining time of long leases in the log", async () => {
    const fixture = await keeping();
    fixture.grant(7n, 600);
    fixture.grant(8n, 10_000);
    fixture.grant(9n, 60);

    await fixture.time.advance(CHECKPOINT_MS / 2);
    fixture.renew(8n);
    await fixture.time.advance(CHECKPOINT_MS / 2 - CHECK_MS);
    expect(fixture.machine.leases.find(7n)?.remainingSeconds).toBe(600);
    await fixture.time.advance(2 * CHECK_MS);

    expect(fixture.machine.leases.find(7n)?.remainingSeconds).toBe(540);
    expect(fixture.machine.leases.find(8n)?.remainingSeconds).toBe(10_000);
    await fixture.time.advance(CHECKPOINT_MS);
    expect(fixture.machine.leases.find(7n)?.remainingSeconds).toBeLessThanOrEqual(480);
    expect(fixture.has(9n)).toBe(false);
  });
});

describe("a new leader", () => {
  test("takes over the leases after it has applied an entry of its own term", async () => {
    const fixture = new LeaseFixture();
    fixture.grant(7n, 2);
    fixture.ledTerm = 2;

    await fixture.time.advance(60_000);
    expect(fixture.proposed).toEqual([]);
    expect(fixture.keeper.remainingMs(7n)).toBeUndefined();

    fixture.noop(2);
    await fixture.time.advance(CHECK_MS);
    expect(fixture.keeper.remainingMs(7n)).toBe(2_000 + ELECTION_MS);
  });

  test("gives each lease its remaining time and an election timeout", async () => {
    const fixture = await keeping();
    fixture.grant(7n, 100);
    await fixture.time.advance(CHECKPOINT_MS + 20_000);
    fixture.ledTerm = undefined;
    await fixture.time.advance(CHECK_MS);
    fixture.ledTerm = 2;
    fixture.noop(2);
    await fixture.time.advance(CHECK_MS);

    expect(fixture.keeper.remainingMs(7n)).toBe(40_000 + ELECTION_MS);
    await fixture.time.advance(40_000 + ELECTION_MS - CHECK_MS);
    expect(fixture.has(7n)).toBe(true);
    await fixture.time.advance(2 * CHECK_MS);
    expect(fixture.has(7n)).toBe(false);
  });

  test("takes over many leases without blocking the event loop", async () => {
    const fixture = new LeaseFixture();
    for (let id = 1n; id <= 10_000n; id++) fixture.grant(id, 60);
    const before = fixture.time.iterations;
    fixture.ledTerm = 2;
    fixture.noop(2);

    await fixture.time.advance(CHECK_MS);

    expect(fixture.time.iterations - before).toBeGreaterThanOrEqual(5);
    expect(fixture.keeper.deadlines.size).toBe(10_000);
  });
});

test("a member that no longer leads ends no leases", async () => {
  const fixture = await keeping();
  fixture.grant(7n, 2);
  fixture.ledTerm = undefined;

  await fixture.time.advance(60_000);

  expect(fixture.proposed).toEqual([]);
  expect(fixture.keeper.deadlines.size).toBe(0);
});

describe("a key with a TTL", () => {
  const put = (fixture: LeaseFixture, writtenAtMs: number): bigint => {
    const [key, flags] = [
      Uint8Array.of(fixture.machine.revision),
      { prevKv: false, ignoreValue: false, ignoreLease: false },
    ];
    fixture.apply({
      kind: "put",
      key,
      value: key,
      lease: 0n,
      ...flags,
      ttlSeconds: 30,
      writtenAtMs,
    });
    return [...fixture.machine.leases.all()].at(-1)?.id as bigint;
  };
  const elect = async (fixture: LeaseFixture): Promise<void> => {
    fixture.ledTerm = (fixture.ledTerm ?? 0) + 1;
    fixture.noop(fixture.ledTerm);
    fixture.keeper.start();
    await fixture.time.advance(CHECK_MS);
  };

  test("gains no time from elections, a stall or a later put", async () => {
    const fixture = await keeping();
    const lease = put(fixture, fixture.time.now());
    fixture.time.stall(10_000);
    put(fixture, fixture.time.now());
    for (let round = 0; round < 4; round++) {
      await elect(fixture);
      await fixture.time.advance(4_800);
    }

    expect(fixture.keeper.remainingMs(lease)).toBe(400);
    await fixture.time.advance(500);
    expect(fixture.has(lease)).toBe(false);
  });

  test("has no known time while a new leader waits for clocks, for an election timeout", async () => {
    const fixture = await keeping();
    const lease = put(fixture, fixture.time.now());
    await fixture.time.advance(10_000);
    fixture.hasClocks = false;

    await elect(fixture);

    expect(fixture.keeper.remainingMs(lease)).toBeUndefined();
    await fixture.time.advance(ELECTION_MS);
    expect(fixture.keeper.remainingMs(lease)).toBeGreaterThan(20_000);
  });

  test("depends on no wall clock while the leader stays, or after a renewal", async () => {
    const fixture = await keeping();
    await fixture.time.advance(3_600_000);
    const lease = put(fixture, 0);
    expect(fixture.keeper.remainingMs(lease)).toBe(30_000);

    fixture.renew(lease);
    await elect(fixture);

    expect(fixture.keeper.remainingMs(lease)).toBe(30_000 + ELECTION_MS);
  });

  test("ends although its date is far ahead", async () => {
    const fixture = await keeping();
    const lease = put(fixture, 1e12);
    await elect(fixture);
    await fixture.time.advance(30_000 + ELECTION_MS + CHECK_MS);

    expect(fixture.has(lease)).toBe(false);
  });
});

describe("a renewal in memory", () => {
  test("restarts the TTL, and postpones the checkpoint", async () => {
    const fixture = await keeping();
    fixture.grant(7n, 100);
    for (let round = 0; round < 4; round++) {
      await fixture.time.advance(CHECKPOINT_MS / 2);
      expect(fixture.keeper.extend(7n)).toBe(100);
    }

    expect(fixture.keeper.remainingMs(7n)).toBe(100_000);
    expect(fixture.proposed).toEqual([]);
  });

  test("needs the log while the state has a shorter remaining TTL, as after an import", async () => {
    const fixture = await keeping();
    fixture.grant(7n, 30);
    const renewedIndex = fixture.machine.applied.index;
    fixture.apply({
      kind: "lease-checkpoint",
      leases: [{ id: 7n, renewedIndex, remainingSeconds: 5 }],
    });
    expect(fixture.keeper.extend(7n)).toBeUndefined();

    fixture.renew(7n);

    expect(fixture.keeper.extend(7n)).toBe(30);
  });
});
