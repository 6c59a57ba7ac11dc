import { startCluster } from "holdfast/testing";
import { afterAll, beforeAll, expect, test } from "vitest";

const TIMEOUT_MS = 120_000;
let cluster;
let store;

beforeAll(async () => {
  cluster = await startCluster({ nodes: 3 });
  store = await cluster.connect({ callTimeoutMs: 30_000 });
}, TIMEOUT_MS);

afterAll(async () => {
  await store?.close();
  await cluster?.stop();
});

/** The code under test. */
async function countOrders(key, orders) {
  for (let order = 0; order < orders; order++) await store.add(key, 1);
}

test.for(["partition", "kill"])(
  "each order counts once during a %s of the leader",
  { timeout: TIMEOUT_MS },
  async (fault) => {
    const leader = await cluster.leader();

    await Promise.all([countOrders(fault, 100), cluster[fault](leader)]);

    expect((await cluster.leader()).id).not.toBe(leader.id);
    expect((await store.get(fault)).text()).toBe("100");
    await cluster.heal();
  },
);
