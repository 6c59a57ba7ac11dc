import { expect, test } from "vitest";
import { Scenario } from "./scenario.ts";

const TTL_MS = 10_000;
/** The election of a new leader, the extension that it adds, and its interval for deadlines. */
const FAILOVER_MS = 2_000 + 1_000 + 100;

/** Starts a cluster with the keys `renewed` and `abandoned`, each with its own lease. */
async function startWithLeases() {
  const cluster = await Scenario.start();
  const client = cluster.connect();
  const grant = async (key: string) => {
    const lease = await cluster.call(client.lease({ ttlSeconds: TTL_MS / 1000 }));
    await cluster.call(client.put(key, "", { lease: lease.id }));
    return lease;
  };
  const renewed = await grant("renewed");
  (await grant("abandoned")).abandon();
  const keys = async () =>
    (await cluster.call(cluster.connect().range({ prefix: "" }))).entries.map(({ key }) => key);
  return { cluster, renewed, keys };
}

test("after the death of the leader, a lease ends in time unless it is renewed", async () => {
  const { cluster, renewed, keys } = await startWithLeases();

  cluster.turnOff(cluster.leader, false);

  await cluster.run(TTL_MS - 1000);
  expect(await keys()).toEqual(["abandoned", "renewed"]);
  await cluster.run(1000 + FAILOVER_MS);
  expect(await keys()).toEqual(["renewed"]);
  await cluster.run(3 * TTL_MS);
  expect(await keys()).toEqual(["renewed"]);
  expect(renewed.lost.aborted).toBe(false);
});

test("a renewed lease survives a paused leader that continues later", async () => {
  const { cluster, renewed, keys } = await startWithLeases();

  cluster.pause(cluster.leader, 1.5 * TTL_MS);
  await cluster.run(3 * TTL_MS);

  expect(await keys()).toEqual(["renewed"]);
  expect(renewed.lost.aborted).toBe(false);
});

test("the time in which all nodes are paused does not count against a lease", async () => {
  const { cluster, keys } = await startWithLeases();

  for (const machine of cluster.machines) cluster.pause(machine, 1.5 * TTL_MS);
  await cluster.run(1.5 * TTL_MS + 2000);

  expect(await keys()).toEqual(["abandoned", "renewed"]);
});

test("SDK renewals write no log entries, except to keep their session open", async () => {
  const cluster = await Scenario.start();
  const client = cluster.connect();
  const lease = await cluster.call(client.lease({ ttlSeconds: TTL_MS / 1000 }));
  const applied = () => cluster.leader.process?.replica?.status().applied ?? Number.NaN;
  await cluster.run(TTL_MS);
  const before = applied();

  await cluster.run(450_000);

  expect(applied() - before).toBe(1);
  expect(lease.lost.aborted).toBe(false);
  await cluster.call(client.put("key", "", { lease: lease.id }));
});
