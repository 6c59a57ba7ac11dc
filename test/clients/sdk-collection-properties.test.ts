import * as fc from "fast-check";
import { open } from "holdfast";
import * as v from "valibot";
import { afterAll, describe, expect, test } from "vitest";
import { z } from "zod";
import { type Any, updatedIn } from "./collection-update.ts";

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
    zod: z.object({
      a: Zod,
      b: Zod,
      list: z.array(Zod),
      done: z.array(Zod),
      byName: z.record(z.string(), Zod),
    }),
    valibot: v.object({
      a: Valibot,
      b: Valibot,
      list: v.array(Valibot),
      done: v.array(Valibot),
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
      done: fc.array(item, { maxLength: 1 }),
      byName: fc.dictionary(fc.constantFrom("p", "q"), item),
      extra: hidden,
    },
    { requiredKeys: ["a", "b", "list", "done", "byName"] },
  );

  const RUNS = 200;
  type Copy = (object: Any) => Any;
  const counted = (object: Any) => Object.assign(object, { count: object.count + 1 });
  const STEPS: Record<string, (value: Any, copy: Copy) => Any> = {
    swap: (value, copy) => ({ ...value, a: copy(value.b), b: copy(value.a) }),
    count: (value, copy) => ({ ...value, a: counted(copy(value.a)) }),
    countAll: (value, copy) => ({ ...value, list: value.list.map(copy).map(counted) }),
    reverse: (value, copy) => ({ ...value, list: value.list.map(copy).reverse() }),
    reverseInPlace: (value) => value.list.reverse() && value,
    shift: (value, copy) => ({ ...value, list: value.list.slice(1).map(copy) }),
    // An element that looks like the one that it replaces would count as unchanged.
    append: (value) => ({
      ...value,
      list: [...value.list, { sku: "z", count: 0, state: "new", gift: true }],
    }),
    move: (value, copy) => ({
      ...value,
      list: value.list.slice(1),
      done: [...value.done, ...value.list.slice(0, 1).map(copy)],
    }),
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
        fc.property(documents, fc.nat(2), async (document, indent) => {
          const text = toText(document, indent);

          expect(await updated(schema, text, (value) => value)).toBe(text);
          expect(await updated(schema, text, (value) => ({ ...value }))).toBe(text);
        }),
        { numRuns: 50 },
      ));

    /** The function runs on what the schema returns, and the model on all that is stored. */
    async function compare(copyIn: (value: Any) => Copy, modelCopyIn = copyIn) {
      const steps = fc.array(fc.constantFrom(...Object.values(STEPS)), {
        minLength: 1,
        maxLength: 3,
      });
      const rejected: Any[] = [];
      await fc.assert(
        fc.property(documents, steps, async (document, steps) => {
          const run = (first: Any, copyIn: (value: Any) => Copy) =>
            steps.reduce((value, step) => step(value, copyIn(value)), first);

          const after = await updated(schema, toText(document), (value) => run(value, copyIn));

          if (typeof after !== "string") rejected.push({ document, steps });
          else
            expect(fromText(after)).toEqual(
              fromText(toText(run(JSON.parse(JSON.stringify(document)), modelCopyIn))),
            );
        }),
        { numRuns: RUNS },
      );
      return rejected;
    }
    const spread = () => (object: Any) => ({ ...object });

    test("does to the stored value what the function would do to all of it, or fails", async () => {
      const { shift, append } = STEPS;
      const mayFail = ({ document, steps }: Any) =>
        toText([document.list, document.done]).includes("newer") ||
        (steps.includes(shift) && steps.includes(append));

      const rejected = await compare(() => (object) => object);

      expect(rejected.filter((one) => !mayFail(one))).toEqual([]);
    });

    test.for<[string, (value: Any) => Copy]>([
      ["spreads", spread],
      ["clones", () => (object) => structuredClone(object)],
      ["merges", (value) => (object) => ({ ...value.a, ...object })],
    ])("neither loses nor moves a field if it %s the objects, or fails", async ([, copyIn]) => {
      // With a schema, a merge overwrites each field that the function sees.
      const rejected = await compare(copyIn, schema === undefined ? copyIn : spread);

      expect(rejected.length).toBeLessThan(RUNS);
    });
  });
});
