import { expect, test } from "vitest";
import { sharedCluster } from "../support/shared-cluster.ts";

const KEYS = 1_000_000;
const AT_ONCE = 5000;
const cluster = sharedCluster({ nodes: 1 });

test("a million keys with different TTLs take no leases, and all expire", async () => {
  await using store = await cluster().connect({ callTimeoutMs: 120_000 });

  for (let first = 0; first < KEYS; first += AT_ONCE) {
    const put = (at: number) => store.put(`k/${first + at}`, "v", { ttlSeconds: 100 + (at % 20) });
    await Promise.all(Array.from({ length: AT_ONCE }, (_, at) => put(at)));
  }

  const metrics = await cluster().node("n1").metrics();
  expect(metrics.get("etcd_debugging_lease_granted_total")).toBe(0);
  const count = async () => (await store.range({ prefix: "k/" }, { countOnly: true })).count;
  await expect.poll(count, { interval: 2000, timeout: 500_000 }).toBe(0);
});
