// Mistakes that libraries for etcd make (docs/reference/compatibility.md), and similar ones.
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { connect, type Holdfast } from "@holdfast/client";
import { expect, onTestFinished, test } from "vitest";
import { TcpForwarder } from "../operations/tcp-forwarder.ts";
import { holdfast } from "../support/run-command.ts";
import { sharedCluster } from "../support/shared-cluster.ts";
import { startAdvertising } from "./advertising-cluster.ts";

const cluster = sharedCluster({ nodes: 1 });
const DEAD = "127.0.0.1:1";
/** Longer than any test, so that no expiry can make one pass. */
const LONG = { ttlSeconds: 600 };
const PATIENT = { timeoutMs: 30_000 };

async function untilKeys(store: Holdfast, prefix: string, count: number): Promise<void> {
  await expect.poll(async () => (await store.range({ prefix })).count).toBe(count);
}

function claim(
  store: Holdfast,
  kind: string,
  name: string,
  options: { signal?: AbortSignal } = {},
) {
  const all = { ...LONG, ...options };
  return kind === "lock" ? store.lock(name, all) : store.campaign(name, "me", all);
}

test("the first watch of a client reports the put after it, and not the one before", async () => {
  for (let round = 0; round < 20; round++) {
    await using store = await cluster().connect();
    const { revision } = await store.put("first", "before");
    const watch = store.watch("first");
    await store.put("first", "after");

    expect(await watch.startRevision).toBe(revision);
    expect((await watch.next()).value?.entry?.text()).toBe("after");
  }
});

test("close() gives up locks, leaderships and places in queues, but no other lease", async () => {
  await using other = await cluster().connect();
  const store = await cluster().connect();
  const held = [await store.lock("closed/a", LONG), await store.campaign("closed/b", "me", LONG)];
  const released = await store.lock("closed/c", LONG);
  const waiting = store.lock("closed/a", LONG);
  await store.put("closed/leased", "v", { lease: (await store.lease(LONG)).id });
  await untilKeys(other, "closed/", 5);

  const open = Promise.allSettled([waiting, released.release()]);
  const closing = store.close();
  expect(held.map(({ lost }) => lost.aborted)).toEqual([true, true]);
  await expect(store.put("closed/late", "v")).rejects.toMatchObject({ code: "CLOSED" });
  await closing;

  expect((await open)[0].status).toBe("rejected");
  await untilKeys(other, "closed/", 1);
  expect(await other.get("closed/leased")).toBeDefined();
});

test("a lock ignores longer names and other keys below its name, in the command too", async () => {
  await using store = await cluster().connect();
  await store.lock("orders/42", LONG);
  await store.lock("orders-failed", LONG);
  await store.put("orders/43", "data");
  await store.put("orders/44", "data", { lease: (await store.lease(LONG)).id });

  await (await store.lock("orders")).release();
  const command = ["lock", "orders", "--", process.execPath, "--version"];
  const { code } = await holdfast(["--endpoints", cluster().endpoints.join(), ...command]);

  expect(code).toBe(0);
});

test("a waiter finds the holder behind more than a page of other keys", async () => {
  await using store = await cluster().connect();
  const holder = await store.lock("paged", LONG);
  await Promise.all(
    Array.from({ length: 1001 }, (_, at) => store.put(`paged/!${at}`, "", PATIENT)),
  );
  const watchers = async () =>
    (await cluster().node("n1").metrics()).get("etcd_debugging_mvcc_watcher_total");
  // The holder watches its own key.
  await expect.poll(watchers).toBe(1);
  const waiter = store.lock("paged", LONG).then(() => holder.lost.aborted);
  await expect.poll(watchers).toBe(2);

  await holder.release();

  expect(await waiter).toBe(true);
});

test("an election ignores the elections below its name", async () => {
  await using store = await cluster().connect();
  await store.campaign("db/eu", "below", LONG);
  expect(await store.leader("db")).toBeUndefined();
  const leaders = store.observe("db");
  expect((await leaders.next()).value).toBeUndefined();

  // The keys of other clients: an id in decimal, and a negative one in hexadecimal.
  await store.put("db/99", "first", { lease: (await store.lease({ ...LONG, id: 99n })).id });
  await store.put("db/-ff", "second", { lease: (await store.lease({ ...LONG, id: -255n })).id });

  expect((await leaders.next()).value?.text()).toBe("first");
  await store.revokeLease(99n);
  expect((await leaders.next()).value?.text()).toBe("second");
});

test("the guard of a lock fails once a put has taken its key from the lease", async () => {
  await using store = await cluster().connect();
  const { key, guard } = await store.lock("detached", LONG);

  await store.put(key, "no claim any more");

  expect((await store.txn({ compare: [guard] })).succeeded).toBe(false);
});

test.each(["lock", "campaign"])("a waiting %s whose lease has ended fails", async (kind) => {
  await using store = await cluster().connect();
  const name = `ended-${kind}`;
  const holder = await store.lock(name, LONG);
  const waiter = claim(store, kind, name).catch((failure: unknown) => failure);
  await untilKeys(store, name, 2);

  const { entries } = await store.range({ prefix: name }, { sortBy: "create" });
  await store.revokeLease(entries[1]?.lease ?? 0n);
  await holder.release();

  expect(await waiter).toMatchObject({ code: "LEASE_LOST" });
});

test.each(["lock", "campaign"])(
  "a signal ends a %s that waits, but not one that holds",
  async (kind) => {
    await using store = await cluster().connect();
    const name = `aborted-${kind}`;
    const limit = new AbortController();
    const holder = await claim(store, kind, name, { signal: limit.signal });
    const waiter = claim(store, kind, name, { signal: limit.signal });
    await untilKeys(store, name, 2);

    limit.abort();

    await expect(waiter).rejects.toMatchObject({ code: "ABORTED" });
    await untilKeys(store, name, 1);
    expect(holder.lost.aborted).toBe(false);
    expect((await store.txn({ compare: [holder.guard] })).succeeded).toBe(true);
  },
);

test("no call ends a watch or a lease of another call", async () => {
  await using store = await cluster().connect();
  const watch = store.watch("kept");
  const lease = await store.lease(LONG);

  store.watch("kept").close();
  const second = store.watch("kept");
  await second.startRevision;
  second.close();
  await expect(store.lease({ id: lease.id })).rejects.toMatchObject({ code: "LEASE_EXISTS" });
  await (await store.lease()).revoke();
  await (await store.lock("kept")).release();
  await store.put("kept", "v", { lease: lease.id });

  expect((await watch.next()).value?.entry?.lease).toBe(lease.id);
  expect(lease.lost.aborted).toBe(false);
});

test("a client that is cut off loses its lock before another gets it, and its watch reports a compaction", async () => {
  const address = await startAdvertising(DEAD);
  await using other = await connect(address, PATIENT);
  await other.put("ready", "", PATIENT);
  await using tunnel = await TcpForwarder.open(Number(address.split(":")[1]));
  await using store = await connect(tunnel.address);
  const watch = store.watch("k");
  await watch.startRevision;
  const { lost } = await store.lock("job", { ttlSeconds: 2 });

  tunnel.cut();
  await other.lock("job");
  expect(lost.reason).toMatchObject({ code: "LEASE_LOST" });
  await other.put("k", "missed");
  await other.compact((await other.put("k", "last")).revision);
  tunnel.repair();

  await expect(watch.next()).rejects.toMatchObject({ code: "COMPACTED" });
});

test("one live address is enough in any position, beside a dead and a silent one", async () => {
  const silent = createServer((socket) => socket.on("error", () => undefined).resume());
  await once(silent.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void silent.close());
  const bad = [DEAD, `127.0.0.1:${(silent.address() as AddressInfo).port}`];

  const useAt = async (position: number) => {
    await using store = await connect(bad.toSpliced(position, 0, ...cluster().endpoints), PATIENT);
    const watches = Array.from({ length: 6 }, () => store.watch(`live/${position}`));
    await store.put(`live/${position}`, "v", PATIENT);
    for (const watch of watches) expect((await watch.next()).value?.kind).toBe("put");
  };

  await Promise.all([0, 1, 2].map(useAt));
});
