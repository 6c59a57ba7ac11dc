import type { Holdfast, Namespace, Transaction } from "@holdfast/client/core";
import { expect, test } from "vitest";
import type { Machine } from "../src/machine/machine.ts";
import { Scenario } from "./scenario.ts";

/** `balance` is 0 on the survivor, which has missed all later writes. */
async function startBeforeRecovery() {
  // A recovery begins a second history, which the checks of other runs reject.
  const cluster = await Scenario.start({ procedures: "recover" });
  const client = cluster.connect();
  await cluster.call(client.put("balance", "0"));
  const [survivor] = cluster.followers as readonly Machine[] as [Machine];
  const loseLaterWrites = async () => {
    await cluster.timeline.pause(500);
    cluster.turnOff(survivor, false);
    await client.put("balance", "100");
  };
  const recover = async () => {
    for (const other of cluster.machines) if (other !== survivor) cluster.turnOff(other, true);
    survivor.forcesNewCluster = true;
    cluster.start(survivor);
    await cluster.timeline.pause(3000);
  };
  return { cluster, client, loseLaterWrites, recover };
}

test.for<[string, (tx: Transaction) => Promise<unknown>]>([
  ["a range", (tx) => tx.range({ prefix: "bal" })],
  ["a list of a collection", (tx) => tx.collection("").list({ prefix: "bal" }).next()],
  ["a missing key", (tx) => tx.get("missing")],
])("a transaction that has read %s before a recovery runs again", async ([, read]) => {
  const { cluster, client, loseLaterWrites, recover } = await startBeforeRecovery();
  await cluster.call(loseLaterWrites());
  let runs = 0;

  await cluster.call(
    client.transaction(async (tx) => {
      await read(tx);
      if (++runs === 1) await recover();
      tx.put("committed-by", `${runs}`);
    }),
  );

  expect((await cluster.call(client.get("committed-by")))?.text()).toBe("2");
});

test.for<[string, (store: Namespace, recovered: Promise<void>) => Promise<unknown>]>([
  ["during", (store) => store.put("balance", "99", { timeoutMs: 30_000 })],
  ["after", (store, recovered) => recovered.then(() => store.put("balance", "99"))],
  ["neither during nor after", (_, recovered) => recovered],
])("a recovery ends a lock whose key survives, if the holder writes %s it", async ([, write]) => {
  const { cluster, client, loseLaterWrites, recover } = await startBeforeRecovery();

  const held = client.withLock(
    "l",
    async ({ store }) => {
      await loseLaterWrites();
      await write(store, recover());
    },
    { ttlSeconds: 600 },
  );

  await expect(cluster.call(held)).rejects.toMatchObject({ code: "LEASE_LOST" });
  expect((await cluster.call(client.get("balance")))?.text()).toBe("0");
});

test("a waiter whose place a recovery has lost joins the queue again", async () => {
  const { cluster, client, loseLaterWrites, recover } = await startBeforeRecovery();
  const holder = await cluster.call(client.lock("l", { ttlSeconds: 600 }));
  await cluster.call(loseLaterWrites());
  const waiter = client.withLock("l", ({ token }) => token, { ttlSeconds: 600 });
  await cluster.call(cluster.timeline.pause(500));
  const { revision: lastLost } = await cluster.call(client.put("balance", "101"));

  await cluster.call(recover().then(() => holder.release()));

  expect(await cluster.call(waiter)).toBeGreaterThan(lastLost);
});

test("a mirror drops the writes that a recovery has lost", async () => {
  const { cluster, client, loseLaterWrites, recover } = await startBeforeRecovery();
  const mirror = await cluster.call(client.mirror("balance"));
  await cluster.call(loseLaterWrites().then(() => mirror.sync()));

  await cluster.call(recover().then(() => mirror.sync()));

  expect(mirror.get("balance")?.text()).toBe("0");
});

test("a slow transaction among fast ones fails at its deadline with the key, and the fast ones commit", async () => {
  const cluster = await Scenario.start({ nodes: 1, writeMs: 5 });
  let isOver = false;
  const increment = (client: Holdfast, waitMs: number, timeoutMs?: number) =>
    client.transaction(
      async (tx) => {
        const count = (await tx.get("n"))?.json<number>() ?? 0;
        if (waitMs > 0) await cluster.timeline.pause(waitMs);
        tx.put("n", `${count + 1}`);
      },
      { timeoutMs },
    );
  const fast = Array.from({ length: 9 }, async () => {
    const client = cluster.connect();
    while (!isOver) await increment(client, 0);
  });
  const since = cluster.timeline.now;

  await expect(cluster.call(increment(cluster.connect(), 50, 3000))).rejects.toMatchObject({
    code: "TIMEOUT",
    message: expect.stringContaining('"n"'),
  });

  expect(cluster.timeline.now - since).toBeLessThan(4000);
  isOver = true;
  await cluster.call(Promise.all(fast));
});
