import { toByteString } from "@holdfast/base";
import {
  DEFAULT_OPERATION_LIMITS,
  describeFailure,
  encodeBatch,
  type Operation,
  validateOperation,
} from "@holdfast/protocol/commands";
import { compareNumber, del, plain, put, txn } from "@holdfast/protocol/samples";
import { describe, expect, test } from "vitest";
import { hashStateSteps } from "../../src/index.ts";
import { attachedKeysSteps, LEASES_MAX, type LeaseTable } from "../../src/leases/lease-table.ts";
import { drive } from "../memory-rows.ts";
import { TestStore } from "../test-store.ts";

const LEASE = 7n;

function grant(id = LEASE, ttlSeconds = 60): Operation {
  return { kind: "lease-grant", id, ttlSeconds };
}

function revoke(id = LEASE, expiry?: { readonly renewedIndex: number; readonly term: number }) {
  return { kind: "lease-revoke" as const, id, expiry };
}

/** A store with {@link LEASE}. */
function leased(options: { readonly revisionDeletionsMax?: number } = {}): TestStore {
  const store = TestStore.withSession(options);
  store.do(grant());
  return store;
}

function attached(store: TestStore, id = LEASE): readonly string[] {
  const budget = { spendPair: () => undefined, check: () => undefined } as never;
  const keys = store.rows.read(attachedKeysSteps(id, store.machine.layout, budget));
  return keys.map((key) => toByteString(key));
}

function reasonOf(store: TestStore, operation: Operation): string | undefined {
  const result = store.do(operation);
  return result.kind === "failed" ? result.failure.reason : undefined;
}

test("a full lease table rejects only the operations that need a new lease", () => {
  const store = TestStore.withSession();
  store.do(put("counter", "1"));
  const leases = store.machine.leases as LeaseTable;
  for (let id = 1n; id <= LEASES_MAX; id++) leases.grant(id, 60, 1);
  const add = (key: string): Operation => put(key, "", { amount: 1, ttlSeconds: 60 });

  expect(reasonOf(store, grant(-1n))).toBe("too-many-leases");
  expect(reasonOf(store, put("counter", "1", { ttlSeconds: 60 }))).toBe("too-many-leases");
  expect(reasonOf(store, add("new"))).toBe("too-many-leases");
  expect(store.do(add("counter"))).toMatchObject({ sum: 2 });
});

describe("a lease", () => {
  test("deletes its keys when it ends, in order and in one revision", () => {
    const store = leased();
    for (const key of ["b", "a", "a\0", "\xff"]) store.do(put(key, "v", { lease: LEASE }));
    store.do(put("other", "v"));

    expect(store.do(revoke())).toEqual({ kind: "lease-revoke", revision: 7, deleted: 4 });

    const { kvs } = store.range({ from: "\0", to: "\0" }) as { readonly kvs: readonly unknown[] };
    expect(plain(kvs)).toMatchObject([{ key: "other" }]);
    expect(store.machine.leases.count).toBe(0);
    expect(attached(store)).toEqual([]);
  });

  test.each([
    ["few keys", 3, false],
    ["more keys than stay in memory", 40, false],
    ["keys from before a restart", 3, true],
  ])("with %s deletes exactly those that are still attached", (_what, keys, restarts) => {
    let store = leased();
    for (let at = 0; at < keys; at++) store.do(put(`k${at}`, "v", { lease: LEASE }));
    if (restarts) store = store.restarted();
    const changes = [put("a", "v", { lease: LEASE }), put("k0", "detached"), del("k1")];

    const results = store.send([...changes, revoke()], { firstSequence: 100 });

    expect(results.at(-1)).toMatchObject({ deleted: keys - 1 });
    expect(plain(store.range({ from: "a", to: "z" }))).toMatchObject({ kvs: [{ key: "k0" }] });
    expect(attached(store)).toEqual([]);
  });

  test("without keys ends without a new revision", () => {
    const store = leased();

    expect(store.do(revoke())).toEqual({ kind: "lease-revoke", revision: 1, deleted: 0 });
  });

  test("has the keys whose last put named it", () => {
    const store = leased();
    store.do(grant(8n));
    for (const key of ["moves", "leaves", "goes", "stays"]) {
      store.do(put(key, "v", { lease: LEASE }));
    }

    store.do(put("moves", "v", { lease: 8n }));
    store.do(put("leaves", "v"));
    store.do(del("g", "h"));
    store.do(put("stays", "w", { ignoreLease: true }));

    expect(attached(store)).toEqual(["stays"]);
    expect(attached(store, 8n)).toEqual(["moves"]);
    expect(store.machine.leases.find(LEASE)?.keys).toBe(1);
  });

  test("is the same after a restart", () => {
    const store = leased();
    store.do(put("a", "v", { lease: LEASE }));
    store.do({ kind: "lease-renew", ids: [LEASE] });
    const before = store.machine.leases.find(LEASE);

    const again = store.restarted();

    expect(again.machine.leases.find(LEASE)).toEqual(before);
    expect(attached(again)).toEqual(["a"]);
  });

  test("with many keys ends in slices", () => {
    const store = leased();
    for (let at = 0; at < 3_000; at += 500) {
      const keys = Array.from({ length: 500 }, (_, key) => `${at + key}`);
      store.send(keys.map((key) => put(key, "v", { lease: LEASE })));
    }
    const { machine, rows, session } = store;
    const payload = encodeBatch({
      session,
      firstSequence: 5_000,
      ackedBelow: 4_000,
      operations: [revoke()],
    });
    let pauses = 0;
    const entry = { index: machine.applied.index + 1, term: 1, payload };

    const results = drive(machine.apply(entry), rows.own, ({ kind }) => {
      if (kind === "pause") pauses++;
    });

    expect(results).toMatchObject([{ kind: "lease-revoke", deleted: 3_000 }]);
    expect(pauses).toBeGreaterThanOrEqual(29);
  });

  test("rejects more keys than one revision may delete, but accepts puts of its own keys", () => {
    const store = leased({ revisionDeletionsMax: 2 });
    store.do(put("a", "v", { lease: LEASE }));
    store.do(put("b", "v", { lease: LEASE }));

    expect(reasonOf(store, put("c", "v", { lease: LEASE }))).toBe("lease-full");
    expect(reasonOf(store, put("b", "w", { lease: LEASE }))).toBeUndefined();
    store.do(del("a"));
    expect(reasonOf(store, put("c", "v", { lease: LEASE }))).toBeUndefined();
  });

  test("that does not exist makes every operation on it fail", () => {
    const store = TestStore.withSession();

    expect(reasonOf(store, put("a", "v", { lease: LEASE }))).toBe("lease-not-found");
    const both = [put("b", "v"), put("a", "v", { lease: LEASE })];
    expect(reasonOf(store, txn([], both))).toBe("lease-not-found");
    expect(reasonOf(store, revoke())).toBe("lease-not-found");
    expect(store.do({ kind: "lease-renew", ids: [LEASE] })).toMatchObject({ ttls: [0] });
    expect(store.machine.revision).toBe(1);
  });

  test("can be compared in transactions, and cannot be granted twice", () => {
    const store = leased();
    store.do(put("a", "v", { lease: LEASE }));

    const guarded = txn([compareNumber("a", "lease", "equal", LEASE)], []);
    expect(store.do(guarded)).toMatchObject({ succeeded: true });
    expect(reasonOf(store, grant())).toBe("lease-exists");
  });
});

describe("an expired lease", () => {
  test("stays if it was renewed after the leader's check", () => {
    const store = leased();
    const seen = { renewedIndex: store.machine.leases.find(LEASE)?.renewedIndex ?? 0, term: 1 };
    store.do({ kind: "lease-renew", ids: [LEASE] });

    expect(reasonOf(store, revoke(LEASE, seen))).toBe("expiry-overtaken");
    expect(store.machine.leases.count).toBe(1);
  });

  test("stays if the leader has changed", () => {
    const store = leased();
    const { renewedIndex = 0 } = store.machine.leases.find(LEASE) ?? {};

    expect(reasonOf(store, revoke(LEASE, { renewedIndex, term: 2 }))).toBe("expiry-overtaken");
    expect(reasonOf(store, revoke(LEASE, { renewedIndex, term: 1 }))).toBeUndefined();
  });

  test("is not confused with a new lease of the same id", () => {
    const store = leased();
    const seen = { renewedIndex: store.machine.leases.find(LEASE)?.renewedIndex ?? 0, term: 1 };
    store.do(revoke());
    store.do(grant());

    expect(reasonOf(store, revoke(LEASE, seen))).toBe("expiry-overtaken");
  });

  test("keeps its remaining time until it is renewed", () => {
    const store = leased();
    const { renewedIndex = 0 } = store.machine.leases.find(LEASE) ?? {};
    const checkpoint = (remainingSeconds: number, at = renewedIndex): number | undefined => {
      const leases = [{ id: LEASE, renewedIndex: at, remainingSeconds }];
      store.do({ kind: "lease-checkpoint", leases });
      return store.machine.leases.find(LEASE)?.remainingSeconds;
    };

    expect(checkpoint(40)).toBe(40);
    expect(checkpoint(50)).toBe(40);
    expect(store.restarted().machine.leases.find(LEASE)?.remainingSeconds).toBe(40);
    store.do({ kind: "lease-renew", ids: [LEASE] });
    expect(checkpoint(30)).toBe(60);
  });
});

test("an observer is called when a lease starts, is renewed or checkpointed, and ends", () => {
  const store = leased();
  const told: string[] = [];
  store.machine.leases.observe({
    begun: ({ id }) => told.push(`begun ${id}`),
    checkpointed: ({ id, remainingSeconds }) => told.push(`${id} has ${remainingSeconds} s`),
    ended: (id) => told.push(`ended ${id}`),
  });
  const { renewedIndex = 0 } = store.machine.leases.find(LEASE) ?? {};

  const leases = [{ id: LEASE, renewedIndex, remainingSeconds: 3 }];
  store.do({ kind: "lease-checkpoint", leases });
  store.do({ kind: "lease-renew", ids: [LEASE, 9n] });
  store.do(grant(9n));
  store.do(revoke());

  expect(told).toEqual(["7 has 3 s", "begun 7", "begun 9", "ended 7"]);
});

test("the state's hash covers leases without keys", () => {
  const hashOf = (ttlSeconds: number): number => {
    const store = TestStore.withSession();
    store.do(grant(LEASE, ttlSeconds));
    const { point, layout } = store.machine;
    return store.rows.read(hashStateSteps(point, layout)).hash;
  };

  expect(hashOf(60)).not.toBe(hashOf(61));
});

test("lease errors have etcd's messages where etcd has them", () => {
  const asked = (operation: Operation) => validateOperation(operation, DEFAULT_OPERATION_LIMITS);

  expect(asked(grant(1n, 9_000_000_001))).toMatchObject({
    code: "OUT_OF_RANGE",
    message: "etcdserver: too large lease TTL",
  });
  expect(asked(grant(1n, 9_000_000_000))).toBeUndefined();
  expect(asked(grant(0n))).toMatchObject({ reason: "lease-operation" });
  expect(asked(revoke(1n, { renewedIndex: 1, term: 1 }))?.reason).toBe("lease-operation");
  expect(asked({ kind: "lease-checkpoint", leases: [] })).toMatchObject({
    reason: "lease-operation",
  });
  expect(describeFailure({ reason: "lease-exists" })).toEqual({
    code: "FAILED_PRECONDITION",
    message: "etcdserver: lease already exists",
  });
});
