import type { Operation } from "@holdfast/protocol/commands";
import { compareValue, del, put, range, txn } from "@holdfast/protocol/samples";
import { expect, test } from "vitest";
import { TestStore } from "../test/test-store.ts";

const NOTHING = { puts: 0, deletes: 0, txns: 0, keys: 0, compactedVersions: 0 };
const GRANT: Operation = { kind: "lease-grant", id: 7n, ttlSeconds: 60 };
const REVOKE: Operation = { kind: "lease-revoke", id: 7n, expiry: undefined };
const leased = (key: string) => put(key, "", { lease: 7n });

test.each<[string, readonly Operation[], Partial<typeof NOTHING>]>([
  ["each put", [put("a"), put("a"), put("b")], { puts: 3, keys: 2 }],
  ["no put that fails", [leased("a")], {}],
  ["a deleted range once", [put("a"), put("b"), del("a", "z")], { puts: 2, deletes: 1 }],
  ["a deletion that finds nothing", [del("a")], { deletes: 1 }],
  ["no transaction with one operation", [txn([], [put("a")])], { puts: 1, keys: 1 }],
  [
    "the chosen branch of a transaction",
    [txn([compareValue("a", "equal", "1")], [put("a")], [del("b"), range({ from: "a" })])],
    { deletes: 1, txns: 1 },
  ],
  ["the only key of a lease", [GRANT, leased("a"), REVOKE], { puts: 1, deletes: 1 }],
  [
    "the keys of a lease as one transaction",
    [GRANT, leased("a"), leased("b"), leased("c"), REVOKE],
    { puts: 3, deletes: 3, txns: 1 },
  ],
])("like etcd, a store counts %s", (_, operations, counts) => {
  const store = TestStore.withSession();

  store.send(operations);

  expect(store.machine.counts()).toEqual({ ...NOTHING, ...counts });
});

test("a resent write counts once", () => {
  const store = TestStore.withSession();

  for (const _ of [1, 2]) store.send([put("a")], { firstSequence: 0 });

  expect(store.machine.counts().puts).toBe(1);
});

test("each version that a compaction removes counts once", () => {
  const store = TestStore.withSession();
  store.send([put("a"), put("a"), put("a"), put("b"), del("b"), put("c")]);

  const counted = [3, 7].map((revision) => {
    store.do({ kind: "compact", revision });
    store.collect();
    return store.machine.counts().compactedVersions;
  });

  expect(counted).toEqual([1, 4]);
});

test("after a restart, the keys are counted without loading them", () => {
  const options = { keyIndexLimits: { pageKeysMax: 4 } };
  const store = TestStore.withSession(options);
  store.send(Array.from({ length: 50 }, (_, at) => put(`k${at}`)));

  const { machine } = store.restarted(options);

  expect(machine.counts()).toEqual({ ...NOTHING, keys: 50 });
  expect(machine.keyIndex.hasRequests).toBe(false);
});
