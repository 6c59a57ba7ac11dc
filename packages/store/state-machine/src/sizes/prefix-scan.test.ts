import { type ByteString, type RowNeed, type Steps, toByteString } from "@holdfast/base";
import { del, put } from "@holdfast/protocol/samples";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { answerOf } from "../../test/memory-rows.ts";
import { TestStore } from "../../test/test-store.ts";
import { BLOCK_BYTES_MAX } from "../rows/block.ts";
import { PrefixScan } from "./prefix-scan.ts";
import { PREFIX_BYTES_MAX, type PrefixQuery, PrefixTally } from "./prefix-tally.ts";

const SEPARATED_BYTES_MIN = 1024;
const ALL: PrefixQuery = { prefix: "", depth: 1, limit: 1000 };

/** Measures as if large blocks were in value files, and lists the sizes of those that it reads. */
function measure(store: TestStore, query = ALL, exactBytesMax?: number) {
  const read: number[] = [];
  const respond = (need: RowNeed) => {
    if (need.kind !== "rows") return answerOf(need, store.rows.published);
    return need.keys.map((key) => {
      const row = store.rows.published.get(key);
      if (row === undefined || row.length < SEPARATED_BYTES_MIN) return row;
      if (need.acceptsSizes) return row.length;
      read.push(row.length);
      return row;
    });
  };
  const run = (steps: Steps<void>): void => {
    for (let step = steps.next(); !step.done;) step = steps.next(respond(step.value));
  };
  const scan = new PrefixScan(store.machine.layout, query, exactBytesMax);
  for (const page of scan.pages({ from: "", to: undefined }))
    run(page(store.machine.point.compactRevision));
  return { ...scan.finish(), read };
}

function tally(
  keys: readonly ByteString[],
  query: Partial<PrefixQuery>,
  bytesOf = (_: number) => 1,
) {
  const made = new PrefixTally({ ...ALL, ...query });
  for (const [at, key] of keys.entries())
    made.add(key, { keys: 1, liveBytes: bytesOf(at), historyBytes: 0, modRevision: 1 });
  return made.finish();
}

test("counts exactly the events that a garbage collection keeps, before and after it", async () => {
  const key = fc.constantFrom("a", "a/", "a/1", "a/2", "a\0/b", "b/c/d", "\xff");
  const value = fc.constantFrom(0, 9, 300, 2_000).map((length) => "v".repeat(length));
  const operation = fc.oneof(
    { weight: 6, arbitrary: fc.tuple(key, value).map(([k, v]) => put(k, v)) },
    fc.tuple(key, value).map(([k, v]) => put(k, v, { lease: 7n })),
    key.map((k) => del(k)),
  );
  const operations = fc.array(operation, { maxLength: 700, size: "max" });
  await fc.assert(
    fc.property(operations, fc.integer({ min: 1, max: 9 }), fc.nat(), (all, perEntry, back) => {
      const store = TestStore.withSession();
      store.do({ kind: "lease-grant", id: 7n, ttlSeconds: 60 });
      for (let at = 0; at < all.length; at += perEntry) store.send(all.slice(at, at + perEntry));
      store.do({ kind: "compact", revision: 1 + (back % store.machine.revision) });
      const before = measure(store, { ...ALL, depth: 3 });
      store.collect();
      const after = measure(store, { ...ALL, depth: 3 });

      const kept = new Map<ByteString, number>();
      for (const { key, value } of store.events()) {
        const name = toByteString(key);
        kept.set(name, (kept.get(name) ?? 0) + key.length + value.length);
      }
      const keys = after.largest.filter(({ isKey }) => isKey);
      expect(new Map(keys.map((one) => [one.prefix, one.liveBytes + one.historyBytes]))).toEqual(
        kept,
      );
      expect(after.total.keys).toBe(store.rowsOf("current").length);
      expect(before.largest).toEqual(after.largest);
    }),
    { numRuns: 40 },
  );
});

test("reads no large value", () => {
  const store = TestStore.withSession();
  for (let n = 0; n < 50; n++)
    store.send([put("hot/a", "x".repeat(60_000)), put(`cold/${n}`, "v")]);

  const { largest, read } = measure(store);

  expect(largest[0]).toMatchObject({ prefix: "hot/", keys: 1 });
  expect(largest[0]?.historyBytes).toBeCloseTo(49 * 60_005, -3);
  expect(read.filter((bytes) => bytes > BLOCK_BYTES_MAX)).toEqual([]);
});

function sendAll(store: TestStore, puts: readonly ReturnType<typeof put>[]): void {
  for (let at = 0; at < puts.length; at += 50)
    store.send(puts.slice(at, at + 50), { ackedBelow: at });
}

test("measures a rewritten key exactly after many tiny versions, at each depth", () => {
  const store = TestStore.withSession();
  sendAll(store, [
    ...Array.from({ length: 30_000 }, (_, n) => put(`a/${n % 1_000}`, "1")),
    ...Array.from({ length: 160 }, () => put("hot/state", "v".repeat(4_000))),
  ]);

  for (const depth of [1, 2, 3]) {
    const { largest } = measure(store, { ...ALL, depth });
    expect(largest[0]).toMatchObject({ prefix: "hot/", historyBytes: 159 * 4_009 });
  }
});

test("finds a few larger values among many small ones, and reads no block twice", () => {
  const store = TestStore.withSession();
  const bytesOf = (n: number) => (n % 997 === 500 ? 4_000 : 300);
  const order = Array.from({ length: 10_000 }, (_, n) => (n * 7_919) % 10_000);
  sendAll(
    store,
    order.map((n) => put(`${10_000 + n}`, "v".repeat(bytesOf(n)))),
  );

  const { largest, read, isEstimated } = measure(store, { ...ALL, limit: 11 });

  expect(largest.map(({ liveBytes }) => liveBytes)).toEqual([...Array(10).fill(4_005), 305]);
  expect(isEstimated).toBe(false);
  expect(read.length).toBeLessThanOrEqual(store.rowsOf("block").length);
});

test("estimates within 10% beyond its read budget, also if sizes alternate, and says so", () => {
  const store = TestStore.withSession();
  const puts = Array.from({ length: 20_000 }, (_, n) => [
    put(`many/${10_000 + n}`, "v".repeat(n % 2 === 0 ? 300 : 1_500)),
    ...(n % 4 === 0 ? [put("hot/a", "v".repeat(3_000)), put("tiny/a", "v")] : []),
  ]).flat();
  sendAll(store, puts);

  const { largest, read, isEstimated } = measure(store, ALL, 1_000_000);

  const expected = { "many/": 20_000 * 910, "hot/": 5_000 * 3_005 };
  expect(largest.map(({ prefix }) => prefix)).toEqual([...Object.keys(expected), "tiny/"]);
  for (const [at, bytes] of Object.values(expected).entries()) {
    const { liveBytes = 0, historyBytes = 0 } = largest[at] ?? {};
    expect(Math.abs((liveBytes + historyBytes) / bytes - 1)).toBeLessThan(0.1);
  }
  expect(isEstimated).toBe(true);
  expect(read.length).toBeLessThan(puts.length / 10);
});

test.for([
  ["prefixes", (n: number) => `${1_000_000 + n}/a`],
  ["keys without a slash", (n: number) => `${1_000_000 + n}`],
] as const)("finds the largest among 100,000 %s, and totals all", ([, keyOf]) => {
  const keys = Array.from({ length: 100_000 }, (_, n) => keyOf(n));
  const large = new Map([
    [3, 800],
    [50_000, 900],
    [99_999, 700],
  ]);

  const { total, largest, omitted } = tally(keys, { limit: 3 }, (at) => large.get(at) ?? 1);

  expect(largest.map(({ liveBytes }) => liveBytes)).toEqual([900, 800, 700]);
  expect(total).toMatchObject({ keys: 100_000, liveBytes: 99_997 + 2_400 });
  expect(omitted).toBe(99_997);
});

test("groups by slashes, but not by a leading one, and by the start of very long keys", () => {
  const long = "x".repeat(PREFIX_BYTES_MAX);
  const keys = ["/r/pods/a", "/r/pods/b", "/r/z", "a", "a/", "a//b", `${long}1`, `${long}2/b`];

  const { largest } = tally(keys, { depth: 2 });

  expect(largest.map(({ prefix, depth, isKey, keys }) => [prefix, depth, isKey, keys])).toEqual([
    ["/r/", 1, false, 3],
    ["a/", 1, false, 2],
    [long, 1, false, 2],
    ["/r/pods/", 2, false, 2],
    ["a", 1, true, 1],
    ["/r/z", 2, true, 1],
    ["a/", 2, true, 1],
    ["a//b", 2, true, 1],
  ]);
});
