import { runInNewContext } from "node:vm";
import { open } from "holdfast";
import * as v from "valibot";
import { afterAll, describe, expect, test } from "vitest";
import { z } from "zod";
import { type Any, updatedIn } from "./collection-update.ts";

const store = await open({ callTimeoutMs: 60_000 });
afterAll(() => store.close());
const updated = updatedIn.bind(undefined, store);

async function updatedJson(...given: Parameters<typeof updated>) {
  const result = await updated(...given);
  return typeof result === "string" ? JSON.parse(result) : result;
}

test.for([undefined, z.looseObject({})])(
  "put takes a value as it is at the call",
  async (schema) => {
    const putAll = (values: { put(key: string, value: Any): Promise<void> }) => {
      const reused = { at: { key: "" } };
      return Promise.all(
        ["a", "b"].map((key) => {
          reused.at.key = key;
          return values.put(key, reused);
        }),
      );
    };

    await putAll(store.collection("direct/", schema));
    await store.transaction((tx) => putAll(tx.collection("tx/", schema)));

    for (const key of ["direct/a", "tx/a"])
      expect((await store.get(key))?.json()).toEqual({ at: { key: "a" } });
  },
);

test("a mirror freezes its values, but not the objects that the schema shares", async () => {
  const shared = { tags: ["a"] };
  const Tagged = z.object({ list: z.array(z.object({})), more: z.any().default(() => shared) });
  await store.put("frozen/k", '{"list":[{}]}');
  const mirror = await store.collection("frozen/", Tagged).mirror();
  const value: Any = mirror.get("k");
  mirror.close();

  for (const part of [value, value.list, value.list[0], value.more.tags])
    expect(() => Object.assign(part, { 0: 1 })).toThrow(TypeError);
  expect(Object.isFrozen(shared.tags)).toBe(false);
});

describe("a value that JSON would change", () => {
  class Account {
    #balance = 1;
    deposit() {
      this.#balance++;
      return this;
    }
    get balance() {
      return this.#balance;
    }
  }
  class Point {
    x = 1;
  }

  test.for<[string, unknown, string?]>([
    ["a promise", Promise.resolve(1)],
    ["an error", new Error("e")],
    ["a regular expression", /a/],
    ["an ArrayBuffer", new ArrayBuffer(1)],
    ["a typed array", new Float32Array(1)],
    ["a Buffer", Buffer.from("a")],
    ["a date", new Date(0)],
    ["a URL", new URL("http://localhost")],
    ["a map of another realm", runInNewContext("new Map([[1, 2]])")],
    ["undefined in an array", [undefined], ".0"],
    ["a sparse array", new Array(1)],
    ["an array with fields", /a/.exec("a")],
    ["a function", () => 1],
    ["a symbol", Symbol("s")],
    ["a symbol key", { [Symbol("s")]: 1 }],
    ["a bigint", 1n],
    ["NaN", Number.NaN],
    ["infinity", Number.POSITIVE_INFINITY],
    ["a boxed value", Object("a")],
    ["an instance with private state", new Account()],
    ["an instance with fields", new Point()],
    ["inherited fields", Object.create({ a: 1 })],
    ["toJSON", { a: 1, toJSON: () => 1 }],
    ["toJSON that returns an object", { toJSON: () => ({}) }, ".toJSON"],
  ])("is rejected: %s", async ([, bad, below = ""]) => {
    const failsAt = `list.0.bad${below}`;
    const value = { list: [{ bad }] };
    for (const schema of [undefined, z.looseObject({}), v.object({ list: v.optional(v.any()) })]) {
      const failure = await store
        .collection("", schema as Any)
        .put("k", value)
        .catch((error) => error);

      expect([failure?.code, failure?.issues[0].path.join(".")]).toEqual([
        "INVALID_VALUE",
        failsAt,
      ]);
      expect(await updated(schema, {}, async () => value)).toEqual({ failsAt });
      await expect(
        store.transaction((tx) => tx.collection("", schema as Any).put("k", value)),
      ).rejects.toMatchObject({ code: "INVALID_VALUE" });
    }
  });

  test("is rejected if it is circular", async () => {
    const circular: unknown[] = [];
    circular.push(circular);

    expect(await updated(undefined, {}, () => circular)).toHaveProperty("failsAt");
  });

  test("includes a change in an instance, unless the schema can restore it", async () => {
    const Points = z.object({ x: z.number() }).transform((at) => Object.assign(new Point(), at));
    const Accounts = z.object({ balance: z.number() }).transform(() => new Account());

    expect(await updatedJson(Points, { x: 1, y: 1 }, (at) => Object.assign(at, { x: 2 }))).toEqual({
      x: 2,
      y: 1,
    });
    expect(await updated(Accounts, { balance: 1 }, (account) => account.deposit())).toEqual({
      failsAt: "",
    });
  });

  test("is explained", async () => {
    const put = (value: unknown) => store.collection("").put("k", value);

    await expect(put({ user: Promise.resolve() })).rejects.toThrowErrorMatchingInlineSnapshot(
      `[InvalidValueError: "k": the value is invalid: user: JSON cannot hold a promise; await it]`,
    );
    await expect(put({ at: new Date() })).rejects.toThrowErrorMatchingInlineSnapshot(
      `[InvalidValueError: "k": the value is invalid: at: JSON cannot hold an instance of Date; use plain objects, arrays, strings, finite numbers, booleans and null]`,
    );
  });

  test.for<[string, z.ZodType | undefined, unknown, string]>([
    ["another realm's objects", undefined, runInNewContext("({ a: [{}] })"), '{"a":[{}]}'],
    ["an object without a prototype", undefined, Object.create(null), "{}"],
    ["an undefined field", undefined, { a: undefined }, "{}"],
    ["negative zero", undefined, [-0], "[-0]"],
    ["a date that the schema restores", z.coerce.date(), new Date(0), '"1970-01-01T00:00:00.000Z"'],
    [
      "an instance that the schema reads",
      z.object({ balance: z.number() }),
      new Account(),
      '{"balance":1}',
    ],
  ])("does not include %s", async ([, schema, value, text]) => {
    await store.collection("", schema).put("k", value);

    expect((await store.get("k"))?.text()).toBe(text);
  });
});
