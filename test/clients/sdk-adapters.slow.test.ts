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
const INVALID = { code: "INVALID_ARGUMENT" };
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
  // One of these tests gives two namespaces the same adapter, which is rejected.
  class WithOwnAdapter extends Keyv {
    constructor(options: object) {
      super({ ...options, store: new KeyvHoldfast(store) });
    }
  }
  keyvIteratorTests(vitest, WithOwnAdapter as typeof Keyv, () => new KeyvHoldfast(store));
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

describe("Keyv 5", () => {
  test("rejects an adapter that another namespace uses, and leaves that one intact", async () => {
    const adapter = new KeyvHoldfast(store);
    const first = new Keyv(adapter, { namespace: "a" });
    await first.set("k", 1);

    expect(() => new Keyv(adapter, { namespace: "b" })).toThrow(expect.objectContaining(INVALID));

    expect(await first.get("k")).toBe(1);
    expect(await new Keyv(adapter, { namespace: "a" }).get("k")).toBe(1);
  });

  test("rejects a new namespace while it shares its adapter", () => {
    const adapter = new KeyvHoldfast(store);
    const [first] = [new Keyv(adapter), new Keyv(adapter)];

    expect(() => Object.assign(first, { namespace: "a" })).toThrow(
      expect.objectContaining(INVALID),
    );
  });

  test("may change its namespace, also if the adapter has another listener", async () => {
    const cache = new Keyv(new KeyvHoldfast(store).on());
    cache.namespace = "later";

    await cache.set("k", 1);

    expect(await store.get("keyv/later/later:k")).toBeDefined();
  });

  test("rejects a serializer's bytes that it could not return", async () => {
    const serialize = () => Uint8Array.of(255) as never;
    const cache = new Keyv(new KeyvHoldfast(store), { serialize, throwOnErrors: true });

    await expect(cache.set("k", 1)).rejects.toMatchObject(INVALID);
  });
});

describe("Keyv 6", () => {
  const keysOf = async (cache: Keyv6) => {
    const keys: string[] = [];
    for await (const [key] of cache.iterator()) keys.push(key);
    return keys;
  };

  test("without a namespace lists and clears only its own keys", async () => {
    const plain = new Keyv6(new KeyvHoldfast(store));
    const other = new Keyv(new KeyvHoldfast(store));
    const keys = Array.from({ length: 100 }, (_, at) => `a:${at}`).sort();
    await Promise.all([other.set("k", 1), ...keys.map((key) => plain.set(key, 2))]);
    expect(await keysOf(plain)).toEqual(keys);

    await plain.clear();

    expect([await other.get("k"), await countKeys()]).toEqual([1, 1]);
  });

  test("without a namespace rejects clear and iterator if a key may belong to one", async () => {
    const plain = new Keyv6(new KeyvHoldfast(store));
    await plain.set("a", 1);
    await new Keyv6(new KeyvHoldfast(store), { namespace: "m" }).set("k", 1);

    await expect(plain.clear()).rejects.toMatchObject(INVALID);
    await expect(keysOf(plain)).rejects.toMatchObject(INVALID);

    expect(await countKeys()).toBe(2);
  });

  test("keeps two namespaces apart on one adapter", async () => {
    const adapter = new KeyvHoldfast(store);
    const a = new Keyv6(adapter, { namespace: "a" });
    const b = new Keyv6(adapter, { namespace: "b" });
    await Promise.all([a.set("::1", 1), b.set("k", 2)]);

    await a.clear();

    expect([await keysOf(a), await keysOf(b)]).toEqual([[], ["k"]]);
  });

  test("does not lose its keys to a Keyv 5 on the same adapter", async () => {
    const adapter = new KeyvHoldfast(store);
    await new Keyv6(adapter, { namespace: "a" }).set("k", 1);

    expect(() => new Keyv(adapter)).toThrow(expect.objectContaining(INVALID));
  });

  test.for<[string, typeof Keyv, typeof Keyv]>([
    ["before", Keyv6 as never, Keyv],
    ["after", Keyv, Keyv6 as never],
  ])("shares no unused adapter if it comes %s a Keyv 5", async ([, First, Second]) => {
    const adapter = new KeyvHoldfast(store);
    const first = new First(adapter, { namespace: "a" });

    expect(() => new Second(adapter, { namespace: "b" })).toThrow(expect.objectContaining(INVALID));

    await first.set("k", 1);
    expect(await first.get("k")).toBe(1);
  });
});

test("the adapters read the keys that earlier releases wrote", async () => {
  for (const key of ["keyv/a%2Fb/a/b:k", "keyv//a/b::k", "keyv//k", "unstorage/a%2Fb/k"])
    await store.put(key, '{"value":1}');

  expect([
    await new Keyv(new KeyvHoldfast(store), { namespace: "a/b" }).get("k"),
    await new Keyv6(new KeyvHoldfast(store), { namespace: "a/b" }).get("k"),
    await new Keyv6(new KeyvHoldfast(store)).get("k"),
    await createStorage({ driver: holdfastDriver(store, { base: "a/b" }) }).getItem("k"),
  ]).toEqual([1, 1, 1, { value: 1 }]);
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

  test("returns bytes that are not text as they are", async () => {
    await open("app").setItemRaw("k", Uint8Array.of(0, 255));

    expect([...((await open("app").getItem("k")) as Uint8Array)]).toEqual([0, 255]);
  });

  test.for([-1, Number.NaN, "0"])("rejects the TTL %j", async (ttl) => {
    await expect(open("app").setItem("k", 1, { ttl })).rejects.toMatchObject(INVALID);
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
