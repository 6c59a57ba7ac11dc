import { expect, test } from "vitest";
import { CLIENT_LIMITS } from "../src/core/base/client-limits.ts";
import type { Lease } from "../src/core/leases/lease.ts";
import { type ClientFixture, connectedWithSession, track } from "./client-fixture.ts";

const HOUR_MS = 3_600_000;
/** The clock notices a suspension within this time. */
const NOTICED_MS = 100;

async function withLease(): Promise<ClientFixture & { readonly lease: Lease }> {
  const fixture = await connectedWithSession();
  const granted = track(fixture.client.lease({ ttlSeconds: 60 }));
  await fixture.time.settle();
  return { ...fixture, lease: granted.value as Lease };
}

test("a lease is lost right after a suspension that outlasts it, without a network", async () => {
  const { time, cluster, lease } = await withLease();
  cluster.set({ kind: "paused" });

  time.clock.shiftWallClock(60_000);
  await time.pass(NOTICED_MS);

  expect(lease.lost.reason).toMatchObject({ code: "LEASE_LOST" });
});

test("a synchronous check sees a suspension before any timer has fired", async () => {
  const { time, lease } = await withLease();

  time.clock.shiftWallClock(60_000);
  lease.checkTime();

  expect(lease.lost.aborted).toBe(true);
});

test("a shorter suspension uses up its part of the TTL", async () => {
  const { time, cluster, lease } = await withLease();
  cluster.set({ kind: "paused" });

  time.clock.shiftWallClock(45_000);
  await time.pass(14_999);
  expect(lease.lost.aborted).toBe(false);
  await time.pass(1);

  expect(lease.lost.aborted).toBe(true);
});

test("a lease is renewed right after a suspension that it has survived", async () => {
  const { time, cluster, lease } = await withLease();
  cluster.seen.length = 0;

  time.clock.shiftWallClock(59_000);
  await time.pass(NOTICED_MS);
  expect(cluster.requests).toHaveLength(1);
  await time.pass(120_000);

  expect(lease.lost.aborted).toBe(false);
});

test("a wall clock that is set back neither extends a lease nor hides a later suspension", async () => {
  const { time, cluster, lease } = await withLease();
  cluster.set({ kind: "paused" });

  time.clock.shiftWallClock(-HOUR_MS);
  await time.pass(30_000);
  expect(lease.lost.aborted).toBe(false);
  time.clock.shiftWallClock(30_000);
  await time.pass(NOTICED_MS);

  expect(lease.lost.aborted).toBe(true);
});

test("a suspension counts against a lease whose grant is in flight, but not against a later one", async () => {
  const { time, client } = await connectedWithSession();

  const before = track(client.lease());
  time.clock.shiftWallClock(HOUR_MS);
  const after = track(client.lease());
  await time.pass(NOTICED_MS);

  expect([before.value?.lost.aborted, after.value?.lost.aborted]).toEqual([true, false]);
});

test("a jump of the wall clock fails no call in flight", async () => {
  const { time, client } = await withLease();

  const write = track(client.put("k", "v"));
  time.clock.shiftWallClock(60_000);
  await time.pass(NOTICED_MS);

  expect(write).toMatchObject({ error: undefined, value: { kind: "put" } });
});

test("a session that has expired in a suspension is replaced before the next write", async () => {
  const { time, cluster, client } = await connectedWithSession();
  cluster.machine.expireSessions();

  time.clock.shiftWallClock(CLIENT_LIMITS.sessionIdleMs + 1);
  const write = track(client.put("k", "v"));
  await time.pass(1000);

  expect(write).toMatchObject({ error: undefined, value: { kind: "put" } });
});

test("the age of a serializable read includes a suspension during the call, but no earlier one", async () => {
  const { time, client } = await connectedWithSession();
  const read = () => track(client.range("k", { serializable: true }));

  time.clock.shiftWallClock(HOUR_MS);
  const during = read();
  time.eventLoop.run();
  time.clock.shiftWallClock(60_000);
  await time.settle();

  expect(during.value?.stateAgeMs).toBe(60_001);
});
