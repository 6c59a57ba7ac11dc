import type { ByteString } from "@holdfast/base";
import { isReadRejection, type OperationResult } from "@holdfast/protocol/commands";
import { del, keysOf, put, txn } from "@holdfast/protocol/samples";
import { describe, expect, test } from "vitest";
import { TestStore } from "../../test/test-store.ts";

function compact(store: TestStore, revision: number): OperationResult {
  return store.do({ kind: "compact", revision });
}

/** The size of all blocks. */
function blockBytes(store: TestStore): number {
  return store.rowsOf("block").reduce((bytes, { value }) => bytes + value.length, 0);
}

function keysAt(store: TestStore, revision: number): readonly ByteString[] {
  const range = store.range({ from: "\0", to: "\0", revision });
  return isReadRejection(range) ? [range.reason] : keysOf(range.kvs);
}

describe("a compaction", () => {
  test("takes effect before any garbage is collected", () => {
    const store = TestStore.withSession();
    store.send([put("a", "1"), put("a", "2"), put("b", "3")]);

    expect(compact(store, 3)).toEqual({ kind: "compact", revision: 4 });

    expect(store.machine.collected).toBe(-1);
    expect(keysAt(store, 2)).toEqual(["compacted"]);
    expect(keysAt(store, 3)).toEqual(["a"]);
    expect(store.events().length).toBe(3);
  });

  test("of a compacted or future revision changes nothing", () => {
    const store = TestStore.withSession();
    store.send([put("a", "1"), put("a", "2")]);
    compact(store, 2);

    expect(compact(store, 2)).toMatchObject({
      failure: { reason: "compacted", compactRevision: 2 },
    });
    expect(compact(store, 4)).toMatchObject({ failure: { reason: "future-revision" } });
    expect(store.machine.compactRevision).toBe(2);
  });

  test("in the middle of an entry affects the following operations", () => {
    const store = TestStore.withSession();
    const results = store.send([
      put("a", "1"),
      put("a", "2"),
      { kind: "compact", revision: 3 },
      { kind: "compact", revision: 3 },
    ]);

    expect(results.map(({ kind }) => kind)).toEqual(["put", "put", "compact", "failed"]);
    expect(store.restarted().machine.compactRevision).toBe(3);
  });

  test("that is sent twice is applied once", () => {
    const store = TestStore.withSession();
    store.send([put("a", "1")], { firstSequence: 7 });
    const first = store.send([{ kind: "compact", revision: 2 }], { firstSequence: 8 });

    const again = store.send([{ kind: "compact", revision: 2 }], { firstSequence: 8 });

    expect(again).toEqual(first);
  });
});

describe("the garbage collection", () => {
  test("keeps the last version up to the compacted revision and all later ones", () => {
    const store = TestStore.withSession();
    for (const value of ["1", "2", "3", "4"]) store.do(put("a", value));
    compact(store, 4);

    store.collect();

    expect(store.events().length).toBe(2);
    expect(store.rowsOf("block").length).toBe(2);
    expect(store.range({ from: "a", revision: 4 })).toMatchObject({ count: 1 });
    expect(store.machine.collected).toBe(4);
  });

  test("removes a key that was deleted before the revision, and keeps a deletion at the revision", () => {
    const store = TestStore.withSession();
    store.send([put("a", "1"), del("a"), put("b", "1"), del("b")]);
    compact(store, 5);

    store.collect();

    expect(store.events().length).toBe(1);
    expect(keysAt(store, 5)).toEqual([]);
    store.do(put("c"));
    compact(store, 6);
    store.collect();
    expect(store.events().length).toBe(1);
  });

  test("shrinks a block with live events, and references to them stay valid", () => {
    const store = TestStore.withSession();
    const large = "x".repeat(1000);
    store.send([put("a", large), put("b", large), put("c", large), put("a", "2"), put("c", "3")]);
    const before = blockBytes(store);
    compact(store, 6);

    store.collect();

    expect(before - blockBytes(store)).toBeGreaterThan(2000);
    expect(store.range({ from: "b" })).toMatchObject({ kvs: [{ version: 1 }] });
    expect(store.range({ from: "b" })).toMatchObject({ kvs: [{ value: { length: 1000 } }] });
  });

  test("reduces the size of the live rows to that of a new store with the same data", () => {
    const store = TestStore.withSession();
    const large = "x".repeat(10_000);
    store.send([put("a", large), put("b", large), put("b", "2"), put("c", large), del("c")]);
    const before = store.machine.grownBytes;
    store.do(put("d"));
    compact(store, 7);
    store.collect();

    const fresh = TestStore.withSession();
    fresh.send([put("a", large), put("b", "2"), put("d")]);
    expect(before).toBeGreaterThan(30_000);
    expect(store.machine.grownBytes).toBe(fresh.machine.grownBytes);
    expect(store.restarted().machine.grownBytes).toBe(0);
  });

  test("removes all changes of a key that one transaction created and deleted", () => {
    const store = TestStore.withSession();
    // As in etcd, the check for duplicate keys ignores ranges with an open end.
    store.do(txn([], [put("a", "x".repeat(500)), del("a", "\0")]));
    store.do(put("b"));
    compact(store, 3);

    store.collect();

    expect(store.events().length).toBe(1);
    expect(blockBytes(store)).toBeLessThan(100);
  });

  test("does nothing before the first compaction", () => {
    const store = TestStore.withSession();
    store.do(put("a"));

    expect(store.rows.read(store.machine.planCollection())).toBeUndefined();
  });

  test("continues after a restart", () => {
    const store = TestStore.withSession();
    for (let n = 0; n < 3_000; n++) store.do(put(`k${n % 1_500}`, String(n)));
    compact(store, 3_001);
    store.collect(2);

    const restarted = store.restarted();

    expect(restarted.rowsOf("garbage").length).toBeGreaterThan(0);
    expect(restarted.rowsOf("history").length).toBeLessThan(3_000);
    restarted.collect();
    expect(restarted.rowsOf("garbage").length).toBe(0);
    expect(restarted.events().length).toBe(1_500);
  });

  test("collects the garbage of a later compaction afterwards", () => {
    const store = TestStore.withSession();
    for (let n = 0; n < 2_500; n++) store.do(put("k", String(n)));
    compact(store, 1_000);
    store.collect(1);
    compact(store, 2_000);

    store.collect();

    expect(store.machine.collected).toBe(2_000);
    expect(store.events().length).toBe(502);
  });

  test("writes a planned part once", () => {
    const store = TestStore.withSession();
    store.send([put("a"), put("a")]);
    compact(store, 3);
    const part = store.rows.read(store.machine.planCollection());
    if (part === undefined) throw new Error("there is nothing to collect");
    store.machine.writeCollection(part);

    expect(() => store.machine.writeCollection(part)).toThrowErrorMatchingInlineSnapshot(
      `[InvariantViolation: each planned part is written once, in order]`,
    );
  });
});

test.each([10, 5_000])(
  "removes a value of %i bytes whose own revision deleted its key",
  (bytes) => {
    const store = TestStore.withSession();
    store.send([txn([], [put("a", "v".repeat(bytes)), del("\0", "\0")]), put("b")]);

    store.do({ kind: "compact", revision: store.machine.revision });
    store.collect();

    expect(store.events()).toHaveLength(1);
  },
);
