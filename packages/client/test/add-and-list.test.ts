import { expect, test } from "vitest";
import type { ListOptions } from "../src/index.ts";
import { collect, running, texts } from "./client-fixture.ts";

test("each addition gets its own sum, even if its response is lost", () =>
  running(async ({ client, cluster, time }) => {
    cluster.set({ kind: "silent" });
    time.clock.timer(100, () => cluster.set({ kind: "healthy" }));

    const responses = await Promise.all(
      [5, -7, -0, 2 ** 40].map((amount) => client.add("n", amount)),
    );

    expect(responses.map(({ value }) => value)).toEqual([5, -2, -2, 2 ** 40 - 2]);
    const txn = await client.txn({ then: [{ kind: "add", key: "n", amount: -(2 ** 40) }] });
    expect(txn.answers).toMatchObject([{ kind: "add", value: -2 }]);
    expect(await texts(client)).toEqual(["n=-2"]);
  }));

test.each([
  ...["", "x", "1.0", "1e3", " 1", "1\n", "+1", "01", "-0", "0x1", "1".repeat(300)].map(
    (value) => ({ value, amount: 1, code: "NOT_AN_INTEGER" }),
  ),
  { value: "9007199254740991", amount: 1, code: "OVERFLOW" },
  { value: "-9007199254740991", amount: -1, code: "OVERFLOW" },
  { value: "9007199254740993", amount: -10, code: "OVERFLOW" },
  { value: "1", amount: 0.5, code: "INVALID_ARGUMENT" },
])("$value plus $amount fails with $code, and changes nothing", ({ value, amount, code }) =>
  running(async ({ client }) => {
    await client.put("n", value);
    const rejection = { code, outcome: "not-applied" };

    await expect(client.add("n", amount)).rejects.toMatchObject(rejection);
    const both = client.transaction((tx) => {
      tx.put("a", "");
      tx.add("n", amount);
    });
    await expect(both).rejects.toMatchObject(rejection);

    expect(await texts(client)).toEqual([`n=${value}`]);
  }),
);

test("a list reads all its pages at one revision, until that is compacted", () =>
  running(async ({ client }) => {
    const keys = Array.from({ length: 100 }, (_, at) => `k/${100 + at}`);
    await Promise.all(["k", ...keys, "k0"].map((key) => client.put(key, "")));
    const list = (options: ListOptions = {}) => client.list({ prefix: "k/" }, options);
    const lists = [list(), list({ reverse: true }), list({ limit: 40 })];
    const late = list();
    for (const one of [...lists, late]) await one.next();

    const { revision } = await client.delete({ prefix: "k/" });

    const rests = await Promise.all(lists.map(collect));
    expect(rests.map((rest) => rest.map(({ key }) => key))).toEqual([
      keys.slice(1),
      keys.toReversed().slice(1),
      keys.slice(1, 40),
    ]);
    await client.compact(revision);
    const failure = await collect(late).catch((thrown: unknown) => thrown);
    expect(failure).toMatchObject({ code: "COMPACTED" });
    expect(failure).toMatchInlineSnapshot(
      `[RequestError: the cluster compacted revision 103 before all keys were read; restart the read; the history is limited by compaction.retention, the quota and disk space]`,
    );
  }));
