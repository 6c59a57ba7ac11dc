import {
  type AppendResponse,
  Change,
  type Entry,
  type Namespace,
  type Outcome,
  open,
  type Priority,
  type Revision,
  type TxnBranchResponse,
  type TxnRequest,
  type TxnRequestOperation,
} from "holdfast";
import { afterAll, describe, expect, expectTypeOf, test } from "vitest";
import { z } from "zod";

const client = await open({ callTimeoutMs: 60_000 });
afterAll(() => client.close());
let namespaces = 0;
const fresh = (): Namespace => client.namespace(`${++namespaces}/`);
const putAll = (store: Namespace, ...keys: string[]) =>
  store.txn({ then: keys.map((key) => ({ kind: "put", key, value: "1" })) });

async function take<Item>(count: number, items: AsyncIterable<Item>): Promise<Item[]> {
  const taken: Item[] = [];
  for await (const item of items) if (taken.push(item) === count) break;
  return taken;
}

describe("a watch cursor", () => {
  test("resumes inside a transaction, in a namespace and in a collection", async () => {
    const store = fresh();
    const { revision } = await putAll(store, "n/c", "n/a", "n/b");
    await putAll(store, "n/d");
    const numbers = store.collection("n/", z.number());

    const [plain] = await take(1, store.watch({ prefix: "" }, { from: revision }));
    const [, typed] = await take(2, numbers.watch({ from: revision }));

    const rest = await take(3, store.watch({ prefix: "" }, { after: plain?.cursor }));
    expect(rest.map(({ key }) => key)).toEqual(["n/a", "n/b", "n/d"]);
    expect(await take(2, numbers.watch({ after: typed?.cursor }))).toMatchObject([
      { key: "b" },
      { key: "d" },
    ]);
  });

  test("at the end of a revision outlasts the compaction of that revision", async () => {
    const store = fresh();
    const { revision } = await putAll(store, "a", "b");
    const [first, last] = await take(2, store.watch({ prefix: "" }, { from: revision }));
    await client.compact((await putAll(store, "c")).revision);

    const resume = (change?: Change) =>
      take(1, store.watch({ prefix: "" }, { after: change?.cursor }));

    expect(await resume(last)).toMatchObject([{ key: "c" }]);
    await expect(resume(first)).rejects.toMatchObject({ code: "COMPACTED" });
  });

  test("of a watch never passes a change that was not returned", async () => {
    const store = fresh();
    const watch = store.watch({ prefix: "" });
    await watch.startRevision;
    const start = watch.cursor;
    await putAll(store, "a", "b");
    const { value: first } = await watch.next();
    watch.close();

    expect(watch.cursor).toBe(first?.cursor);
    expect(await take(1, store.watch({ prefix: "" }, { after: start }))).toMatchObject([
      { key: "a" },
    ]);
  });

  test("of a collection's watch stays before an invalid value", async () => {
    const store = fresh();
    await using watch = store.collection("", z.string()).watch();
    await watch.startRevision;
    await putAll(store, "a");
    await expect(watch.next()).rejects.toMatchObject({ code: "INVALID_VALUE" });

    expect(await take(1, store.watch({ prefix: "" }, { after: watch.cursor }))).toMatchObject([
      { key: "a" },
    ]);
  });

  test("is rejected if it is malformed, or from another store", async () => {
    await using other = await open();
    const [foreign] = await take(
      1,
      other.watch("a", { from: (await other.put("a", "")).revision }),
    );

    for (const options of [{ after: "7" }, { after: "" }, { after: foreign?.cursor, from: 1 }])
      expect(() => client.watch("a", options)).toThrow(
        expect.objectContaining({ code: "INVALID_ARGUMENT" }),
      );
    await expect(client.watch("a", { after: foreign?.cursor }).next()).rejects.toMatchObject({
      code: "CLUSTER_CHANGED",
    });
  });
});

test("ifAbsent writes only a missing key, also under a lock and in a collection", async () => {
  const store = fresh();
  const options = { ifAbsent: true, previous: true, ttlSeconds: 60 } as const;

  const first = await store.withLock("l", ({ store }) => store.put("k", "1", options));
  const second = await store.put("k", "2", options);

  expect(first).toMatchObject({ succeeded: true, previous: undefined });
  expect([second.succeeded, second.previous?.key, second.previous?.text()]).toEqual([
    false,
    "k",
    "1",
  ]);
  expect(await store.timeToLive("k")).toBeGreaterThan(0);
  const put = (key: string) => store.collection("").put(key, 3, { ifAbsent: true });
  expect([await put("k"), await put("other")]).toEqual([false, true]);
});

test.for([
  [{ prefix: "b" }, ["b1", "b2"]],
  [{ from: "b2" }, ["b2", "c"]],
  [{ to: "b2" }, ["a", "b1"]],
  [{ from: "b", to: "c" }, ["b1", "b2"]],
] as const)("a collection lists the range %j", async ([range, keys]) => {
  const store = fresh();
  await putAll(store, "m", "n/a", "n/b1", "n/b2", "n/c", "o");
  const numbers = store.collection("n/");
  const expected = keys.map((key) => ({ key, value: 1 }));

  expect(await take(9, numbers.list(range))).toEqual(expected);
  expect((await numbers.page(range)).entries).toEqual(expected);
  expect(await store.transaction((tx) => take(9, tx.collection("n/").list(range)))).toEqual(
    expected,
  );
});

test("the client follows the store's size limit", async () => {
  await using large = await open({ config: { clients: { requestBytesMax: 2_000_000 } } });

  await large.put("k", new Uint8Array(1_800_000));

  for (const bytes of [2_100_000, 9_000_000])
    await expect(large.put("k", new Uint8Array(bytes))).rejects.toMatchObject({
      code: "REQUEST_TOO_LARGE",
      outcome: "not-applied",
    });
});

test("the types follow the values", async () => {
  const store = fresh();
  const priority: Priority | undefined = undefined;
  const { revision } = await store.put("k", "1", {
    signal: undefined,
    priority,
    ttlSeconds: undefined,
  });
  expectTypeOf(revision).toEqualTypeOf<Revision>();
  expectTypeOf<Outcome>().toExtend<string>();

  const [change] = await take(1, store.watch("k", { from: revision, signal: undefined }));
  expect(change).toBeInstanceOf(Change);
  if (change?.kind === "put") expectTypeOf(change.entry).toEqualTypeOf<Entry>();

  const response = await store.txn({
    then: [
      { kind: "add", key: "n", amount: 2 },
      { kind: "get", key: "k" },
    ],
    else: [{ kind: "delete", keys: "k" }],
  });
  if (!response.succeeded) return expect.unreachable(`${response.answers[0].deleted}`);
  expect([response.answers[0].value, response.answers[1].count]).toEqual([2, 1]);
  const untyped: TxnRequest = { then: [{ kind: "get", key: "k" }] };
  expect((await store.txn(untyped)).answers[0]?.kind).toBe("range");
  const operations: TxnRequestOperation[] = [];
  expectTypeOf((await store.txn({ else: operations })).answers[0]).toEqualTypeOf<
    TxnBranchResponse | AppendResponse | undefined
  >();
  // @ts-expect-error: a misspelt field is still an error.
  await expect(store.txn({ then: [{ kind: "get", key: "k", limt: 1 }] })).rejects.toThrow();
});
