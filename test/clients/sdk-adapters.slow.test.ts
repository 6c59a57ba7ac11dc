import type { Holdfast } from "@holdfast/client";
import { KeyvHoldfast } from "@holdfast/client/keyv";
import { holdfastDriver } from "@holdfast/client/unstorage";
import keyvTestSuite, { keyvIteratorTests } from "@keyv/test-suite";
import { Keyv } from "keyv";
import { Keyv as Keyv6 } from "keyv-6";
import { createStorage } from "unstorage";
import * as vitest from "vitest";
import { workerCluster } from "../support/shared-cluster.ts";

const { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test, vi } = vitest;
const cluster = workerCluster({ nodes: 1 });
const NAMES = ["user", "users", "user/b", "user:b"];

let store: Holdfast;
beforeAll(async () => {
  store = await cluster().connect({ callTimeoutMs: 30_000 });
});
beforeEach(async () => void (await store.delete({ all: true })));
afterEach(() => void vi.useRealTimers());
afterAll(() => store.close());

const countKeys = async () => (await store.range({ prefix: "" })).count;

// Some of its tests expect to read a key within its TTL of 200 ms, which a busy machine
// can miss.
describe("Keyv's test suite", { retry: 3 }, () => {
  keyvTestSuite(vitest, Keyv, () => new KeyvHoldfast(store));
  keyvIteratorTests(vitest, Keyv, () => new KeyvHoldfast(store));
});

describe.each([
  [5, (namespace: string) => new Keyv(new KeyvHoldfast(store), { namespace })],
  [6, (namespace: string) => new Keyv6(new KeyvHoldfast(store), { namespace })],
])("Keyv %i", (_, create) => {
  const keyv = create as (namespace: string) => Keyv;

  test("clears only its own namespace", async () => {
    await store.put("other", "");
    for (const name of NAMES) await keyv(name).set("k", { name });

    await keyv("user").clear();

    const values = await Promise.all(NAMES.map((name) => keyv(name).get("k")));
    expect(values.map((value) => value?.name)).toEqual([undefined, ...NAMES.slice(1)]);
    expect(await countKeys()).toBe(NAMES.length);
  });

  test("hides a value after its milliseconds, and the cluster deletes it without a read", async () => {
    vi.setSystemTime(1000);
    const cache = keyv("timed");
    await cache.set("short", 1, 500);
    await cache.set("long", 1, 600_500);
    await expect.poll(countKeys).toBe(1);

    expect(await cache.has("long")).toBe(true);
    vi.setSystemTime(601_501);
    expect(await cache.has("long")).toBe(false);
  });
});

describe("unstorage", () => {
  const open = (base: string) => createStorage({ driver: holdfastDriver(store, { base }) });

  test("gives the same results as with its driver in memory", async () => {
    const play = async (storage: ReturnType<typeof open>) => {
      await storage.setItem("a/b", { n: 1 });
      await storage.setItems<string | number>([
        { key: "a:c:d", value: "123" },
        { key: "ab", value: "" },
        { key: "gone", value: 1 },
      ]);
      await storage.setItemRaw("raw", Uint8Array.of(0, 255));
      await storage.setMeta("ab", { own: true });
      await storage.removeItem("gone");
      return [
        await storage.getItems(["a:b", "a/c/d", "ab", "gone"]),
        [...(await storage.getItemRaw("raw"))],
        [await storage.hasItem("ab"), await storage.hasItem("a"), await storage.getMeta("ab")],
        [await storage.getKeys("a"), await storage.getKeys("", { maxDepth: 1 })],
      ];
    };

    expect(await play(open("app"))).toEqual(await play(createStorage()));
  });

  test("clears only its own base", async () => {
    await store.put("other", "");
    for (const name of NAMES) await open(name).setItem("k", name);

    await open("user").clear();

    expect([await open("user").getKeys(), await countKeys()]).toEqual([[], NAMES.length]);
  });

  test("reports the write of another driver, and the end of its TTL", async () => {
    const seen: string[] = [];
    const storage = open("app");
    await storage.watch((event, key) => seen.push(`${event} ${key}`));

    await open("app").setItem("a/b", 1, { ttl: 0.5 });

    await expect.poll(() => seen).toEqual(["update a:b", "remove a:b"]);
    await storage.dispose();
  });
});
