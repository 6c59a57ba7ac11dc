import { deadlineId, FIRST_LEGACY_SHARED_ID, type Operation } from "@holdfast/protocol/commands";
import { put, txn } from "@holdfast/protocol/samples";
import { expect, test } from "vitest";
import { TestStore } from "../test-store.ts";

const LIMITS = { kind: "set-limits", revisionBytes: 2 ** 30, items: 1_000 } as const;
const expiry = (timeMs: number) => ({ kind: "expire-keys", timeMs, offsetMs: 0, term: 1 }) as const;

test.for([
  ["a deadline", { clockOffsetMs: 0 }, deadlineId(60_000)],
  ["a legacy shared lease", {}, FIRST_LEGACY_SHARED_ID + 1n],
] as const)("no client revokes or renews %s", ([, date, id]) => {
  const store = TestStore.withSession();
  store.do(LIMITS);
  store.do(put("token", "", { ttlSeconds: 60, writtenAtMs: 0, ...date }));
  store.do(expiry(0));
  const revocation: Operation = { kind: "lease-revoke", id, expiry: undefined };

  expect(store.do(revocation)).toMatchObject({ failure: { reason: "permission-denied" } });
  expect(store.do({ kind: "lease-renew", ids: [id] })).toMatchObject({ ttls: [0] });
});

test("before feature level 6, an addition gives no TTL to a key that exists", () => {
  const store = TestStore.withSession();
  store.do(put("calls", "1"));

  store.do(put("calls", "", { amount: 1, ttlSeconds: 60, writtenAtMs: 0 }));

  expect([store.machine.leases.count, store.machine.deadlines.clock]).toEqual([0, undefined]);
});

test("one expiry deletes at most 10,000 keys, and the next one continues", () => {
  const store = TestStore.withSession();
  const date = { ttlSeconds: 1, writtenAtMs: 0, clockOffsetMs: 0 };
  store.do(
    txn(
      [],
      Array.from({ length: 10_001 }, (_, at) => put(`${at}`, "", date)),
    ),
  );

  store.do(expiry(1_000));
  expect(store.machine.deadlines.nextMs).toBe(1_000);
  store.do(expiry(1_000));

  expect(store.machine.deadlines.nextMs).toBe(Number.POSITIVE_INFINITY);
});

test("a put can lower the clock's offset, but only the leader raises it", () => {
  const store = TestStore.withSession();
  const offsetAfterPut = (clockOffsetMs: number) => {
    store.do(put("token", "", { ttlSeconds: 60, writtenAtMs: 0, clockOffsetMs }));
    return store.machine.deadlines.clock?.offsetMs;
  };

  expect([500, -9_000, 0].map(offsetAfterPut)).toEqual([500, -9_000, -9_000]);

  store.do(expiry(0));
  expect(store.machine.deadlines.clock?.offsetMs).toBe(0);
});
