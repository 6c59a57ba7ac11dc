import { expect, test } from "vitest";
import { sharedCluster } from "../support/shared-cluster.ts";

const KEYS = 1_000_000;
const AT_ONCE = 5000;
const cluster = sharedCluster({ nodes: 1 });

test("a million keys with different TTLs share few leases, and all end", async () => {
  await using store = await cluster().connect({ callTimeoutMs: 120_000 });
  const counted = async (name: string) =>
    (await cluster().node("n1").metrics()).get(`etcd_debugging_lease_${name}_total`);

  for (let first = 0; first < KEYS; first += AT_ONCE) {
    const put = (at: number) => store.put(`k/${first + at}`, "v", { ttlSeconds: 100 + (at % 20) });
    await Promise.all(Array.from({ length: AT_ONCE }, (_, at) => put(at)));
  }

  const leases = await counted("granted");
  expect(leases).toBeLessThan(5000);
  await expect.poll(() => counted("revoked"), { interval: 2000, timeout: 500_000 }).toBe(leases);
  expect((await store.range({ prefix: "k/" }, { countOnly: true })).count).toBe(0);
});
