import type { Operation } from "@holdfast/protocol/commands";
import { del, put, range, txn } from "@holdfast/protocol/samples";
import { expect, test } from "vitest";
import { TestStore } from "../../test/test-store.ts";
import { type Excess, MemoryDemand } from "./memory-demand.ts";

const KEYS_MAX = 3;
const BYTES_MAX = 2_500;
const LEASE = 7n;

// Without loaded pages, the key index cannot count a short range.
const store = TestStore.withSession({ keyIndexLimits: { loadedBytesMax: 0 } });
store.do({ kind: "lease-grant", id: LEASE, ttlSeconds: 60 });
for (const key of "abc") store.do({ ...put(key, "v".repeat(1_000)), lease: LEASE });
store.do(put("d", "v"));

const copies = (keys: string) =>
  txn(
    [],
    [...keys].map((key) => ({ ...put(key, ""), ignoreValue: true })),
  );
const sort = (to: string, options = {}) =>
  txn(
    [],
    [range({ from: "a", to, ...options, limit: 1, sortTarget: "value", sortOrder: "ascend" })],
  );

test.each<[string, Excess | "fits", Operation]>([
  ["a deletion at the limit", "fits", del("a", "d")],
  [
    "short deletions above the limit",
    "deletions",
    txn([], [del("a", "c"), txn([], [], [del("c", "e")])]),
  ],
  ["an update in a full lease", "fits", { ...put("a"), lease: LEASE }],
  ["another key for a full lease", "lease-keys", { ...put("d"), lease: LEASE }],
  ["copies of few bytes", "fits", copies("abdx")],
  ["copies of many bytes", "values", copies("abc")],
  ["a sort of few bytes", "fits", sort("c")],
  ["a sort of many bytes", "values", sort("e")],
  ["that sort at an early revision", "fits", sort("e", { revision: 3 })],
  ["that sort with a filter", "fits", sort("e", { minModRevision: 3 })],
])("%s: %s", (_what, expected, operation) => {
  const demand = new MemoryDemand([operation], store.machine, KEYS_MAX);

  const excess = demand.isSmall
    ? undefined
    : store.rows.drive(demand.excess(store.machine.point, BYTES_MAX));

  expect(excess ?? "fits").toBe(expected);
});

test("a repeated grant does not count", () => {
  const grants = [LEASE, 8n].map((id) => ({ kind: "lease-grant", id, ttlSeconds: 60 }) as const);

  expect(new MemoryDemand(grants, store.machine, KEYS_MAX).grants).toBe(1);
});

test("a put with a time to live counts as a grant, or as a key of the lease that it shares", () => {
  const own = TestStore.withSession();
  const expiring = (key: string, ttlSeconds = 60) => put(key, "", { ttlSeconds });
  const demandOf = (...operations: Operation[]) =>
    new MemoryDemand(operations, own.machine, KEYS_MAX);
  own.do(expiring("a"));

  expect(demandOf(expiring("b"))).toMatchObject({ grants: 0, isSmall: true });
  expect(demandOf(expiring("b", 5), expiring("c", 5), expiring("d", 9)).grants).toBe(2);

  for (const key of "bc") own.do(expiring(key));
  const demand = demandOf(expiring("d"));
  expect(demand.isSmall).toBe(false);
  expect(own.rows.drive(demand.excess(own.machine.point, BYTES_MAX))).toBe("expiring-keys");
});
