import { deepStrictEqual } from "node:assert";
import type { Operation } from "@holdfast/protocol/commands";
import { del, plain, put, range, txn } from "@holdfast/protocol/samples";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { TestStore } from "../../test/test-store.ts";
import { PAGE_ROWS } from "./range-plan.ts";

const ALL = { from: "\0", to: "\0" };
const LEASE: Operation = { kind: "lease-grant", id: 1n, ttlSeconds: 60 };

/**
 * Two stores that get the same operations. The second one has a history row for each earlier
 * version.
 */
function stores(earlierBytesMax: number) {
  const lists = TestStore.withSession({ earlierBytesMax });
  const rows = TestStore.withSession({ earlierBytesMax: 0 });
  const send = (operations: readonly Operation[]): void => {
    for (const store of [lists, rows]) store.send(operations);
  };
  return { lists, rows, send };
}

/** Reads the key `a` and all keys at each revision that is not compacted. */
function allReads(store: TestStore): unknown {
  const reads: unknown[] = [];
  const { compactRevision, revision: latest } = store.machine;
  for (let revision = Math.max(1, compactRevision); revision <= latest; revision++) {
    reads.push(store.range({ from: "a", revision }), store.range({ ...ALL, revision }));
  }
  return plain(reads);
}

test("a new key has no history row, and a key that is overwritten has one for many versions", () => {
  const store = TestStore.withSession();

  store.do(put("once"));
  expect(store.rowsOf("history")).toEqual([]);
  for (let version = 0; version < 1_000; version++) store.do(put("often"));

  expect(store.rowsOf("history").length).toBeLessThan(1_000 / 8);
  expect(Math.max(...store.rowsOf("current").map(({ value }) => value.length))).toBeLessThan(100);
});

test("an old range with a filter and a limit counts only the keys that it keeps, however many a page has", () => {
  const store = TestStore.withSession({ resultBytesMax: 4_096 });
  store.send(Array.from({ length: 500 }, (_, at) => put(`k${at}`)));
  const first = range({ ...ALL, revision: 500, limit: 1, minModRevision: 1 });

  expect(store.do(txn([], [put("k0"), first])).kind).toBe("txn");
});

test("an old range is complete if its keys and their history each fill several pages", () => {
  const { lists, rows, send } = stores(0);
  const keys = Array.from(
    { length: 2.5 * PAGE_ROWS },
    (_, at) => `k${String(at).padStart(4, "0")}`,
  );
  const revisions: number[] = [];
  for (const operations of [
    keys.map((key) => put(key, "first")),
    // The rows of this key alone fill more than a page.
    Array.from({ length: 1.5 * PAGE_ROWS }, () => put("k0999", "often")),
    keys.filter((_, at) => at % 3 === 0).map((key) => put(key, "second")),
    [del("k1100", "k2300")],
    keys.filter((_, at) => at % 7 === 0).map((key) => put(key, "third")),
  ]) {
    send(operations);
    revisions.push(lists.machine.revision - 1, lists.machine.revision - 200);
  }

  for (const revision of revisions) {
    for (const query of [{}, { limit: 1_200 }, { limit: 5, sortOrder: "descend" as const }]) {
      const request = { ...ALL, revision, ...query };
      deepStrictEqual(plain(lists.range(request)), plain(rows.range(request)));
    }
  }
  expect(lists.range({ ...ALL, revision: 2_501 })).toMatchObject({ count: 2_500 });
});

test("the garbage collection finds versions that move to history rows while it runs", () => {
  const { lists, rows, send } = stores(8);
  const keys = Array.from({ length: 3_000 }, (_, at) => `k${String(at).padStart(4, "0")}`);
  const putAll = (): void => send(keys.map((key) => put(key)));
  putAll();
  putAll();
  send([{ kind: "compact", revision: lists.machine.revision }]);

  lists.collect(1);
  expect(lists.hashKv()).toEqual(rows.hashKv());
  putAll();
  for (const store of [lists, rows]) store.collect();

  expect(plain(lists.rowsOf("block"))).toEqual(plain(rows.rowsOf("block")));
});

test("the garbage collection keeps a key that one revision deleted and put again", () => {
  const { lists, rows, send } = stores(64);
  // As in etcd, the check for duplicate keys ignores ranges with an open end.
  send([put("a", "1"), txn([], [put("0"), del("a", "\0"), put("a", "2")]), put("0")]);
  send([{ kind: "compact", revision: 4 }]);

  for (const store of [lists, rows]) store.collect();

  expect(lists.range({ from: "a" })).toMatchObject({ kvs: [{ modRevision: 3 }] });
  expect(plain(lists.rowsOf("block"))).toEqual(plain(rows.rowsOf("block")));
});

test("a part of a collection marks a limited number of versions, and none that was collected before", () => {
  const store = TestStore.withSession();
  for (let version = 0; version < 6; version++) {
    store.send(Array.from({ length: 900 }, (_, at) => put(`k${at}`)));
  }
  const compact = () => store.do({ kind: "compact", revision: store.machine.revision });

  compact();
  store.collect(1);
  expect(store.rowsOf("garbage")).toHaveLength(2_000);
  store.collect();
  store.do(put("other"));
  for (let at = 0; at < 900; at++) store.do(put(`k${at}`));
  compact();
  store.collect(1);

  expect(store.rowsOf("garbage")).toHaveLength(900);
});

test("a hash counts a version once, although a list and a garbage row name it", () => {
  const store = TestStore.withSession();
  for (let version = 0; version < 3; version++) {
    store.send(Array.from({ length: 10 }, (_, at) => put(`k${at}`)));
  }
  store.do({ kind: "compact", revision: store.machine.revision });
  const expected = store.hashKv();

  store.collect(1);

  // Each pass has room for the ten dead events of one block.
  expect(store.hashKv(0, 10)).toEqual(expected);
});

test("any changes of one key, also in one revision, give the same reads and garbage as without lists", async () => {
  const change = fc.constantFrom(put("a"), put("a", "", { lease: 1n }), del("a"), del("a", "\0"));
  const step = fc.oneof(
    { weight: 6, arbitrary: change },
    { weight: 3, arbitrary: fc.array(change, { maxLength: 4 }).map((list) => txn([], list)) },
    fc.constantFrom<Operation>(LEASE, { kind: "lease-revoke", id: 1n, expiry: undefined }),
    fc.nat({ max: 4 }),
  );
  await fc.assert(
    fc.property(fc.array(step, { size: "+1" }), fc.constantFrom(0, 8, 64), (steps, bytesMax) => {
      const { lists, rows, send } = stores(bytesMax);
      send([LEASE]);
      for (const next of steps) {
        const { revision } = lists.machine;
        send([typeof next === "number" ? { kind: "compact", revision: revision - next } : next]);
        if (typeof next === "number" && next % 2 === 0) lists.collect();
        expect(allReads(lists)).toEqual(allReads(rows));
        expect(lists.hashKv()).toEqual(rows.hashKv());
      }
      for (const store of [lists, rows]) store.collect();
      expect(plain(lists.rowsOf("block"))).toEqual(plain(rows.rowsOf("block")));
      expect(lists.rowsOf("history").length).toBeLessThanOrEqual(rows.rowsOf("history").length);
    }),
    { numRuns: process.env["TESTS"] === "release" ? 100 : 30 },
  );
});
