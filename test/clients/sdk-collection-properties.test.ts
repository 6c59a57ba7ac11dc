import fc from "fast-check";
import { open } from "holdfast";
import * as v from "valibot";
import { afterAll, describe, expect, test } from "vitest";
import { z } from "zod";
import { type Any, type Change, updatedIn } from "./collection-update.ts";

const store = await open({ callTimeoutMs: 60_000 });
afterAll(() => store.close());
const updated = updatedIn.bind(undefined, store);

describe("any update", () => {
  const Zod = z.object({
    sku: z.string(),
    count: z.number(),
    gift: z.boolean().default(false),
    state: z.enum(["new", "old"]).catch("old"),
  });
  const Valibot = v.object({
    sku: v.string(),
    count: v.number(),
    gift: v.optional(v.boolean(), false),
    state: v.fallback(v.picklist(["new", "old"]), "old"),
  });
  const SCHEMAS = {
    zod: z.object({ a: Zod, b: Zod, list: z.array(Zod), byName: z.record(z.string(), Zod) }),
    valibot: v.object({
      a: Valibot,
      b: Valibot,
      list: v.array(Valibot),
      byName: v.record(v.string(), Valibot),
    }),
    "no schema": undefined,
  };

  // `<…>` stands for a number with that text. There are few values, so that objects look alike.
  const hidden = fc.constantFrom(1, "s", { deep: [1] }, "<9007199254740993>", "<1e400>");
  const toText = (value: unknown, indent = 0) =>
    JSON.stringify(value, null, indent).replace(/"<(.*?)>"/g, "$1");
  const fromText = (text: string) =>
    JSON.parse(text.replace(/9007199254740993|1e400/g, '"<$&>"'), (name, value) =>
      name === "gift" && value === false ? undefined : value,
    );
  const item = fc.record(
    {
      sku: fc.constantFrom("x", "y"),
      count: fc.constant(0),
      state: fc.constantFrom("new", "old", "old", "old", "old", "newer"),
      gift: fc.boolean(),
      price: hidden,
      note: hidden,
    },
    { requiredKeys: ["sku", "count", "state"] },
  );
  const documents = fc.record(
    {
      a: item,
      b: item,
      list: fc.array(item, { maxLength: 4 }),
      byName: fc.dictionary(fc.constantFrom("p", "q"), item),
      extra: hidden,
    },
    { requiredKeys: ["a", "b", "list", "byName"] },
  );

  type Copy = (object: Any) => Any;
  const counted = (object: Any) => Object.assign(object, { count: object.count + 1 });
  const STEPS: Record<string, (value: Any, copy: Copy) => Any> = {
    swap: (value, copy) => ({ ...value, a: copy(value.b), b: copy(value.a) }),
    count: (value, copy) => ({ ...value, a: counted(copy(value.a)) }),
    countAll: (value, copy) => ({ ...value, list: value.list.map(copy).map(counted) }),
    reverse: (value, copy) => ({ ...value, list: value.list.map(copy).reverse() }),
    reverseInPlace: (value) => value.list.reverse() && value,
    shift: (value, copy) => ({ ...value, list: value.list.slice(1).map(copy) }),
    append: (value) => ({ ...value, list: [...value.list, { sku: "x", count: 0, state: "new" }] }),
    rotate: (value, copy) => {
      const [a, ...list] = [...value.list, value.a].map(copy);
      return { ...value, a, list };
    },
    rename: (value, copy) => ({
      ...value,
      byName: Object.fromEntries(
        Object.entries(value.byName).map(([name, one]) => [name === "p" ? "q" : "p", copy(one)]),
      ),
    }),
  };

  describe.for(Object.entries(SCHEMAS))("with %s", ([, schema]) => {
    test("keeps the stored bytes if it returns its argument or a spread of it", () =>
      fc.assert(
        fc.asyncProperty(documents, fc.nat(2), async (document, indent) => {
          const text = toText(document, indent);

          expect(await updated(schema, text, (value) => value)).toBe(text);
          expect(await updated(schema, text, (value) => ({ ...value }))).toBe(text);
        }),
        { numRuns: 50 },
      ));

    test("does to the stored value what the function would do to all of it, or fails", async () => {
      const steps = fc.array(fc.constantFrom(...Object.values(STEPS)), { maxLength: 3 });
      const copies = fc.constantFrom<Copy>(
        (object) => object,
        (object) => ({ ...object }),
      );
      const results = { written: 0, rejected: 0 };

      await fc.assert(
        fc.asyncProperty(documents, steps, copies, async (document, steps, copy) => {
          const change: Change = (value) => steps.reduce((last, step) => step(last, copy), value);
          const text = toText(document);

          const after = await updated(schema, text, change);

          results[typeof after === "string" ? "written" : "rejected"]++;
          if (typeof after === "string")
            expect(fromText(after)).toEqual(
              fromText(toText(change(JSON.parse(JSON.stringify(document))))),
            );
        }),
        { numRuns: 300 },
      );

      expect(results.written).toBeGreaterThan(3 * results.rejected);
    });

    test("loses nothing if it rebuilds the objects, or fails", () =>
      fc.assert(
        fc.asyncProperty(documents, async (document) => {
          const { count, countAll } = STEPS as Any;
          const change = (value: Any, copy: Copy) => countAll(count(value, copy), copy);

          const after = await updated(schema, toText(document), (value) =>
            change(value, (one) => structuredClone(one)),
          );

          if (typeof after === "string")
            expect(fromText(after)).toEqual(
              fromText(toText(change(document, (one) => ({ ...one })))),
            );
        }),
      ));
  });
});
