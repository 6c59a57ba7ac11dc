import { showFullQuota, showSpreadLeaders, showSpreadReplicas } from "@holdfast/chaos";
import { EtcdEndpoint, NodeAccess } from "@holdfast/client";
import { startCluster } from "@holdfast/testkit";
import { expect, test } from "vitest";

const LONG = { timeout: 300_000 };

test("Isolation fails for tenants without keyspaces", LONG, async () => {
  const { isCorrect, found } = await showFullQuota(() => undefined, "prefixes");

  expect(isCorrect).toBe(false);
  expect(found.replace(/[1-9](,?\d)*/g, "N")).toMatchInlineSnapshot(
    `"its writes were rejected; the others had N writes, N failed (the store is full and accepts only deletions; delete keys, free disk space, or raise limits.quotaBytes (quotaBytes for a keyspace); run holdfast status to see which limit was reached), 0 lost"`,
  );
});

test.for([
  { name: "Dynamic scaling", run: showSpreadReplicas, found: /\b100%/ },
  { name: "Load balancing", run: showSpreadLeaders, found: /\b(6, 0, 0|0, 6, 0|0, 0, 6)\b/ },
])("$name fails for tenants without keyspaces", LONG, async ({ run, found }) => {
  const shown = await run(() => undefined, "prefixes");

  expect(shown).toMatchObject({ isCorrect: false, found: expect.stringMatching(found) });
});

test(
  "a rate limit slows the SDK, rejects etcd's clients, and lets renewals pass",
  LONG,
  async () => {
    await using cluster = await startCluster();
    await using store = await cluster.connect({ callTimeoutMs: 120_000 });
    await store.keyspaces.create("shop", { requestsPerSecond: 20 });
    const shop = store.keyspace("shop");
    const lease = await shop.lease({ ttlSeconds: 600 });
    let written = 0;
    const since = performance.now();

    const puts = Array.from({ length: 2_000 }, () =>
      shop.put("key", "value").then(() => written++),
    );
    await shop.renewLease(lease.id);
    await puts[30];
    expect(written).toBeLessThanOrEqual(25 + (20 * (performance.now() - since)) / 1000);
    expect(written).toBeLessThan(puts.length);

    using etcd = new EtcdEndpoint(cluster.node("n1").client, new NodeAccess({ keyspace: "shop" }));
    const flood = Array.from({ length: 100 }, () =>
      etcd.put("key", "value", { timeoutMs: 60_000 }).catch(String),
    );
    expect(await Promise.all(flood)).toContainEqual(expect.stringContaining("too many requests"));

    await store.keyspaces.update("shop", { requestsPerSecond: 0 });
    await Promise.all(puts);
    expect(performance.now() - since).toBeLessThan((1000 * puts.length) / 25);
  },
);
