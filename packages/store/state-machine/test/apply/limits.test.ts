import { SeededRandom } from "@holdfast/base";
import { claimId, type Operation } from "@holdfast/protocol/commands";
import { del, put, range, sessionId, txn } from "@holdfast/protocol/samples";
import { describe, expect, test } from "vitest";
import { RESERVED_CLAIMS_MAX } from "../../src/leases/claims.ts";
import { ITEM_BYTES } from "../../src/limits/revision-memory.ts";
import { NODES_SESSIONS_MAX } from "../../src/sessions/session-table.ts";
import { TestStore } from "../test-store.ts";

const KEYS_MAX = 10;
const LIMITS: Operation = { kind: "set-limits", revisionBytes: KEYS_MAX * ITEM_BYTES, items: 4 };
/** Such a key counts as five short ones. */
const LONG = 192;
const NOSPACE: Operation = {
  kind: "alarm",
  action: "leader-raise",
  alarm: { member: 1n, kind: "nospace" },
};

const rejected = (reason: string) => ({ kind: "failed", failure: { reason } });
const grant = (id: bigint): Operation => ({ kind: "lease-grant", id, ttlSeconds: 60 });
const revoke = (id: bigint): Operation => ({ kind: "lease-revoke", id, expiry: undefined });
const keysIn = (store: TestStore) => store.range({ from: "\0", to: "\0", countOnly: true });

function puts(count: number, length = 0, options: Parameters<typeof put>[2] = {}) {
  return Array.from({ length: count }, (_, at) => put(`k${at}/`.padEnd(length, "x"), "", options));
}

function limited(before: readonly Operation[] = []): TestStore {
  const store = TestStore.withSession();
  store.send([...before, LIMITS]);
  return store;
}

describe("a deletion", () => {
  test.each([
    [KEYS_MAX, 0, { deleted: KEYS_MAX }],
    [KEYS_MAX + 1, 0, rejected("too-many-deletions")],
    [2, LONG, { deleted: 2 }],
    [3, LONG, rejected("too-many-deletions")],
    [1, 100_000, { deleted: 1 }],
  ])("of %i keys of %i bytes has the result %o", (count, length, result) => {
    expect(limited(puts(count, length)).do(del("k", "l"))).toMatchObject(result);
  });

  test("counts all ranges of a transaction together", () => {
    const deletion = txn([], [del("k0", "k2"), del("k2", "k3")]);

    expect(limited(puts(3, LONG)).do(deletion)).toMatchObject(rejected("too-many-deletions"));
  });

  test("has its old result in a log from before the first limits", () => {
    const store = TestStore.withSession();
    store.send(puts(100, LONG));

    expect(store.do(del("k", "l"))).toMatchObject({ deleted: 100 });
  });
});

test.each([
  ["a range delete", del("k", "l")],
  ["a lease revocation", revoke(1n)],
])("before the first limits, %s needs no more memory than in 0.2.0", (_, operation) => {
  const apply = (keys: number) => {
    const store = TestStore.withSession({ heldBytesMax: KEYS_MAX * ITEM_BYTES });
    store.send([grant(1n), ...puts(keys, LONG, { lease: 1n })]);
    return store.do(operation);
  };

  expect(apply(KEYS_MAX)).toMatchObject({ deleted: KEYS_MAX });
  expect(() => apply(KEYS_MAX + 1)).toThrow(expect.objectContaining({ code: "TOO_LITTLE_MEMORY" }));
});

test("the limits outlast a restart, and their row never changes", () => {
  const { machine, rows } = limited().restarted();
  const row = rows.published.all().find(({ key }) => key === "\x00\x01\x09");

  expect(machine.limits).toEqual({ revisionBytes: 6_400, items: 4 });
  expect(row?.value).toEqual(Uint8Array.of(1, 0x80, 0x32, 4));
});

test("a transaction copies no more than half of the limit", () => {
  const store = limited([put("a", "v".repeat(1_600)), put("b", "v".repeat(1_600)), put("c", "v")]);
  const copy = (...keys: string[]) =>
    txn(
      [],
      keys.map((key) => put(key, "", { ignoreValue: true })),
    );

  expect(store.do(copy("a", "b"))).toMatchObject({ kind: "txn" });
  expect(store.do(copy("a", "b", "c"))).toMatchObject(rejected("too-many-copies"));
});

test("a write that would sort more than half of the limit is applied without a result", () => {
  const store = limited([put("a", "v".repeat(2_000)), put("b", "v".repeat(2_000))]);
  const sorted = range({
    from: "a",
    to: "c",
    sortTarget: "value",
    sortOrder: "ascend",
    keysOnly: true,
  });

  expect(store.do(txn([], [put("z"), sorted]))).toMatchObject({ kind: "answer-gone", revision: 4 });
});

describe("a lease", () => {
  test("takes only the keys that one revision can delete, also from one batch", () => {
    const store = limited([grant(1n)]);

    const results = store.send(puts(3, LONG, { lease: 1n }));

    expect(results).toMatchObject([{ kind: "put" }, { kind: "put" }, rejected("lease-full")]);
    expect(store.restarted().machine.leases.find(1n)).toMatchObject({ longKeyBytes: 5_120 });
    expect(store.do(revoke(1n))).toMatchObject({ deleted: 2 });
  });

  test("counts the earlier puts of a transaction", () => {
    const store = limited([grant(1n)]);

    expect(store.do(txn([], puts(3, LONG, { lease: 1n })))).toMatchObject(rejected("lease-full"));
  });

  test("that is above lowered limits expires in several revisions, and cannot be renewed meanwhile", () => {
    const store = limited([grant(1n), ...puts(KEYS_MAX + 3, 0, { lease: 1n })]);
    const expire = () => {
      const { renewedIndex = 0 } = store.machine.leases.find(1n) ?? {};
      return store.do({ kind: "lease-revoke", id: 1n, expiry: { renewedIndex, term: 1 } });
    };
    expect(store.do(revoke(1n))).toMatchObject(rejected("too-many-deletions"));

    expect(expire()).toMatchObject({ deleted: KEYS_MAX });
    expect(store.do({ kind: "lease-renew", ids: [1n] })).toMatchObject({ ttls: [0] });
    expect(store.do(put("late", "", { lease: 1n }))).toMatchObject(rejected("lease-not-found"));
    expect(expire()).toMatchObject({ deleted: 3 });

    expect([store.machine.leases.count, keysIn(store)]).toMatchObject([0, { count: 0 }]);
  });
});

describe("a shared lease", () => {
  test("ends with its last key, however that key leaves it", () => {
    const store = limited();
    for (let ttlSeconds = 1; ttlSeconds < 50; ttlSeconds++)
      expect(store.do(put("a", "", { ttlSeconds }))).toMatchObject({ kind: "put" });
    store.send([put("b", "", { ttlSeconds: 60 }), put("c", "", { ttlSeconds: 600 })]);
    expect(store.machine.leases.count).toBe(3);

    store.send([del("a"), put("b"), del("c", "d")]);

    expect(store.restarted().machine.leases.count).toBe(0);
  });

  test("of an earlier version ends with the first limits if it has no key", () => {
    const dated = (key: string, ttlSeconds: number) => put(key, "", { ttlSeconds, writtenAtMs: 1 });
    const store = limited([grant(1n), dated("a", 1), dated("a", 2), dated("a", 3)]);
    expect(store.machine.leases.count).toBe(2);

    store.do(del("a"));

    expect([...store.machine.leases.all()]).toMatchObject([{ id: 1n }]);
  });
});

test("leases and sessions stop at the limit", () => {
  const store = limited();
  const open = (seed: number) =>
    store.send([{ kind: "session-open" }], { session: sessionId(seed), firstSequence: 1 })[0];

  expect(store.send([1n, 2n, 3n, 4n, 5n].map(grant)).slice(3)).toMatchObject([
    { kind: "lease-grant" },
    rejected("too-many-leases"),
  ]);
  expect([2, 3, 4, 5].map(open).slice(2)).toMatchObject([
    { kind: "session-open" },
    rejected("too-many-sessions"),
  ]);
});

test("a node can open its session after the limit has fallen far below the number of sessions", () => {
  const store = TestStore.withSession();
  const open = (id: number, firstSequence: number) => {
    const session = new Uint8Array(Uint32Array.of(id, 0, 0, 1).buffer);
    return store.send([{ kind: "session-open" }], { session, firstSequence })[0];
  };
  for (let id = 1; id <= NODES_SESSIONS_MAX + 10; id++) open(id, 1);
  store.do(LIMITS);

  expect(open(1e6, 1)).toMatchObject(rejected("too-many-sessions"));
  expect(open(1e6, 0)).toMatchObject({ kind: "session-open" });
});

test("claims have a reserve beyond the limit of leases and the alarm", () => {
  const store = limited([1n, 2n, 3n, 4n].map(grant));
  const random = new SeededRandom(1);
  const [lease = 0n, ...others] = Array.from({ length: RESERVED_CLAIMS_MAX + 1 }, () =>
    claimId(random),
  );
  store.do(NOSPACE);

  const results = store.send([
    grant(lease),
    put("large", "v".repeat(2_000), { lease }),
    put("lock/1", "", { lease }),
    put("second", "", { lease }),
  ]);

  const noSpace = rejected("no-space");
  expect(results).toMatchObject([{ kind: "lease-grant" }, noSpace, { kind: "put" }, noSpace]);
  expect(store.send(others.map(grant)).slice(-2)).toMatchObject([{ kind: "lease-grant" }, noSpace]);
});

test("keys that are larger than a scan are counted, deleted and collected", () => {
  const store = TestStore.withSession({ keyIndexLimits: { loadedBytesMax: 0 } });
  for (const one of [...puts(4, 600_000), ...puts(4, 600_000)]) store.do(one);
  expect(keysIn(store)).toMatchObject({ count: 4 });

  expect(store.do(del("k", "l"))).toMatchObject({ deleted: 4 });
  expect(store.range({ from: "k", to: "l", countOnly: true, revision: 5 })).toMatchObject({
    count: 4,
  });
  store.do(put("last"));
  store.do({ kind: "compact", revision: store.machine.revision });
  store.collect();

  expect([store.rowsOf("history").length, store.events().length]).toEqual([0, 1]);
});
