import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { eventually } from "@holdfast/testkit";
import { type Change, type Holdfast, type Namespace, open } from "holdfast";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { sharedCluster } from "../support/shared-cluster.ts";

const MB = 1_000_000;
const LARGE = new Uint8Array(MB);
const ALL = { prefix: "" };
const cluster = sharedCluster({ nodes: 1 });
const data = await mkdtemp(join(tmpdir(), "holdfast-memory-"));
afterAll(() => rm(data, { recursive: true }));

setFlagsFromString("--expose-gc");
const collectGarbage = runInNewContext("gc") as () => void;

function usedBytes(): number {
  // The second collection waits until the buffers of the first are freed.
  collectGarbage();
  collectGarbage();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}

/** Returns a check that the memory of this thread has grown by less than `megabytes` since now. */
function measure(): (megabytes: number) => Promise<unknown> {
  const before = usedBytes();
  return (megabytes) =>
    eventually(() => expect((usedBytes() - before) / MB).toBeLessThan(megabytes));
}

const keysUpTo = (count: number) => Array.from({ length: count }, (_, n) => `${1000 + n}`);

async function putLarge(store: Namespace, count: number): Promise<void> {
  for (const key of keysUpTo(count)) await store.put(key, LARGE);
}

async function takeKeys(watch: AsyncIterator<Change>, count: number): Promise<string[]> {
  const keys: string[] = [];
  while (keys.length < count) keys.push((await watch.next()).value.key);
  return keys;
}

describe.for<[string, () => Promise<Holdfast>]>([
  ["over gRPC", () => cluster().connect({ callTimeoutMs: 60_000 })],
  ["in an embedded store", () => open({ data, callTimeoutMs: 60_000 })],
])("%s", ([, connect]) => {
  let client: Holdfast;
  let namespaces = 0;
  const fresh = (): Namespace => client.namespace(`${++namespaces}/`);
  beforeAll(async () => {
    client = await connect();
    // The first large writes cost a few megabytes once, which no test should count.
    await putLarge(fresh(), 3);
    return () => client.close();
  });

  test("unread watches hold little, delay no other watch, and lose no change", async () => {
    const store = fresh();
    const grewLessThan = measure();
    const unread = keysUpTo(20).map(() => store.watch(ALL));
    await using read = store.watch(ALL);
    // Half of them are abandoned after their first change.
    const first = unread.map((watch, n) => takeKeys(watch, n % 2));

    const [keys] = await Promise.all([takeKeys(read, 30), putLarge(store, 30)]);

    expect(keys).toEqual(keysUpTo(30));
    await grewLessThan(32);
    await store.put("end", "");
    for (const [n, watch] of unread.entries()) {
      const all = [...((await first[n]) ?? []), ...(await takeKeys(watch, 31 - (n % 2)))];
      expect(all).toEqual([...keysUpTo(30), "end"]);
    }
    await grewLessThan(8);
    for (const watch of unread) watch.close();
  });

  test("a watch that is read late holds little, and frees what was read", async () => {
    const store = fresh();
    const grewLessThan = measure();
    await using watch = store.watch(ALL);
    await using ahead = store.watch(ALL);
    await Promise.all([takeKeys(ahead, 60), putLarge(store, 60)]);

    for (let round = 0; round < 6; round++) {
      await grewLessThan(24);
      expect(await takeKeys(watch, 10)).toEqual(keysUpTo(60).slice(10 * round, 10 * round + 10));
    }

    await grewLessThan(4);
  });

  test("unread watches do not keep a large deletion with its previous values", async () => {
    const store = fresh();
    await putLarge(store, 20);
    const grewLessThan = measure();
    const unread = keysUpTo(8).map(() => store.watch(ALL, { previous: true }));
    await Promise.all(unread.map(({ startRevision }) => startRevision));

    await store.delete({ prefix: "1" });

    for (const watch of unread) {
      expect(await takeKeys(watch, 20)).toEqual(keysUpTo(20));
      await grewLessThan(32);
    }
    for (const watch of unread) watch.close();
  });

  test("a change that the application keeps does not keep its response", async () => {
    const store = fresh();
    const grewLessThan = measure();
    await using watch = store.watch(ALL);
    const kept: Change[] = [];

    for (const key of keysUpTo(20)) {
      const small = { kind: "put", key: `${key}-small`, value: "v" } as const;
      await store.txn({ then: [small, { kind: "put", key, value: LARGE.subarray(MB / 2) }] });
      kept.push((await watch.next()).value as Change);
      await watch.next();
    }

    await grewLessThan(4);
    expect(kept.map(({ entry }) => entry?.text())).toEqual(keysUpTo(20).map(() => "v"));
  });

  test("a mirror with a stalled schema does not keep values that came and went", async () => {
    const store = fresh();
    let stall: Promise<void> | undefined;
    let proceed = (): void => undefined;
    const validate = async (value: unknown) => stall?.then(() => ({ value })) ?? { value };
    const schema = { "~standard": { version: 1, vendor: "test", validate } } as const;
    await store.put("c/old", "1");
    await using mirror = await store.collection("c/", schema).mirror();
    await using plain = await store.mirror(ALL);
    stall = new Promise((resolve) => (proceed = resolve));
    await store.put("c/first", "1");
    const grewLessThan = measure();

    for (const key of keysUpTo(20)) {
      await store.put(`c/${key}`, LARGE);
      await store.delete(`c/${key}`);
    }
    await store.delete("c/first");
    await store.put("c/old", "2");
    await store.delete("c/old");
    await store.put("c/last", "1");
    await plain.sync();

    await grewLessThan(4).finally(proceed);
    await mirror.sync();
    expect([...mirror.keys()]).toEqual(["last"]);
  });

  test("a mirror's small entries do not keep the pages that they were read with", async () => {
    const store = fresh();
    await putLarge(store, 30);
    for (const key of keysUpTo(30)) await store.put(`${key}-small`, "v");
    const grewLessThan = measure();
    await using mirror = await store.mirror(ALL);

    for (const key of keysUpTo(30)) await store.delete(key);
    await mirror.sync();

    expect(mirror.size).toBe(30);
    await grewLessThan(4);
  });
});

test("a page of large values ends early, and its cursor leads to the rest", async () => {
  await using client = await cluster().connect({ callTimeoutMs: 60_000 });
  const store = client.namespace("pages/");
  await putLarge(store, 70);

  const first = await store.page(ALL);
  const second = await store.page(ALL, { cursor: first.cursor });

  expect(first.entries.length).toBe(68);
  expect([...first.entries, ...second.entries].map(({ key }) => key)).toEqual(keysUpTo(70));
  expect(second.cursor).toBeUndefined();
});
