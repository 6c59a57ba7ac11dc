import { Etcd3 } from "etcd3";
import { afterAll, beforeAll, expect, test } from "vitest";
import { workerCluster } from "../support/shared-cluster.ts";

const cluster = workerCluster();

let client: Etcd3;
beforeAll(() => {
  client = new Etcd3({ hosts: [...cluster().endpoints] });
});
afterAll(() => client.close());

test("get reads what put wrote", async () => {
  await client.put("greeting").value("hello");

  expect(await client.get("greeting").string()).toBe("hello");
});

test("get of a missing key returns null", async () => {
  expect(await client.get("nothing")).toBeNull();
});

test("put returns the previous value if requested", async () => {
  await client.put("replaced").value("old");

  const { prev_kv } = await client
    .put("replaced")
    .value("new")
    .getPrevious()
    .then((kv) => ({ prev_kv: kv }));

  expect(prev_kv.value.toString()).toBe("old");
});

test("delete returns the number of deleted keys", async () => {
  await client.put("doomed").value("1");

  expect(await client.delete().key("doomed")).toMatchObject({ deleted: "1" });
  expect(await client.get("doomed")).toBeNull();
});

test("getAll of a prefix returns all its keys with their values, and no others", async () => {
  await Promise.all(["a", "b", "c"].map((name) => client.put(`range/${name}`).value(name)));
  await client.put("rangf").value("beside it");

  expect(await client.getAll().prefix("range/").strings()).toEqual({
    "range/a": "a",
    "range/b": "b",
    "range/c": "c",
  });
});

test("a transaction runs `then` or `else`, depending on its comparison", async () => {
  await client.put("state").value("open");
  const close = () =>
    client
      .if("state", "Value", "==", "open")
      .then(client.put("state").value("closed"))
      .else(client.get("state"))
      .commit();

  expect((await close()).succeeded).toBe(true);
  expect((await close()).succeeded).toBe(false);
});

test("STM increments of concurrent clients through different nodes happen exactly once each", async () => {
  const clients = cluster().endpoints.map((endpoint) => new Etcd3({ hosts: endpoint }));
  await client.put("counter").value(0);
  const rounds = 10;

  await Promise.all(
    clients.map(async (one) => {
      for (let round = 0; round < rounds; round++) {
        await one.stm({ retries: 1000, prefetch: [], isolation: 0 }).transact(async (tx) => {
          const value = await tx.get("counter").number();
          await tx.put("counter").value((value ?? 0) + 1);
        });
      }
    }),
  );

  for (const one of clients) one.close();
  expect(await client.get("counter").number()).toBe(clients.length * rounds);
});

test("a watch of a prefix reports puts and deletions with the previous values, in order", async () => {
  const watcher = await client.watch().prefix("watched/").withPreviousKV().create();
  const seen: string[] = [];
  const done = new Promise<void>((resolve) => {
    watcher.on("put", (kv, previous) => seen.push(`put ${kv.key} ${kv.value} ${previous?.value}`));
    watcher.on("delete", (kv, previous) => {
      seen.push(`delete ${kv.key} ${previous?.value}`);
      resolve();
    });
  });
  await client.put("watched/a").value("1");
  await client.put("watched/a").value("2");
  await client.put("watchee").value("beside it");
  await client.delete().key("watched/a");
  await done;
  await watcher.cancel();

  expect(seen).toEqual(["put watched/a 1 undefined", "put watched/a 2 1", "delete watched/a 2"]);
});

test("a watch from a past revision reports the past changes first", async () => {
  const { header } = await client.put("past").value("1");
  await client.put("past").value("2");
  const watcher = await client.watch().key("past").startRevision(header.revision).create();
  const seen: string[] = [];
  const done = new Promise<void>((resolve) => {
    watcher.on("put", ({ value }) => {
      seen.push(value.toString());
      if (seen.length === 3) resolve();
    });
  });
  await client.put("past").value("3");
  await done;
  await watcher.cancel();

  expect(seen).toEqual(["1", "2", "3"]);
});

test("a lock cannot be acquired while another client holds it", async () => {
  const held = await client.lock("mutex").ttl(10).acquire();
  const other = client.lock("mutex").ttl(10);

  await expect(other.acquire()).rejects.toThrow("Failed to acquire a lock");
  await held.release();
  await other.acquire();
  await other.release();
});

test("an election has one leader at a time, and observers see each of them", async () => {
  const election = client.election("post", 10);
  const observer = await election.observe();
  const seen: string[] = [];
  observer.on("change", (value) => seen.push(value ?? "nobody"));
  const first = election.campaign("one");
  await new Promise((resolve) => first.once("elected", resolve));
  // The observer would skip the first leader if both keys arrived in one response.
  await expect.poll(() => seen).toEqual(["one"]);
  const second = election.campaign("two");
  const elected = new Promise((resolve) => second.once("elected", resolve));

  // If the first candidate resigned before the second one has put its key, there would be no leader
  // for a moment.
  await expect.poll(() => client.getAll().prefix("election/post/").count()).toBe(2);
  expect(await election.leader()).toBe("one");
  await first.resign();
  await elected;
  expect(await election.leader()).toBe("two");
  await expect.poll(() => seen).toEqual(["one", "two"]);
  await second.resign();
  await observer.cancel();
});
