import { type ByteString, type RowNeed, type Steps, toByteString } from "@holdfast/base";
import { encodeBatch, type Operation, type RangeResult } from "@holdfast/protocol/commands";
import { del, put, queryOf } from "@holdfast/protocol/samples";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { answerOf, drive, type SortedRows } from "../../test/memory-rows.ts";
import { TestStore } from "../../test/test-store.ts";
import { rangeSteps } from "../read/range-steps.ts";
import { CorruptRowError } from "../rows/row-decoder.ts";
import type { KeyIndexLimits } from "./key-index-limits.ts";
import { BOUND_BYTES_MAX } from "./page.ts";

type Query = Parameters<typeof queryOf>[0];
type Pair = readonly [key: ByteString, value: ByteString];

const keys = fc.string({ unit: fc.constantFrom("\0", "a", "b", "ÿ"), minLength: 1, maxLength: 3 });
const actions = fc.oneof(
  {
    weight: 5,
    arbitrary: fc.record({
      puts: fc.array(keys, { minLength: 1 }),
      bytes: fc.constantFrom(1, 20, 300),
    }),
  },
  { weight: 3, arbitrary: fc.record({ deletes: keys, to: fc.oneof(keys, fc.constant("")) }) },
  {
    weight: 8,
    arbitrary: fc.record({
      query: fc.record({
        from: keys,
        to: fc.oneof(keys, fc.constant("\0")),
        limit: fc.nat(4),
        sortOrder: fc.constantFrom("ascend", "descend"),
      }),
      back: fc.oneof(fc.constant(0), fc.nat(30)),
    }),
  },
  {
    weight: 8,
    arbitrary: fc.constantFrom("load", "load", "resume", "resume", "resume", "restart"),
  },
);
const limits = fc.record({
  pageKeysMax: fc.constantFrom(1, 2, 4, 12),
  loadedBytesMax: fc.constantFrom(0, 400, 1e6, 1e6),
  valueBytesMax: fc.constantFrom(0, 300, 1e6),
  changesBytesMax: fc.constantFrom(0, 500, 1e6),
});

/**
 * A store, and its keys at each revision as a sorted array. Reads and loads run in steps, between
 * which entries are applied.
 */
class Model {
  store: TestStore;
  readonly #limits: KeyIndexLimits;
  readonly #revisions: (readonly Pair[])[] = [[], []];
  /** Each call runs one step, and returns whether more follow. */
  #running: (() => boolean)[] = [];
  #isLoading = false;
  #sequence = 0;

  constructor(keyIndexLimits: KeyIndexLimits) {
    this.#limits = keyIndexLimits;
    this.store = TestStore.withSession({ keyIndexLimits });
  }

  put(list: readonly ByteString[], bytes: number): void {
    for (const key of list) {
      const value = String(this.#sequence).padEnd(bytes, ".");
      const pairs = [...this.#latest.filter(([other]) => other !== key), [key, value] as const];
      this.#revisions.push(pairs.sort(([a], [b]) => (a < b ? -1 : 1)));
      this.#send(put(key, value));
    }
  }

  delete(from: ByteString, to: ByteString): void {
    const left = this.#latest.filter(([key]) => !isIn(key, from, to));
    if (left.length < this.#latest.length) this.#revisions.push(left);
    this.#send(del(from, to));
  }

  read(query: Query, back: number): void {
    const { point, layout } = this.store.machine;
    const revision = Math.max(1, point.revision - back);
    const all = (this.#revisions[revision] ?? []).filter(([key]) =>
      isIn(key, query.from, query.to),
    );
    if (query.sortOrder === "descend") all.reverse();
    const pairs = all.slice(0, query.limit || undefined);
    this.#begin(rangeSteps(queryOf({ ...query, revision }), point, layout), (result) => {
      const { kvs, count, more } = result as RangeResult;
      const found = kvs.map(({ key, value }) => [toByteString(key), toByteString(value)]);
      expect([found, count, more]).toEqual([pairs, all.length, pairs.length < all.length]);
    });
  }

  load(): void {
    if (this.#isLoading) return;
    this.#isLoading = true;
    const { keyIndex, revision } = this.store.machine;
    this.#begin(keyIndex.loadNext(revision), () => {
      this.#isLoading = false;
    });
  }

  resume(): void {
    this.#running = this.#running.filter((step) => step());
  }

  restart(): void {
    while (this.#running.length > 0) this.resume();
    this.store = this.store.restarted({ keyIndexLimits: this.#limits });
  }

  get #latest(): readonly Pair[] {
    return this.#revisions.at(-1) ?? [];
  }

  #send(operation: Operation): void {
    this.store.send([operation], { firstSequence: this.#sequence, ackedBelow: this.#sequence++ });
  }

  #begin<Result>(steps: Steps<Result>, ended: (result: Result) => void): void {
    const view: SortedRows = this.store.rows.published.copy();
    let step = steps.next();
    this.#running.push(() => {
      if (step.done !== true) step = steps.next(answerOf(step.value, view));
      if (step.done === true) ended(step.value);
      return step.done !== true;
    });
  }
}

function isIn(key: ByteString, from: ByteString, to = ""): boolean {
  return to === "" ? key === from : key >= from && (to === "\0" || key < to);
}

test("lists and counts equal those of a sorted array, while writes, loads and restarts happen", async () => {
  await fc.assert(
    fc.property(fc.array(actions, { maxLength: 120, size: "max" }), limits, (list, given) => {
      const model = new Model(given);
      for (const action of list) {
        if (typeof action === "string") model[action]();
        else if ("query" in action) model.read(action.query, action.back);
        else if ("deletes" in action) model.delete(action.deletes, action.to);
        else model.put(action.puts, action.bytes);
        expect(model.store.machine.keyIndex.loadedBytes).toBeLessThanOrEqual(given.loadedBytesMax);
      }
      model.restart();
    }),
    { numRuns: process.env["TESTS"] === "release" ? 5_000 : 200 },
  );
}, 240_000);

const KEYS = 1000;
const ALL = { from: "k", to: "l" };
const SMALL_PAGES = { keyIndexLimits: { pageKeysMax: 16 } };
const keyOf = (number: number): string => `k${String(number).padStart(3, "0")}`;

function filled(value = "", prefix = ""): TestStore {
  const store = TestStore.withSession(SMALL_PAGES);
  store.send(Array.from({ length: KEYS }, (_, at) => put(prefix + keyOf((at * 7) % KEYS), value)));
  return store;
}

/** The result of a read, and the number of rows that it has read. */
function measured({ machine, rows }: TestStore, query: Query) {
  let rowsRead = 0;
  const add = (need: RowNeed): void => {
    rowsRead += answerOf(need, rows.published)?.length ?? 0;
  };
  const steps = rangeSteps(queryOf(query), machine.point, machine.layout);
  const { count, kvs } = drive(steps, rows.published, add) as RangeResult;
  return { count, keys: kvs.length, rowsRead };
}

test("a page at an earlier revision is counted without rows, after creations and deletions", () => {
  const store = filled();
  const { revision } = store.machine;
  store.send([del("k5", "k6"), put("k7"), put("k8")]);

  for (const sortOrder of ["ascend", "descend"] as const) {
    const page = measured(store, { ...ALL, revision, limit: 20, sortOrder });
    expect(page).toEqual({ count: KEYS, keys: 20, rowsRead: 0 });
  }
});

test("a start reads no keys, and its first count reads only the pages at both ends", () => {
  const store = filled().restarted(SMALL_PAGES);
  expect(store.rows.own.scanned).toBeLessThan(KEYS / 5);

  const first = measured(store, { ...ALL, countOnly: true });
  store.loadPages();

  expect(first.count).toBe(KEYS);
  expect(first.rowsRead).toBeLessThanOrEqual(2 * 16);
  expect(measured(store, { ...ALL, countOnly: true })).toMatchObject({ count: KEYS, rowsRead: 0 });
});

test("a short range gets its inline values from memory soon, but a long list loads none", () => {
  const store = filled("v".repeat(100));
  store.range(ALL);
  expect(store.machine.keyIndex.hasRequests).toBe(false);

  const short = { from: "k12", to: "k13" };
  while (measured(store, short).rowsRead > 0 && store.machine.keyIndex.hasRequests)
    store.loadPages();
  store.do(put("k125", "w".repeat(100)));

  expect(measured(store, short)).toEqual({ count: 10, keys: 10, rowsRead: 0 });
});

test("deleted keys leave no pages behind", () => {
  const store = filled();

  store.do(del("k", "l"));

  expect(store.rowsOf("page")).toHaveLength(1);
  expect(store.machine.keyIndex.loadedBytes).toBeLessThan(1000);
});

test("readers and loads do not see the writes of an unfinished entry", () => {
  const store = filled();
  const cold = store.restarted(SMALL_PAGES);
  const operations = [del("k", "l")];
  const payload = encodeBatch({
    session: store.session,
    firstSequence: KEYS,
    ackedBelow: 0,
    operations,
  });

  for (const one of [store, cold]) {
    const { machine, rows } = one;
    drive(machine.apply({ index: 3, term: 1, payload }), rows.own, () => {
      rows.read(machine.keyIndex.loadNext(machine.revision));
      expect(measured(one, { ...ALL, limit: 5 })).toMatchObject({ count: KEYS, keys: 5 });
    });
    expect(measured(one, ALL).count).toBe(0);
  }
});

test("keys that share a very long prefix stay out of memory, and do not affect others", () => {
  const store = filled("", "k".repeat(BOUND_BYTES_MAX));

  expect(measured(store, { ...ALL, countOnly: true }).count).toBe(KEYS);
  expect(store.machine.keyIndex).toMatchObject({ loadedBytes: 0, hasRequests: false });

  store.send([put("a"), put("z"), del("a")]);
  for (const from of ["a", "z"]) expect(measured(store, { from }).rowsRead).toBe(0);
});

test("a state without page rows gets them from its keys", () => {
  const old = filled();
  for (const { key } of old.rowsOf("page")) old.rows.published.delete(key);
  const store = old.restarted(SMALL_PAGES);

  expect(measured(store, { ...ALL, countOnly: true }).count).toBe(KEYS);
  store.loadPages();

  expect(measured(store, ALL)).toEqual({ count: KEYS, keys: KEYS, rowsRead: 0 });
});

test("a count that contradicts the keys is corruption", () => {
  const corrupted = filled();
  corrupted.rows.published.delete(corrupted.rowsOf("current")[0]?.key ?? "");
  const store = corrupted.restarted();

  store.range(ALL);

  expect(() => store.loadPages()).toThrow(CorruptRowError);
});
