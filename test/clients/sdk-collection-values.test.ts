import { isDeepStrictEqual } from "node:util";
import { open } from "holdfast";
import * as v from "valibot";
import { afterAll, describe, expect, test } from "vitest";
import { z } from "zod";
import { type Change, updatedIn } from "./collection-update.ts";

const store = await open({ callTimeoutMs: 60_000 });
afterAll(() => store.close());
const updated = updatedIn.bind(undefined, store);

async function updatedJson(...given: Parameters<typeof updated>) {
  const result = await updated(...given);
  return typeof result === "string" ? JSON.parse(result) : result;
}

describe("an update by an older schema", () => {
  const Item = z.object({ id: z.number(), count: z.number() });
  const Cart = z.object({ owner: z.object({ name: z.string() }).optional(), items: z.array(Item) });
  type Cart = z.infer<typeof Cart>;
  const [one, two] = [
    { id: 1, count: 1, gift: true },
    { id: 2, count: 1, note: "n" },
  ];
  const three = { id: 3, count: 1 };
  const STORED = { owner: { name: "Ann", email: "e" }, items: [one, two], coupon: "c" };
  const BEN = { owner: { name: "Ben", email: "e" } };

  test.for<[string, (cart: Cart) => Cart, object]>([
    [
      "copies an object without a change",
      (cart) => ({ ...cart, owner: { ...cart.owner } }) as Cart,
      {},
    ],
    [
      "changes an object in place",
      (cart) => Object.assign(cart.owner ?? {}, { name: "Ben" }) && cart,
      BEN,
    ],
    ["removes an object", ({ items }) => ({ items }), { owner: undefined }],
    ["clones the value", (cart) => structuredClone(cart), {}],
    ["parses its argument again", (cart) => ({ ...Cart.parse(cart), items: [] }), { items: [] }],
    [
      "reorders and changes elements",
      (cart) => ({
        ...cart,
        items: cart.items.toReversed().map((item) => Object.assign(item, { count: 2 })),
      }),
      { items: [two, one].map((item) => ({ ...item, count: 2 })) },
    ],
    [
      "removes an element and changes another",
      (cart) => ({
        ...cart,
        items: cart.items.slice(1).map((item) => Object.assign(item, { count: 2 })),
      }),
      { items: [{ ...two, count: 2 }] },
    ],
    [
      "inserts an element in place",
      (cart) => {
        cart.items.unshift({ ...three });
        return cart;
      },
      { items: [three, one, two] },
    ],
    ["deletes one of them", (cart) => Object.assign(cart, { coupon: undefined }), {}],
    ["adds a field that the schema removes", (cart) => ({ ...cart, isAdmin: true }), {}],
  ])("keeps the newer fields if it %s", async ([, change, changes]) => {
    expect(await updatedJson(Cart, STORED, change)).toEqual({ ...STORED, ...changes });
  });

  test.for<[string, (cart: Cart) => Cart, string]>([
    [
      "spreads an object",
      (cart) => ({ ...cart, owner: { ...cart.owner, name: "Ben" } }),
      "owner.email",
    ],
    ["rebuilds an object", ({ items }) => ({ items, owner: { name: "Ben" } }), "owner.email"],
    [
      "rebuilds an element",
      (cart) => ({ ...cart, items: cart.items.with(1, { id: 2, count: 2 }) }),
      "items.1.note",
    ],
    [
      "removes an element and adds another",
      (cart) => ({ ...cart, items: [...cart.items.slice(1), three] }),
      "items.1.gift",
    ],
    [
      "merges two objects",
      (cart) => ({ ...cart, owner: { name: "Ben", ...cart.owner, ...cart.items[0] } }),
      "owner.email",
    ],
    ["changes one of them", (cart) => ({ ...cart, coupon: "other" }), "coupon"],
  ])("fails if it %s", async ([, change, failsAt]) => {
    expect(await updated(Cart, STORED, change)).toEqual({ failsAt });
  });

  test("names the field and the remedy", async () => {
    await store.put("k", JSON.stringify(STORED));

    await expect(
      store.collection("", Cart).update("k", () => ({ items: [], owner: { name: "Ben" } })),
    ).rejects.toThrowErrorMatchingInlineSnapshot(
      `[InvalidValueError: "k": the update is invalid: owner.email: this would lose or change a stored field that the schema does not know; change the object in place, or use a loose schema, such as z.looseObject]`,
    );
  });

  test.for(["Ann", "Ben"])("swaps an owner and the deputy %s with their fields", async (name) => {
    const Person = z.object({ name: z.string() });
    const Team = z.object({ owner: Person, deputy: Person });
    const [owner, deputy] = [{ name: "Ann", isAdmin: true }, { name }];

    expect(
      await updatedJson(Team, { owner, deputy }, (team) => ({
        owner: team.deputy,
        deputy: team.owner,
      })),
    ).toEqual({ owner: deputy, deputy: owner });
    expect(
      await updated(Team, { owner, deputy }, (team) => ({
        owner: { ...team.deputy },
        deputy: { ...team.owner },
      })),
    ).toEqual({ failsAt: "owner.isAdmin" });
    expect(
      await updated(Team, { owner, deputy }, (team) => ({ ...team, owner: { ...team.deputy } })),
    ).toEqual({ failsAt: "owner.isAdmin" });
  });

  describe("with objects of one type in several places", () => {
    const Person = z.object({ name: z.string(), role: z.enum(["user"]).catch("user").optional() });
    const People = z.array(Person);
    const Lists = z.object({ todo: People, done: People });
    const Chain = Person.extend({ next: Person.optional() });
    const [ann, ben] = [{ name: "Ann", isAdmin: true }, { name: "Ben" }];
    const moveInClone: Change = (value) => {
      const clone = structuredClone(value);
      clone.done.push(clone.todo.shift());
      return clone;
    };

    test.for<[string, z.ZodType, object, Change, string]>([
      [
        "moves a clone to another list",
        Lists,
        { todo: [ann], done: [] },
        moveInClone,
        "done.0.isAdmin",
      ],
      [
        "moves a clone with a fallback",
        Lists,
        { todo: [{ ...ben, role: "newer" }], done: [] },
        moveInClone,
        "done.0.role",
      ],
      [
        "moves a changed copy",
        Lists,
        { todo: [ann], done: [] },
        () => ({ todo: [], done: [{ name: "Anne" }] }),
        "done.0.isAdmin",
      ],
      [
        "renames a key in a clone",
        z.record(z.string(), Person),
        { a: ann },
        (all) => ({ b: structuredClone(all).a }),
        "b.isAdmin",
      ],
      [
        "nests a copy of the value",
        Chain,
        ann,
        (first) => ({ ...ben, next: { ...first } }),
        "next.isAdmin",
      ],
      [
        "returns a copy of a nested object",
        Chain,
        { ...ben, next: ann },
        ({ next }) => ({ ...next }),
        "isAdmin",
      ],
      ["nests the value in a new one", Chain, ann, (next) => ({ ...ben, next }), "isAdmin"],
      [
        "replaces the value with a copy of a nested object",
        Chain,
        { ...ann, next: ben },
        ({ next }) => ({ ...next }),
        "isAdmin",
      ],
    ])("fails if it %s", async ([, schema, stored, change, failsAt]) => {
      expect(await updated(schema, stored, change)).toEqual({ failsAt });
    });

    test("gives no field to an object that is merged with another", async () => {
      const Team = z.object({ owner: Person, deputy: Person });
      const team = { owner: ann, deputy: ben };

      expect(
        await updatedJson(Team, team, (old) => ({
          ...old,
          deputy: { ...old.owner, ...old.deputy },
        })),
      ).toEqual(team);
      expect(
        await updatedJson(People, [ann, ben], (all) =>
          all.map((one: object) => ({ ...all[0], ...one })),
        ),
      ).toEqual([ann, ben]);
    });

    test("removes an element, although it copies its parents and adds another type", async () => {
      const Club = z.object({
        team: z.object({ name: z.string(), members: People }),
        log: z.array(z.object({ event: z.string() })),
      });
      const log = [{ event: "left" }];

      expect(
        await updatedJson(
          Club,
          { team: { name: "A", members: [ann, ben] }, log: [] },
          ({ team }) => ({
            team: { ...team, members: team.members.slice(1) },
            log,
          }),
        ),
      ).toEqual({ team: { name: "A", members: [ben] }, log });
    });
  });

  test("passes ordinary objects to the function", async () => {
    const Counts = z.record(z.string(), z.number());
    const Both = z.object({ item: Item, counts: Counts });
    const stored = `{"item":${JSON.stringify(one)},"counts":{"a":1.0}}`;

    expect(
      await updatedJson(Both, stored, ({ item, counts }) => ({
        item,
        counts: Counts.parse({ ...counts, b: +isDeepStrictEqual(item, { id: 1, count: 1 }) }),
      })),
    ).toEqual({ item: one, counts: { a: 1, b: 1 } });
  });

  test("leaves elements alone that only a default tells apart", async () => {
    const Items = z.array(z.object({ gift: z.boolean().default(false), sku: z.string() }));
    const stored = '[{"sku":"book","price":10},{"sku":"piano","gift":false,"price":9000}]';

    expect(await updated(Items, stored, (items) => items)).toBe(stored);
  });

  test("does not pair the elements of an array that the schema sorts or filters", async () => {
    const Sorted = z.array(Item).transform((items) => items.toSorted((a, b) => a.id - b.id));
    const Filtered = z.array(z.number()).transform((all) => all.filter((n) => n > 0));
    const Lists = z.object({ todo: Sorted, done: z.array(Item) });

    expect(await updatedJson(Sorted, [two, one], (items) => items)).toEqual([two, one]);
    expect(await updated(Sorted, [two, one], ([first]) => [first])).toHaveProperty("failsAt");
    expect(
      await updated(Lists, { todo: [two, one], done: [] }, ({ todo }) => ({
        todo: [],
        done: [{ ...todo[0] }],
      })),
    ).toHaveProperty("failsAt");
    expect(await updated(Filtered, [1, -1], (all) => [...all, 2])).toEqual({ failsAt: "" });
    expect(await updatedJson(Sorted, [one, two], (items) => [three, ...items])).toEqual([
      three,
      one,
      two,
    ]);
  });

  test("notices that the schema reorders elements that share no field", async () => {
    const Reversed = z.array(Item.partial()).transform((items) => items.toReversed());

    expect(await updated(Reversed, [{ id: 1 }, { count: 2 }], (items) => items.slice(1))).toEqual({
      failsAt: "0.count",
    });
  });

  test("fails if a field that the schema renames would undo the change", async () => {
    const Renaming = z
      .object({ name: z.string().optional(), oldName: z.string().optional() })
      .transform(({ name, oldName }) => ({ name: oldName ?? name }));

    expect(await updated(Renaming, { oldName: "Ann" }, () => ({ name: "Ben" }))).toEqual({
      failsAt: "",
    });
  });

  test("fails if the new variant of a union forbids them", async () => {
    const Union = z.union([z.object({ a: z.number() }), z.strictObject({ b: z.number() })]);

    expect(await updated(Union, { a: 1, x: 1 }, () => ({ b: 1 }))).toEqual({ failsAt: "" });
  });

  test("does not mix up two objects that have one fallback", async () => {
    const Person = z.object({ name: z.string() }).catch({ name: "" });
    const Team = z.object({ owner: Person, deputy: Person });

    expect(
      await updatedJson(Team, { owner: {}, deputy: { isAdmin: true } }, (team) => ({
        ...team,
        owner: Object.assign(team.owner, { name: "Ann" }),
      })),
    ).toEqual({ owner: { name: "Ann" }, deputy: { isAdmin: true } });
  });

  test("can change an object in place that the schema freezes", async () => {
    const Frozen = z.object({ item: Item.readonly() });

    expect(
      await updatedJson(Frozen, { item: one }, ({ item }) => ({
        item: Object.assign(item, { count: 2 }),
      })),
    ).toEqual({ item: { ...one, count: 2 } });
  });

  test("moves an object with the defaults that the function has seen", async () => {
    const listOf = (done: boolean) => z.array(Item.extend({ done: z.boolean().default(done) }));
    const Lists = z.object({ todo: listOf(false), archive: listOf(true) });

    expect(
      await updatedJson(Lists, { todo: [one], archive: [] }, ({ todo }) => ({
        todo: [],
        archive: todo,
      })),
    ).toEqual({ todo: [], archive: [{ ...one, done: false }] });
  });

  test("fails if a moved object would be read differently in its new place", async () => {
    const price = z.number();
    const Prices = z.object({
      euros: z.object({ price: price.transform((euros) => euros * 100) }),
      cents: z.object({ price }).optional(),
    });

    expect(
      await updated(Prices, { euros: { price: 3 } }, ({ euros }) => ({ euros, cents: euros })),
    ).toEqual({ failsAt: "cents" });
  });

  test("lets the function parse a record of its argument", async () => {
    const Items = z.object({ byId: z.record(z.string(), Item) });

    expect(await updatedJson(Items, { byId: { one } }, Items.parse)).toEqual({ byId: { one } });
  });
});

describe("an update of one field", () => {
  const count: Change = (value) => ({ ...value, n: value.n + 1 });
  const N = { n: z.number() };

  test.for([
    '"x":9007199254740993',
    '"x":[1e400,-0,1.0,1e-400]',
    '"x":{ "y": 0.1000000000000000000001 }',
    '"x":"\\ud83d\\u00e9 \\" ]"',
    '"__proto__":{"isAdmin":true}',
  ])("keeps %s", async (member) => {
    const loose = [z.looseObject(N), v.looseObject({ n: v.number() })];
    for (const schema of [undefined, z.object(N), z.record(z.string(), z.unknown()), ...loose])
      expect(await updated(schema, `{"n":1,${member}}`, count)).toBe(`{"n":2,${member}}`);
  });

  test.for<[string, Change, string]>([
    ['{"n":1,"x":1,"x":2}', count, ""],
    ['{"a":9007199254740993,"b":1}', ({ a, b }) => ({ a: b, b: a }), "b"],
    ["[9007199254740993]", (ids) => [...ids, 1], "0"],
  ])("fails on %s", async ([stored, change, failsAt]) => {
    expect(await updated(undefined, stored, change)).toEqual({ failsAt });
  });

  test("reads a value with a byte order mark", async () => {
    const stored = '\ufeff{"n":1}\r\n';

    expect(await updated(undefined, stored, (value) => value)).toBe(stored);
    expect(await updated(undefined, stored, count)).toBe('{"n":2}');
  });

  test("does not pass a change in a default on to the next key", async () => {
    const Tags = z.object({ list: z.array(z.string()) });
    const Tagged = z.object({ tags: Tags.default({ list: [] }) });

    for (const tag of ["a", "b"])
      expect(await updatedJson(Tagged, {}, (value) => value.tags.list.push(tag) && value)).toEqual({
        tags: { list: [tag] },
      });
  });

  test("fails on bytes that are not UTF-8, as reads do", async () => {
    const bytes = Buffer.from('{"n":1,"name":"Zo\xeb"}', "latin1");
    await store.put("latin/k", bytes);
    const values = store.collection("latin/");

    for (const call of [
      () => values.update("k", count),
      () => values.get("k"),
      () => values.page(),
    ])
      await expect(call()).rejects.toMatchObject({ code: "INVALID_VALUE" });
    expect(Buffer.from((await store.get("latin/k"))?.value ?? [])).toEqual(bytes);
  });

  test.for<[string, z.ZodType, unknown]>([
    ["a fallback", z.enum(["a"]).catch("a"), "newer"],
    ["a conversion", z.number().transform((euros) => euros * 100), 3],
    ["a split", z.string().transform((text) => text.split(",")), "a,b"],
    ["a date", z.coerce.date(), "2020-01-01"],
    [
      "a converted default",
      z
        .number()
        .default(1)
        .transform((euros) => euros * 100),
      undefined,
    ],
  ])("keeps another that has %s", async ([, field, x]) => {
    const Flat = z.object({ ...N, x: field });
    const Nested = z.object({ inner: Flat });
    const inPlace: Change = ({ inner }) => ({ inner: Object.assign(inner, { n: 2 }) });
    const copied: Change = ({ inner }) => ({ inner: count(inner) });

    expect(await updatedJson(Flat, { n: 1, x }, count)).toEqual({ n: 2, x });
    expect(await updatedJson(Nested, { inner: { n: 1, x } }, inPlace)).toEqual({
      inner: { n: 2, x },
    });
    expect(await updatedJson(Nested, { inner: { n: 1, x } }, copied)).toEqual(
      // A date or an array is still the same object in the copy.
      typeof field.parse(x) === "object" ? { inner: { n: 2, x } } : { failsAt: "inner.x" },
    );
  });

  test("takes a field that is set to its fallback for unchanged, whereas put stores it", async () => {
    const User = z.object({ role: z.enum(["user"]).catch("user") });
    const stored = '{"role":"newer"}';

    expect(await updated(User, stored, (user) => ({ ...user, role: "user" }))).toBe(stored);
    await store.collection("", User).put("k", { role: "user" });
    expect((await store.get("k"))?.text()).toBe('{"role":"user"}');
  });

  test("fails if it would store a fallback in an array", async () => {
    const Roles = z.array(z.enum(["a", "b"]).catch("a"));

    expect(await updated(Roles, ["newer"], (all) => [...all, "b"])).toEqual({ failsAt: "0" });
  });

  test("stores the random default that the function has seen, and normalizes new values", async () => {
    const Random = z.object({ id: z.number().default(Math.random), name: z.string().trim() });

    const stored = await updatedJson(Random, { name: "", plan: 1 }, (value) => ({
      ...value,
      name: ` ${value.id} `,
    }));

    expect(stored).toEqual({ id: expect.any(Number), name: `${stored.id}`, plan: 1 });
  });

  test("sees a change inside a date", async () => {
    const stored = await updatedJson(z.object({ at: z.coerce.date() }), { at: 0 }, (value) => {
      value.at.setUTCFullYear(2000);
      return value;
    });

    expect(stored).toEqual({ at: "2000-01-01T00:00:00.000Z" });
  });

  test("fails if the function returns nothing, although the schema has a default", async () => {
    expect(await updated(z.number().default(0), "7", () => {})).toEqual({ failsAt: "" });
  });
});
