import { describe, expect, test } from "vitest";
import { same } from "../src/core/calls/call.ts";
import { type ClientFixture, connectedWithSession, track } from "./client-fixture.ts";

/** A client with a lease. */
async function connectedWithLease() {
  const fixture = await connectedWithSession();
  const granted = track(fixture.client.lease({ ttlSeconds: 60 }));
  await fixture.time.settle();
  const lease = granted.value;
  if (lease === undefined) throw new Error("the lease was not granted");
  return { ...fixture, lease };
}

/** Whether the cluster has the lease. */
async function leaseExists({ time, client }: ClientFixture, id: bigint): Promise<boolean> {
  const renewed = track(client.renewLease(id));
  await time.settle();
  return renewed.value !== undefined;
}

describe("revoke()", () => {
  test("may be retried if no reply arrived", async () => {
    const fixture = await connectedWithLease();
    const { time, cluster, lease } = fixture;
    cluster.set({ kind: "without-quorum" });
    const failed = track(lease.revoke({ timeoutMs: 1000 }));
    await time.pass(2000);
    expect(failed.error).toMatchObject({ code: "TIMEOUT" });
    cluster.set({ kind: "healthy" });
    expect(await leaseExists(fixture, lease.id)).toBe(true);

    const again = track(lease.revoke());
    await time.settle();

    expect(again.error).toBeUndefined();
    expect(await leaseExists(fixture, lease.id)).toBe(false);
  });

  test("is rejected while the cluster has a CORRUPT alarm, and succeeds afterwards", async () => {
    const fixture = await connectedWithLease();
    const { time, session, lease } = fixture;
    const alarm = async (action: "activate" | "deactivate"): Promise<void> => {
      const corrupt = { member: 1n, kind: "corrupt" } as const;
      const set = track(
        session.write({ kind: "alarm", action, alarm: corrupt }, { timeoutMs: 5000 }, same),
      );
      await time.settle();
      expect(set.error).toBeUndefined();
    };
    await alarm("activate");
    const rejected = track(lease.revoke());
    await time.settle();
    expect(rejected.error).toMatchObject({ outcome: "not-applied" });
    await alarm("deactivate");

    const again = track(lease.revoke());
    await time.settle();

    expect(again.error).toBeUndefined();
    expect(await leaseExists(fixture, lease.id)).toBe(false);
  });

  test("succeeds for all concurrent callers", async () => {
    const { time, cluster, lease } = await connectedWithLease();
    cluster.set({ kind: "without-quorum" });
    let ended = 0;
    for (let times = 0; times < 2; times++) void lease.revoke().then(() => ended++);
    await time.settle();
    expect(ended).toBe(0);

    cluster.set({ kind: "healthy" });
    await time.pass(3000);

    expect(ended).toBe(2);
  });

  test("sends no request if the lease is already revoked or abandoned", async () => {
    const { time, cluster, lease, client } = await connectedWithLease();
    const abandoned = track(client.lease({ ttlSeconds: 60 }));
    await time.settle();
    track(lease.revoke());
    await time.settle();
    cluster.seen.length = 0;

    abandoned.value?.abandon();
    const revoked = [lease, abandoned.value].map((one) => track(one?.revoke() ?? Promise.reject()));
    await time.settle();

    expect(revoked.map(({ error }) => error)).toEqual([undefined, undefined]);
    expect(cluster.requests).toEqual([]);
  });
});

test("a lease of several days is renewed after a third of its TTL", async () => {
  const { time, cluster, client } = await connectedWithSession();
  const granted = track(client.lease({ ttlSeconds: 3 * 86_400 }));
  await time.settle();
  cluster.seen.length = 0;

  await time.pass(86_401_000);

  expect(cluster.requests).not.toEqual([]);
  granted.value?.abandon();
});

test("a lease that is granted while its client closes fails with a definite outcome", async () => {
  const { time, cluster, client, session } = await connectedWithSession();
  const [key, rangeEnd] = [Uint8Array.of(1), new Uint8Array(0)];
  const before = { kind: "delete-range", key, rangeEnd, prevKv: false } as const;
  void session.write(before, { timeoutMs: 5000 }, same).then(() => client.close());
  const granted = track(client.lease({ ttlSeconds: 60 }));

  await time.settle();

  expect(cluster.requests).not.toEqual([]);
  expect(granted.error).toMatchObject({ code: "CLOSED", outcome: "applied" });
});
