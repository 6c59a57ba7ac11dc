import { fromByteString } from "@holdfast/base";
import { pointQuery, type RangeQuery } from "@holdfast/protocol/commands";
import {
  bytes,
  compareNumber,
  compareValue,
  keys,
  keysOf,
  operations,
  plain,
  put,
  queryOf,
  range,
  txn,
} from "@holdfast/protocol/samples";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { drive } from "../../test/memory-rows.ts";
import { TestStore } from "../../test/test-store.ts";
import { isReadOnlyTxn, ResponseBudget, rangeSteps, readOnlyTxnSteps } from "../index.ts";
import type { KeyIndexLimits } from "../key-index/key-index-limits.ts";
import { BLOCK_BYTES_MAX } from "../rows/block.ts";

/** Keys a to e with values in the opposite order. e is the oldest key and has the most versions. */
function letters(): TestStore {
  const store = TestStore.withSession();
  store.send([put("e", "0"), put("e", "0"), put("a", "9"), put("b", "8"), put("c", "7")]);
  store.send([put("d", "6"), put("e", "5")]);
  return store;
}

test.each<readonly [string, Partial<RangeQuery> & { from: string; to?: string }, string, boolean]>([
  ["one key", { from: "b" }, "b", false],
  ["from a key on", { from: "d", to: "\0" }, "de", false],
  ["a half-open range", { from: "b", to: "d" }, "bc", false],
  ["a reversed range", { from: "d", to: "b" }, "", false],
  ["limit", { from: "a", to: "\0", limit: 2 }, "ab", true],
  ["a limit equal to the count", { from: "a", to: "\0", limit: 5 }, "abcde", false],
  ["a negative limit", { from: "a", to: "\0", limit: -1 }, "abcde", false],
  ["keys descending", { from: "a", to: "\0", limit: 2, sortOrder: "descend" }, "ed", true],
  ["by value", { from: "a", to: "\0", sortTarget: "value" }, "edcba", false],
  [
    "by value, with a limit",
    { from: "a", to: "\0", sortTarget: "value", sortOrder: "ascend", limit: 2 },
    "ed",
    true,
  ],
  [
    "without a sort order, the limit applies by key",
    { from: "a", to: "\0", sortTarget: "value", limit: 2 },
    "cb",
    true,
  ],
  [
    "with revision bounds, the limit applies after sorting",
    { from: "a", to: "\0", sortTarget: "value", limit: 2, minModRevision: 1 },
    "ed",
    true,
  ],
  [
    "by version",
    { from: "a", to: "\0", sortTarget: "version", sortOrder: "descend", limit: 1 },
    "e",
    true,
  ],
  ["by creation", { from: "a", to: "\0", sortTarget: "create" }, "eabcd", false],
  ["by modification", { from: "a", to: "\0", sortTarget: "mod" }, "abcde", false],
  [
    "modified from 5 to 7",
    { from: "a", to: "\0", minModRevision: 5, maxModRevision: 7 },
    "bcd",
    false,
  ],
  [
    "created from 4 to 5",
    { from: "a", to: "\0", minCreateRevision: 4, maxCreateRevision: 5 },
    "ab",
    false,
  ],
  [
    "revision bounds apply before the limit",
    { from: "a", to: "\0", minModRevision: 6, limit: 2 },
    "cd",
    true,
  ],
  ["an old revision", { from: "a", to: "\0", revision: 4 }, "ae", false],
  [
    "an old revision, keys descending",
    { from: "a", to: "\0", revision: 5, sortOrder: "descend", limit: 2 },
    "eb",
    true,
  ],
  ["at the current revision", { from: "a", to: "\0", revision: 8 }, "abcde", false],
])("%s", (_, query, keys, more) => {
  const answer = letters().range(query);

  if ("kind" in answer) throw new Error(answer.message);
  expect([keysOf(answer.kvs).join(""), answer.more]).toEqual([keys, more]);
  expect(answer.revision).toBe(8);
});

test("the count depends on the revision, but not on the limit and the bounds", () => {
  const store = letters();
  const all = { from: "a", to: "\0" } as const;

  expect(store.range({ ...all, limit: 1, minModRevision: 8 })).toMatchObject({ count: 5 });
  expect(store.range({ ...all, countOnly: true })).toMatchObject({ count: 5, kvs: [] });
  for (const sortOrder of ["none", "ascend", "descend"] as const) {
    const past = store.range({ ...all, countOnly: true, revision: 5, sortOrder });
    expect(past).toMatchObject({ count: 3, kvs: [], more: false });
  }
});

test("keysOnly omits only the values", () => {
  expect(plain(letters().range({ from: "e", keysOnly: true }))).toMatchObject({
    kvs: [{ key: "e", value: "", createRevision: 2, modRevision: 8, version: 3 }],
  });
});

test("compacted and future revisions fail with etcd's messages", () => {
  const { rows, machine } = letters();
  const read = (revision: number) =>
    rows.read(
      rangeSteps(
        queryOf({ from: "a", revision }),
        { ...machine.point, revision: 8, compactRevision: 5 },
        machine.layout,
      ),
    );

  expect(read(9)).toMatchObject({
    code: "OUT_OF_RANGE",
    message: "etcdserver: mvcc: required revision is a future revision",
  });
  expect(read(4)).toMatchObject({
    code: "OUT_OF_RANGE",
    message: "etcdserver: mvcc: required revision has been compacted",
    compactRevision: 5,
  });
  expect(read(5)).toMatchObject({ count: 1 });
});

test("a range over many pages is complete and sorted, and pauses between pages", () => {
  const store = TestStore.withSession();
  const keys = Array.from({ length: 4500 }, (_, at) => `k${String(at).padStart(5, "0")}`);
  for (let at = 0; at < keys.length; at += 500) {
    store.send(keys.slice(at, at + 500).map((key) => put(key, `${key}${"v".repeat(at % 1000)}`)));
  }
  const { revision } = store.machine;
  store.send([put("k00000", "changed")]);
  const read = (query: Partial<RangeQuery>) => {
    let pauses = 0;
    const steps = rangeSteps(
      queryOf({ from: "k", to: "l", ...query }),
      store.machine.point,
      store.machine.layout,
    );
    const answer = drive(steps, store.rows.published, (need) => {
      if (need.kind === "scan") expect(need.scan.limit).toBeLessThanOrEqual(2000);
      if (need.kind === "pause") pauses += 1;
    });
    if ("kind" in answer) throw new Error(answer.message);
    expect(pauses).toBeGreaterThanOrEqual(2);
    return keysOf(answer.kvs);
  };

  expect(read({})).toEqual(keys);
  expect(read({ revision })).toEqual(keys);
  expect(read({ sortOrder: "descend" })).toEqual(keys.toReversed());
  expect(read({ sortTarget: "value" })).toEqual([...keys.slice(1), "k00000"].sort(byValue(store)));
  expect(read({ limit: 3 })).toEqual(keys.slice(0, 3));
});

test("a read-only transaction needs no log entry", () => {
  const store = letters();
  const reading = txn(
    [compareNumber("e", "version", "equal", 3n), compareValue("a", "greater", "8")],
    [range({ from: "a" }), range({ from: "b", to: "d", countOnly: true })],
    [range({ from: "x" })],
  );
  if (!isReadOnlyTxn(reading)) throw new Error("the transaction writes");

  const result = store.rows.read(
    readOnlyTxnSteps(reading, store.machine.point, store.machine.layout),
  );

  expect(plain(result)).toMatchObject({
    kind: "txn",
    revision: 8,
    succeeded: true,
    responses: [{ range: { kvs: [{ value: "9" }] } }, { range: { count: 2, revision: 8 } }],
  });
  expect(plain(result)).toEqual(plain(store.do(reading)));
});

test("a transaction with a write or a nested transaction needs a log entry", () => {
  expect(isReadOnlyTxn(txn([], [], [put("a")]))).toBe(false);
  expect(isReadOnlyTxn(txn([], [txn([], [])]))).toBe(false);
});

test("a read-only transaction fails if one range cannot be read", () => {
  const store = letters();
  const reading = txn([], [range({ from: "a" }), range({ from: "a", revision: 9 })]);
  if (!isReadOnlyTxn(reading)) throw new Error("the transaction writes");

  const result = store.rows.read(
    readOnlyTxnSteps(reading, store.machine.point, store.machine.layout),
  );

  expect(result).toMatchObject({ kind: "rejection", reason: "future-revision" });
});

test("a read-only transaction treats a negative revision as compacted after the first compaction", () => {
  const store = TestStore.withSession();
  store.do(put("a"));
  const reading = txn([], [range({ from: "a", revision: -1 })]);
  if (!isReadOnlyTxn(reading)) throw new Error("the transaction writes");
  const answer = () =>
    store.rows.read(readOnlyTxnSteps(reading, store.machine.point, store.machine.layout));

  const before = answer();
  store.do({ kind: "compact", revision: 2 });

  expect(before).toMatchObject({ kind: "txn", succeeded: true });
  expect(answer()).toMatchObject({ kind: "rejection", reason: "compacted" });
  expect(store.range({ from: "a", revision: -1 })).toMatchObject({ count: 1 });
});

function byValue(store: TestStore): (a: string, b: string) => number {
  const all = store.range({ from: "\0", to: "\0" });
  if ("kind" in all) throw new Error(all.message);
  const values = new Map(
    all.kvs.map((kv) => [keysOf([kv])[0], Buffer.from(kv.value).toString("latin1")]),
  );
  return (a, b) => ((values.get(a) ?? "") < (values.get(b) ?? "") ? -1 : 1);
}

test("each large value is a read of its own, so that no step of a range reads several", () => {
  const store = TestStore.withSession();
  const value = "x".repeat(300_000);
  for (const key of "abcd") store.do(put(key, value));
  const { point, layout } = store.machine;
  const steps = rangeSteps(queryOf({ from: "a", to: "e" }), point, layout);

  const reads: number[] = [];
  const found = drive(steps, store.rows.published, (need) => {
    if (need.kind === "rows") reads.push(need.keys.length);
  });

  expect(found).toMatchObject({ count: 4 });
  expect(reads).toEqual([1, 1, 1, 1]);
});

test.each([400, 2_000, 50_000])(
  "a read of %i bytes costs about those, whatever else its entry wrote",
  (size) => {
    const store = TestStore.withSession();
    const others = Array.from({ length: 50 }, (_, at) => put(`b${at}`, "x".repeat(2_000)));
    store.send([...others, put("a", "v".repeat(size)), put("c", "x".repeat(300_000))]);
    const { point, layout } = store.machine;
    const { published } = store.rows;
    let read = 0;

    drive(rangeSteps(queryOf({ from: "a" }), point, layout), published, (need) => {
      if (need.kind === "rows")
        for (const key of need.keys) read += published.get(key)?.length ?? 0;
    });

    expect(read).toBeGreaterThan(size);
    expect(read).toBeLessThanOrEqual(Math.max(BLOCK_BYTES_MAX, size + 100));
  },
);

test("a query for one key has the same result as one for a range with only this key", async () => {
  await fc.assert(
    fc.property(
      fc.array(operations, { maxLength: 12 }),
      keys,
      fc.oneof(fc.constant(1e9), fc.nat(1000)),
      (written, key, bytesMax) => {
        const store = TestStore.withSession();
        for (const operation of written) store.do(operation);
        const { machine, rows } = store;
        const read = (query: RangeQuery) => {
          const budget = new ResponseBudget(bytesMax);
          try {
            return rows.read(rangeSteps(query, machine.point, machine.layout, budget));
          } catch (error) {
            return String(error);
          }
        };
        const one = pointQuery(fromByteString(key));

        expect(read(one)).toEqual(read({ ...one, rangeEnd: bytes(`${key}\0`) }));
      },
    ),
  );
});

test.each([
  { valueBytesMax: 1e6, reverse: false, scanned: [true, true, false, false] },
  { valueBytesMax: 1e6, reverse: true, scanned: [true, true, false, false] },
  { valueBytesMax: 3e5, reverse: false, scanned: [true, true, true, true] },
])("a repeated list comes from memory if it fits: %j", ({ valueBytesMax, reverse, scanned }) => {
  const store = TestStore.withSession({ keyIndexLimits: { valueBytesMax, pageKeysMax: 64 } });
  const names = Array.from({ length: 4000 }, (_, at) => `k${1000 + at}`);
  for (let at = 0; at < names.length; at += 500)
    store.send(names.slice(at, at + 500).map((name) => put(name, name.repeat(20))));
  const query = queryOf({
    from: "\0",
    to: "\0",
    limit: 4000,
    sortOrder: reverse ? "descend" : "none",
  });
  const expected = (reverse ? names.toReversed() : names).map((name) => name.repeat(20));
  let loads = 0;

  const lists = scanned.map(() => {
    const { point, layout, keyIndex } = store.machine;
    let hasScanned = false;
    const found = drive(rangeSteps(query, point, layout), store.rows.published, (need) => {
      hasScanned ||= need.kind === "scan";
    });
    if ("kind" in found) throw new Error(found.message);
    expect(found.kvs.map(({ value }) => Buffer.from(value).toString())).toEqual(expected);
    if (keyIndex.hasRequests) loads++;
    store.loadPages();
    return hasScanned;
  });

  expect(lists).toEqual(scanned);
  expect(loads).toBe(scanned.includes(false) ? 1 : 0);
});

/** A store with 6,000 inline values, which take about 1 MB in the key index. */
function listedStore(keyIndexLimits: Partial<KeyIndexLimits>): TestStore {
  const store = TestStore.withSession({ keyIndexLimits: { pageKeysMax: 256, ...keyIndexLimits } });
  const names = Array.from({ length: 6000 }, (_, at) => `k${1000 + at}`);
  for (let at = 0; at < names.length; at += 500)
    store.send(names.slice(at, at + 500).map((name) => put(name, name.repeat(20))));
  return store;
}

/** Lists the keys of a {@link listedStore}. Returns whether the key index has requested a load. */
function listLoads(store: TestStore, limit: number): boolean {
  const { point, layout, keyIndex } = store.machine;
  let hasRequested = false;
  for (let first = 1000; first < 7000; first += limit) {
    const query = queryOf({ from: `k${first}`, to: "\0", limit });
    store.rows.read(rangeSteps(query, point, layout));
    hasRequested ||= keyIndex.hasRequests;
    store.loadPages();
  }
  return hasRequested;
}

test.each([500, 1000, 1100, 1250, 1500, 2000, 2100])(
  "a single list with pages of %i keys loads no values",
  (limit) => {
    expect(listLoads(listedStore({}), limit)).toBe(false);
  },
);

test("a repeated list loads no values if the whole key index is too small for them", () => {
  const store = listedStore({});
  const { keyIndex } = store.machine;
  keyIndex.limitLoaded(keyIndex.loadedBytes + 100_000);

  const loads = [1, 2, 3, 4].map(() => listLoads(store, 2000));

  expect(loads).toEqual([false, false, false, false]);
  expect(keyIndex.evictions).toBe(0);
});
