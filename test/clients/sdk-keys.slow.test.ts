import type { Holdfast } from "@holdfast/client";
import * as valibot from "valibot";
import { afterAll, beforeAll, describe, expect, expectTypeOf, test } from "vitest";
import { z } from "zod";
import { workerCluster } from "../support/shared-cluster.ts";

const cluster = workerCluster({ nodes: 1 });

let store: Holdfast;
beforeAll(async () => {
  store = await cluster().connect({ callTimeoutMs: 60_000 });
});
afterAll(() => store.close());

describe("a TTL", () => {
  test("outlives its client, and the next put replaces it unless it keeps the lease", async () => {
    const writer = await cluster().connect();
    const keys = writer.namespace("ttl/");
    await Promise.all(["longer", "never"].map((key) => keys.put(key, "", { ttlSeconds: 1 })));
    await keys.put("longer", "", { ttlSeconds: 600 });
    await keys.put("never", "");
    await keys.put("shorter", "", { ttlSeconds: 600 });
    const startedAt = performance.now();
    await keys.transaction((tx) => {
      tx.put("shorter", "", { ttlSeconds: 1 });
      tx.put("shorter", "again", { keepLease: true });
    });
    await writer.close();

    await expect.poll(() => store.get("ttl/shorter")).toBeUndefined();

    expect(performance.now() - startedAt).toBeGreaterThan(1000);
    expect((await store.range({ prefix: "ttl/" })).count).toBe(2);
  });

  test("of a counter ends although the additions continue", async () => {
    const hit = async () => (await store.add("hits", 1, { ttlSeconds: 1 })).value;

    expect(Math.max(...(await Promise.all(Array.from({ length: 50 }, hit))))).toBe(50);

    await expect.poll(hit).toBe(1);
  });
});

test("a list continues if small values are followed by more large ones than a response holds", async () => {
  const large = new Uint8Array(1_500_000);
  await Promise.all(Array.from({ length: 32 }, (_, at) => store.put(`sizes/a${at}`, "")));
  for (let at = 0; at < 46; at++) await store.put(`sizes/b${at}`, large);

  let bytes = 0;
  for await (const { value } of store.list({ prefix: "sizes/" })) bytes += value.length;

  expect(bytes).toBe(46 * large.length);
});

test("locks, elections and mirrors stay in their namespace, which has no call on the whole cluster", async () => {
  const [one, other] = [store.namespace("one/"), store.namespace("other/")];
  await using mirror = await one.mirror({ prefix: "" });
  await using lock = await one.lock("job", { ttlSeconds: 600 });
  await using _ = await other.campaign("job", "me", { ttlSeconds: 600 });
  await one.put("job/state", "idle");
  await mirror.sync();

  expect([...mirror.keys()]).toEqual(["job/state"]);
  expect((await one.txn({ compare: [lock.guard] })).succeeded).toBe(true);
  expect([(await other.leader("job"))?.text(), await store.leader("job")]).toEqual([
    "me",
    undefined,
  ]);
  for (const call of ["compact", "raiseRevision", "revokeLease", "renewLease", "close"])
    expect(one).not.toHaveProperty(call);
});

describe("a collection", () => {
  test.each([
    ["zod", z.object({ age: z.number() })],
    ["valibot", valibot.objectAsync({ age: valibot.number() })],
  ])("checks writes and reads with %s", async (name, schema) => {
    const users = store.collection(`${name}/`, schema);
    await users.put("ann", { age: 30 });
    await store.put(`${name}/ben`, "{");
    await store.put(`${name}/cat`, "{}");

    expectTypeOf(await users.get("ann")).toEqualTypeOf<{ age: number } | undefined>();
    // @ts-expect-error The age must be a number.
    await expect(users.put("ann", { age: "31" })).rejects.toMatchObject({
      code: "INVALID_VALUE",
      key: `${name}/ann`,
      message: expect.stringMatching(/\bage\b/),
    });
    await expect(users.get("ben")).rejects.toMatchObject({
      code: "INVALID_VALUE",
      message: expect.stringContaining("JSON"),
    });
    await expect(users.get("cat")).rejects.toMatchObject({
      code: "INVALID_VALUE",
      key: `${name}/cat`,
    });
    expect((await users.list().next()).value).toEqual({ key: "ann", value: { age: 30 } });
    await users.delete("ann");
    expect(await users.get("ann")).toBeUndefined();
  });

  test("stores defaults, transforms once, and rejects what JSON would lose", async () => {
    const written = async (schema: z.ZodType, value: unknown) => {
      const values = store.collection("values/", schema);
      await values.put("k", value);
      return [(await store.get("values/k"))?.json(), await values.get("k")];
    };

    expect(await written(z.object({ n: z.number().default(1) }), { x: 2 })).toEqual([
      { n: 1 },
      { n: 1 },
    ]);
    expect(
      await written(
        z.number().transform((n) => 2 * n),
        2,
      ),
    ).toEqual([2, 4]);
    expect(await written(z.string().transform(BigInt), "7")).toEqual(["7", 7n]);
    expect(await written(z.string().transform(decodeURI), "%25")).toEqual(["%25", "%"]);
    await expect(written(z.date(), new Date())).rejects.toThrowErrorMatchingInlineSnapshot(
      `[InvalidValueError: "values/k": the value as JSON is invalid: Invalid input: expected date, received string]`,
    );
    for (const value of [undefined, 1n, new Set([1])])
      await expect(written(z.any(), value)).rejects.toMatchObject({
        code: "INVALID_VALUE",
        message: expect.stringContaining("JSON"),
      });
  });
});
