import * as fc from "fast-check";
import { expect, test } from "vitest";
import { OutOfBoundsError, type Transaction } from "../src/index.ts";
import { collect, running, texts } from "./client-fixture.ts";

const codeOf = ({ code }: { code: string }) => code;

test("an addition beyond a bound writes nothing, and its error has the key and the value", () =>
  running(async ({ client }) => {
    const bank = client.namespace("bank/");
    await bank.put("ann", "5");
    const pay = { kind: "add", key: "ann", amount: -30, min: 0 } as const;
    const receipt = { kind: "put", key: "receipt", value: "" } as const;

    const failures = await Promise.all(
      [
        bank.add("ann", -30, { min: 0 }),
        bank.add("ann", 30, { max: 34 }),
        bank.txn({ compare: [{ key: "ann", version: 0 }], then: [receipt], else: [receipt, pay] }),
        bank.transaction((tx) => {
          tx.put("receipt", "");
          tx.add("ann", -30, { min: 0 });
        }),
      ].map((call) => call.catch((failure) => failure)),
    );

    for (const failure of failures) {
      expect(failure).toBeInstanceOf(OutOfBoundsError);
      expect(failure).toMatchObject({ key: "bank/ann", value: 5, outcome: "not-applied" });
    }
    expect(failures.slice(0, 2).map(String)).toMatchInlineSnapshot(`
      [
        "OutOfBoundsError: "bank/ann" is 5, and the addition would leave it below its min; nothing was written",
        "OutOfBoundsError: "bank/ann" is 5, and the addition would leave it above its max; nothing was written",
      ]
    `);
    expect(await texts(bank)).toEqual(["ann=5"]);
    expect(await bank.add("ann", -5, { min: 0, max: 0 })).toMatchObject({ value: 0 });
  }));

test("a bound applies to what an earlier deletion in the txn has left", () =>
  running(async ({ client }) => {
    await client.put("n", "100");
    const then = [
      { kind: "delete", keys: { from: "a" } },
      { kind: "add", key: "n", amount: -30, min: 0 },
    ] as const;

    await expect(client.txn({ then })).rejects.toMatchObject({ code: "OUT_OF_BOUNDS", value: 0 });
  }));

test("a transaction writes nothing even if its function catches the error of a bound", () =>
  running(async ({ client }) => {
    const failing = client.transaction((tx) => {
      tx.put("n", "5");
      expect(() => tx.add("n", -30, { min: 0 })).toThrow(OutOfBoundsError);
      tx.put("receipt", "");
    });

    await expect(failing).rejects.toMatchObject({ code: "OUT_OF_BOUNDS", key: "n", value: 5 });
    expect(await texts(client)).toEqual([]);
  }));

test("a transaction passes its bounds exactly if the same calls outside it all do", () => {
  const small = fc.integer({ min: -3, max: 3 });
  const bounds = fc.oneof(fc.record({}), fc.record({ min: small }), fc.record({ max: small }));
  const kind = fc.constantFrom("add", "add", "add", "put", "delete", "get");
  return fc.assert(
    fc.property(small, fc.array(fc.record({ kind, amount: small, bounds })), (first, calls) =>
      running(async ({ client }) => {
        const play = async (store: Pick<Transaction, "add" | "put" | "delete" | "get">) => {
          for (const { kind, amount, bounds } of calls) {
            await {
              add: () => store.add("n", amount, { ...bounds }),
              put: () => store.put("n", `${amount}`),
              delete: () => store.delete("n"),
              get: () => store.get("n"),
            }[kind]();
          }
        };
        const [inside, outside] = [client.namespace("in/"), client.namespace("out/")];
        await Promise.all([inside.put("n", `${first}`), outside.put("n", `${first}`)]);

        const code = await inside.transaction(play).catch(codeOf);

        expect(code).toBe(await play(outside).catch(codeOf));
        expect(await texts(inside)).toEqual(code ? [`n=${first}`] : await texts(outside));
      }),
    ),
  );
});

test.each([
  ["5", false],
  ["100", true],
  ["-100", false],
  [undefined, false],
  ["29.5", "NOT_AN_INTEGER"],
])("whether %s is greater than the number 29: %s", (stored, expected) =>
  running(async ({ client }) => {
    if (stored !== undefined) await client.put("n", stored);

    const outcome = await client
      .txn({ compare: [{ key: "n", is: "greater", value: 29 }] })
      .then(({ succeeded }) => succeeded, codeOf);

    expect(outcome).toBe(expected);
  }),
);

test("a txn that adds to a key cannot order it against a string", () =>
  running(async ({ client }) => {
    const pay = (key: string) =>
      client.txn({
        compare: [{ key, is: "greater", value: "29" }],
        then: [{ kind: "txn", then: [{ kind: "add", key: "n", amount: -30 }] }],
      });

    await expect(pay("n")).rejects.toThrowErrorMatchingInlineSnapshot(
      `[RequestError: the txn adds to "n", but orders its value as text, where "5" is greater than "29"; compare it with a number, or give the addition a min or max]`,
    );
    expect(await pay("name")).toMatchObject({ succeeded: false });
  }));

test("appended keys sort in commit order, after the other keys of their prefix", () =>
  running(async ({ client }) => {
    const shop = client.namespace("shop/");
    await shop.put("log/zebra", "0");
    const append = (value: string) => ({ kind: "append", prefix: "log/", value }) as const;

    const first = await shop.append("log/", "1", { ttlSeconds: 60 });
    const { answers } = await shop.txn({ then: [append("2"), append("3")] });
    const last = await shop.transaction((tx) => ["4", "5"].map((one) => tx.append("log/", one)));

    const entries = await collect(shop.list({ prefix: "log/" }));
    expect(entries.map((entry) => entry.text()).join("")).toBe("012345");
    expect([first, ...answers, ...last].map(({ key, revision }) => [key, revision])).toEqual(
      entries.slice(1).map(({ key, modRevision }) => [key, modRevision]),
    );
    expect(entries[1]?.lease).not.toBe(0n);
  }));

test("the result of an append in a transaction has its key in JSON, and in a copy", () =>
  running(async ({ client }) => {
    const line = await client.transaction((tx) => tx.append("log/", ""));

    const [entry] = await collect(client.list({ prefix: "log/" }));
    const expected = { kind: "put", key: entry?.key, revision: entry?.modRevision };
    expect(JSON.parse(JSON.stringify(line))).toMatchObject(expected);
    expect({ ...line }).toEqual({ ...expected, keyBytes: entry?.keyBytes });
  }));

test.each(["~00000001000000000007", "~5x", "~00000001000000000007/note"])(
  "appends follow the key %s, as after an import from another store",
  (imported) =>
    running(async ({ client }) => {
      await client.put(`log/${imported}`, "0");

      for (const value of "12") await client.append("log/", value);

      expect((await texts(client)).map((text) => text.at(-1)).join("")).toBe("012");
    }),
);

test("an append fails if no key can follow, or if its prefix is empty", () =>
  running(async ({ client }) => {
    await client.put(`log/~${"9".repeat(20)}`, "");

    await expect(client.append("log/", "")).rejects.toMatchObject({ code: "OVERFLOW" });
    await expect(client.append("", "")).rejects.toMatchObject({ code: "INVALID_ARGUMENT" });
  }));

test.each<[string, (tx: Transaction, line: { key: string }) => unknown]>([
  ["use its key", (tx, line) => tx.put("last", line.key)],
  ["store its result", (tx, line) => tx.put("last", JSON.stringify(line))],
  ["list its prefix", (tx) => tx.range({ prefix: "log/" })],
  ["delete its prefix", (tx) => tx.delete({ prefix: "log/" })],
])("a function that has appended cannot %s", (_, act) =>
  running(async ({ client }) => {
    const failing = client.transaction((tx) => act(tx, tx.append("log/", "")));

    await expect(failing).rejects.toMatchObject({ code: "INVALID_ARGUMENT" });
    expect(await texts(client)).toEqual([]);
  }),
);
