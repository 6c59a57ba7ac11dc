import type { ByteString } from "@holdfast/base";
import { expect, test } from "vitest";
import { SlowStoreFixture } from "../../test/slow-store-fixture.ts";
import { PrefetchedRows } from "./prefetched-rows.ts";

const KEYS: readonly ByteString[] = Array.from({ length: 100 }, (_, at) => `k${at}`);

test("a row that is written during a prefetch is read with its new value", async () => {
  const { fixture, rows } = await opened();

  const prefetch = rows.prefetch(KEYS);
  write(fixture, rows, "k1", "new");
  await fixture.until(prefetch?.ready ?? Promise.reject());
  await fixture.until(fixture.store.flush());

  expect(text(rows.get("k1"))).toBe("new");
  expect(text(rows.get("k2"))).toBe("old");
  expect(fixture.engine.syncReads).toBe(1);
});

test("a late result of an ended prefetch does not affect a later prefetch of the same rows", async () => {
  const { fixture, rows } = await opened();
  fixture.lag.asyncReadIterations = 20;
  const late = rows.prefetch(KEYS);
  late?.end();
  write(fixture, rows, "k1", "new");
  await fixture.until(fixture.store.flush());
  fixture.lag.asyncReadIterations = 40;

  const again = rows.prefetch(KEYS);
  await fixture.until(late?.ready ?? Promise.reject());
  expect(text(rows.get("k1"))).toBe("new");
  await fixture.until(again?.ready ?? Promise.reject());

  expect(text(rows.get("k1"))).toBe("new");
  expect(text(rows.get("k2"))).toBe("old");
});

test("rows that the next entries need too are kept until those are applied", async () => {
  const { fixture, rows } = await opened();
  const first = rows.prefetch(KEYS);
  await fixture.until(first?.ready ?? Promise.reject());
  const second = rows.prefetch([...KEYS, ...KEYS.map((key) => `${key}!`)]);
  first?.end();
  await fixture.until(second?.ready ?? Promise.reject());
  const { asyncReads } = fixture.engine;

  expect(text(rows.get("k1"))).toBe("old");
  expect(rows.isInMemory("k1!")).toBe(true);
  expect(asyncReads).toBe(200);
  expect(fixture.engine.syncReads).toBe(0);
  second?.end();
  expect(rows.isInMemory("k1")).toBe(false);
});

test("rows of one request come from the prefetch, the store's memory and the engine", async () => {
  const { fixture, rows } = await opened();
  await fixture.until(rows.prefetch(KEYS)?.ready ?? Promise.reject());
  write(fixture, rows, "k1", "new");
  write(fixture, rows, "added", "x");
  const { asyncReads } = fixture.engine;

  const found = await fixture.until(rows.rows(["k2", "none", "k1", "added", "k3"]));

  expect(found.map(text)).toEqual(["old", undefined, "new", "x", "old"]);
  expect(fixture.engine.asyncReads).toBe(asyncReads + 1);
});

test("nothing is prefetched while the engine is fast", () => {
  const rows = new PrefetchedRows(
    new SlowStoreFixture({ syncReadMs: 0.9, asyncReadIterations: 2 }).store,
  );

  for (const key of KEYS) rows.get(key);

  expect(rows.prefetch(KEYS)).toBeUndefined();
});

async function opened() {
  const fixture = new SlowStoreFixture({ syncReadMs: 0, asyncReadIterations: 2 });
  const rows = new PrefetchedRows(fixture.store);
  for (const key of KEYS) rows.put(key, bytes("old"));
  fixture.store.markCommitPoint(1);
  await fixture.until(fixture.store.flush());
  fixture.lag.syncReadMs = 2;
  while (!rows.readsNeedThreadPool) rows.get("k1");
  fixture.engine.syncReads = 0;
  return { fixture, rows };
}

function write(
  fixture: SlowStoreFixture,
  rows: PrefetchedRows,
  key: ByteString,
  value: string,
): void {
  rows.put(key, bytes(value));
  rows.publish();
  fixture.store.markCommitPoint(fixture.store.durableIndex + 1);
}

function bytes(value: string): Uint8Array {
  return new TextEncoder().encode(value);
}

function text(value: Uint8Array | undefined): string | undefined {
  return value === undefined ? undefined : new TextDecoder().decode(value);
}
