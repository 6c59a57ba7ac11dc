import { FIRST_GROUP, type Steps } from "@holdfast/base";
import { encodeBatch, type Operation, type RangeQuery } from "@holdfast/protocol/commands";
import { del, put, queryOf, range, sessionId, txn } from "@holdfast/protocol/samples";
import { describe, expect, test } from "vitest";
import { drive, MemoryRows } from "../../test/memory-rows.ts";
import { TestStore } from "../../test/test-store.ts";
import { ResponseBudget, ResponseTooLargeError, rangeSteps, StateMachine } from "../index.ts";
import { PAGE_ROWS } from "./range-plan.ts";

const KEYS = 3_000;
const BY_VALUE = { from: "k", to: "l", sortTarget: "value", sortOrder: "ascend" } as const;
const store = TestStore.withSession();
for (let n = 0; n < KEYS; n++) store.do(put(`key${String(n).padStart(4, "0")}`, "v".repeat(300)));

/** Reads with a limit for the size of the response. */
function reading(query: Partial<RangeQuery>, bytesMax: number) {
  const steps = rangeSteps(
    queryOf({ from: "\0", to: "\0", ...query }),
    store.machine.point,
    store.machine.layout,
    new ResponseBudget(bytesMax),
  );
  return store.rows.read(steps);
}

/** All keys and values, and 32 bytes for each pair. */
const WHOLE = KEYS * (32 + 7 + 300);

describe("a response", () => {
  test.each<[string, Partial<RangeQuery>, number]>([
    ["a range", {}, WHOLE],
    ["a range at an old revision", { revision: KEYS }, WHOLE - (32 + 7 + 300)],
    ["a range without values", { keysOnly: true }, KEYS * (32 + 7)],
    ["a range ordered by value", { sortTarget: "value", sortOrder: "descend" }, WHOLE],
    ["a range with a limit", { limit: 10 }, 11 * (32 + 7 + 300)],
    ["the newest few of a range", { sortTarget: "mod", sortOrder: "descend", limit: 5 }, 5 * 339],
    [
      "the newest few at an old revision",
      { sortTarget: "mod", sortOrder: "descend", limit: 5, revision: KEYS },
      5 * 339,
    ],
    [
      "the last few keys at an old revision",
      { sortOrder: "descend", limit: 5, revision: KEYS },
      5 * 339 + 39,
    ],
    [
      "the last keys at an old revision, without values",
      { sortOrder: "descend", limit: 100, revision: KEYS, keysOnly: true },
      101 * 39,
    ],
    [
      "what was changed lately, at an old revision",
      { minModRevision: KEYS - 9, revision: KEYS },
      10 * 339,
    ],
    [
      "a few by value",
      { sortTarget: "value", sortOrder: "descend", limit: 5 },
      KEYS * 300 + 5 * 339,
    ],
    [
      "a few by value, at an old revision",
      { sortTarget: "value", sortOrder: "descend", limit: 5, revision: KEYS },
      (KEYS - 1) * 300 + 5 * 339,
    ],
  ])("to %s succeeds up to its limit and fails above it", (_what, query, bytes) => {
    expect(() => reading(query, bytes)).not.toThrow();
    expect(() => reading(query, bytes - 340)).toThrow(ResponseTooLargeError);
  });

  test("with the last keys at an old revision counts only those, whichever page has them", () => {
    const found = reading({ sortOrder: "descend", limit: 3, revision: KEYS }, WHOLE);

    const keys = "kvs" in found ? found.kvs.map(({ key }) => Buffer.from(key).toString()) : [];
    expect(keys).toEqual(["key2998", "key2997", "key2996"]);
  });

  test("with only a count has size 0", () => {
    expect(reading({ countOnly: true }, 0)).toMatchObject({ count: KEYS });
  });

  test("that is too large stops after the first page", () => {
    const { machine, rows } = store.restarted();
    const all = queryOf({ from: "\0", to: "\0" });
    const steps = rangeSteps(all, machine.point, machine.layout, new ResponseBudget(1000));

    expect(() => rows.read(steps)).toThrow(ResponseTooLargeError);
    expect(rows.published.scanned).toBe(PAGE_ROWS + 1);
  });
});

describe("values larger than the limit of the response", () => {
  const COUNT = 300;
  const VALUE_BYTES = 100_000;
  const large = TestStore.withSession();
  for (let n = 0; n < COUNT; n++) {
    large.do(put(`k${String(n).padStart(3, "0")}`, "v".repeat(VALUE_BYTES)));
  }
  const { layout, point } = large.machine;
  /** The limit of the response, and the blocks that are read before it takes effect. */
  const READ_BYTES_MAX = 1_000_000 + 9 * 400_000;

  /** Executes steps and adds up the size of the blocks that they read; 30 MB in all. */
  function blockBytes(steps: Steps<unknown>): number {
    const rows = large.rows.published;
    let bytes = 0;
    drive(steps, rows.copy(), (need) => {
      const keys = need.kind === "rows" ? need.keys : [];
      const blocks = keys.filter((key) => key.startsWith(layout.blockPrefix));
      for (const block of blocks) bytes += rows.get(block)?.length ?? 0;
    });
    return bytes;
  }

  test.each<[string, Partial<RangeQuery>]>([
    ["all of them", {}],
    ["all of them at an old revision", { revision: COUNT }],
    ["those within revision bounds", { minModRevision: 2 }],
    ["those within revision bounds at an old revision", { minModRevision: 2, revision: COUNT }],
    ["the newest ones", { sortTarget: "mod", sortOrder: "descend", limit: 250 }],
    ["all in the order of their values", { sortTarget: "value" }],
  ])("a read of %s stops loading them", (_what, query) => {
    const budget = new ResponseBudget(1_000_000);
    const all = queryOf({ from: "\0", to: "\0", ...query });
    let failure: unknown;
    const bytes = blockBytes(
      (function* () {
        try {
          return yield* rangeSteps(all, point, layout, budget);
        } catch (thrown) {
          failure = thrown;
          return undefined;
        }
      })(),
    );

    expect(failure).toBeInstanceOf(ResponseTooLargeError);
    // The filter needs one pass over all blocks, but keeps no values.
    const walks = query.minModRevision !== undefined && query.revision !== undefined ? 1 : 0;
    expect(bytes).toBeLessThan(READ_BYTES_MAX + walks * (COUNT + 4) * VALUE_BYTES);
  });

  test.each<[string, Partial<RangeQuery>]>([
    ["the first key", { limit: 1 }],
    ["the last key", { limit: 1, sortOrder: "descend" }],
    ["the newest key", { limit: 1, sortTarget: "mod", sortOrder: "descend" }],
    [
      "the last key within revision bounds",
      { limit: 1, sortOrder: "descend", maxModRevision: 100 },
    ],
  ])("a read of %s at an old revision succeeds", (_what, query) => {
    const budget = new ResponseBudget(2 * VALUE_BYTES + 1000);
    const all = queryOf({ from: "\0", to: "\0", revision: COUNT, ...query });

    const found = large.rows.read(rangeSteps(all, point, layout, budget));

    expect(found).toMatchObject({ more: true, count: COUNT - 1, kvs: [{ version: 1 }] });
    expect("kvs" in found && found.kvs[0]?.value.length).toBe(VALUE_BYTES);
  });

  test("a read of the last key at an old revision loads only its value", () => {
    const last = queryOf({ from: "\0", to: "\0", revision: COUNT, limit: 1, sortOrder: "descend" });

    const bytes = blockBytes(rangeSteps(last, point, layout, new ResponseBudget(WHOLE)));

    // The key before it is read too, to know whether there are more. Both keys are read twice: for
    // their fields, and for their values.
    expect(bytes).toBeLessThan(6 * VALUE_BYTES);
  });

  test.each<[string, Operation]>([
    ["a deletion", del("k", "l", true)],
    [
      "a transaction of puts",
      txn(
        [],
        Array.from({ length: 100 }, (_, n) => put(`k${100 + n}`, "", { prevKv: true })),
      ),
    ],
  ])("%s that returns them stops loading at the limit", (_what, operation) => {
    const writer = new MemoryRows(large.rows.published);
    const machine = new StateMachine({ group: FIRST_GROUP, writer, resultBytesMax: 1_000_000 });
    writer.drive(machine.open());
    const batch = { session: large.session, firstSequence: 5000, ackedBelow: 0 };
    const payload = encodeBatch({ ...batch, operations: [operation] });

    const bytes = blockBytes(machine.apply({ index: COUNT + 2, term: 1, payload }));

    expect(machine.revision).toBe(COUNT + 2);
    expect(bytes).toBeLessThan(READ_BYTES_MAX);
  });
});

test("a read of keys at an old revision does not count values that the same entry wrote", () => {
  const store = TestStore.withSession({ resultBytesMax: 1_024 });
  const keys = txn([], [range({ from: "k", to: "z", revision: 2, keysOnly: true })]);

  const results = store.send([put("k", "v".repeat(2_000)), put("l"), keys]);

  expect(results[2]).toMatchObject({ kind: "txn", responses: [{ range: { count: 1 } }] });
});

describe("a write whose result is too large", () => {
  const written = (resultBytesMax: number, operation: Operation) => {
    const rows = new MemoryRows();
    const machine = new StateMachine({ group: FIRST_GROUP, writer: rows, resultBytesMax });
    rows.drive(machine.open());
    const operations: Operation[] = [1, 2, 3, 4].map((n) => put(`k${n}`, "v".repeat(600)));
    const send = (firstSequence: number, list: readonly Operation[]) => {
      const batch = { session: sessionId(1), firstSequence, ackedBelow: 0, operations: list };
      const payload = encodeBatch(batch);
      return rows.drive(machine.apply({ index: machine.applied.index + 1, term: 1, payload }));
    };
    send(0, [{ kind: "session-open" }]);
    send(1, operations);
    const [result] = send(5, [operation]);
    return { result, rows: rows.published.all(), next: send(6, [put("z")])[0] };
  };

  test.each<[string, Operation]>([
    ["a deletion that returns the deleted pairs", del("k", "l", true)],
    [
      "a transaction with a large read",
      txn([], [range({ from: "k", to: "l" }), put("y"), del("k1")]),
    ],
  ])("%s is applied, and the result has only the revision", (_what, operation) => {
    const whole = written(1 << 20, operation);
    const limited = written(1_100, operation);

    expect(limited.result).toEqual({ kind: "answer-gone", revision: 6 });
    expect(whole.result).toMatchObject({ revision: 6, kind: operation.kind });
    expect(limited.next).toMatchObject({ kind: "put", revision: 7 });
    expect(limited.rows).toEqual(whole.rows);
  });

  test.each<[string, Operation]>([
    ["sorted values beyond the limit", txn([], [range({ ...BY_VALUE, limit: 1 })])],
    ["sorted values that it omits", txn([], [range({ ...BY_VALUE, keysOnly: true })])],
    [
      "the key after the limit",
      txn([], [put("l".repeat(2_000)), range({ from: "k4", to: "m", limit: 1 })]),
    ],
  ])("members with different limits store the same result, despite %s", (_what, operation) => {
    expect(written(1_100, operation)).toEqual(written(1 << 20, operation));
  });
});

test.each([
  ["with their keys", 256],
  ["in blocks", 0],
])(
  "the result of a deletion has the same size with values that are stored %s",
  (_where, inlineBytesMax) => {
    const kindOf = (resultBytesMax: number): string => {
      const one = TestStore.withSession({ resultBytesMax, inlineBytesMax });
      for (let n = 100; n < 200; n++) one.do(put(`k${n}`, "v".repeat(10)));
      return one.do(del("k", "l", true)).kind;
    };
    const bytes = 100 * (32 + 4 + 10);

    expect([kindOf(bytes), kindOf(bytes - 1)]).toEqual(["delete-range", "answer-gone"]);
  },
);
