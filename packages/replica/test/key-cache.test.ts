import { silentLogger } from "@holdfast/base";
import {
  type Compare,
  encodeBatch,
  type Operation,
  type PutOperation,
} from "@holdfast/protocol/commands";
import type { PreparedBatch, StateMachine } from "@holdfast/state-machine";
import { STATE_LIMITS } from "@holdfast/storage";
import { expect, test } from "vitest";
import { openState } from "../src/apply/applied-state.ts";
import { runSteps } from "../src/apply/run-steps.ts";
import { Slices } from "../src/apply/slices.ts";
import { SlowStoreFixture } from "./slow-store-fixture.ts";

const SESSION = new Uint8Array(16).fill(7);
const KEY = Buffer.from("key");
const VALUE = Buffer.from("value");
const PUT: PutOperation = {
  kind: "put",
  key: KEY,
  value: VALUE,
  lease: 0n,
  prevKv: false,
  ignoreValue: false,
  ignoreLease: false,
};
const DELETE = {
  kind: "delete-range",
  key: KEY,
  rangeEnd: Buffer.alloc(0),
  prevKv: false,
} as const;
const COMPARE = { key: KEY, rangeEnd: Buffer.alloc(0), result: "equal" } as const;

/** A state that keeps no recent rows, and has the key in its engine. */
async function stateWithKey(keyCacheBytesMax = STATE_LIMITS.keyCacheBytesMax) {
  const fixture = new SlowStoreFixture({ syncReadMs: 0, asyncReadIterations: 0 });
  const { clock, eventLoop, engine } = fixture;
  const options = { sliceMs: 5, state: { ...STATE_LIMITS, recentBytesMax: 1, keyCacheBytesMax } };
  const { machine, rows, store } = await fixture.until(
    openState("state", {
      ...{ clock, eventLoop, options, logger: silentLogger },
      openEngine: async () => engine,
      published: () => undefined,
    }),
  );
  let index = 0;
  /** Applies an operation, and writes its rows to the engine. */
  const apply = async (operation: Operation) => {
    const batch = { session: SESSION, firstSequence: ++index, ackedBelow: 0 };
    const payload = encodeBatch({ ...batch, operations: [operation] });
    const before = engine.syncReads + engine.asyncReads;
    const prepared = machine.prepare(payload);
    const slices = new Slices(clock, eventLoop, 5);
    const applying = runSteps(machine.apply({ index, term: 1, payload, prepared }), rows, slices);
    const [result] = await fixture.until(Promise.resolve(applying));
    store.markCommitPoint(index);
    await fixture.until(store.flush());
    const reads = engine.syncReads + engine.asyncReads - before;
    return { result, reads, mayBeShort: prepared?.mayBeShort };
  };
  await apply({ kind: "session-open" });
  await apply(PUT);
  // The last written row is still among the recent ones.
  await apply({ ...PUT, key: Buffer.from("other") });
  return { apply, fixture, machine, rows, store };
}

test.each<[string, Operation, number]>([
  ["a put", PUT, 0],
  ["a deletion", DELETE, 0],
  ["a comparison of the version", txn({ ...COMPARE, target: "version", operand: 1n }, PUT), 0],
  ["a put that returns the previous pair", { ...PUT, prevKv: true }, 1],
  ["a put that keeps the value", { ...PUT, value: Buffer.alloc(0), ignoreValue: true }, 1],
  ["a deletion that returns the pair", { ...DELETE, prevKv: true }, 1],
  ["a comparison of the value", txn({ ...COMPARE, target: "value", operand: VALUE }, PUT), 1],
])("%s of a cached key has the same result as without the cache", async (_, operation, reads) => {
  const [cached, uncached] = [await stateWithKey(), await stateWithKey(0)];

  const expected = await uncached.apply(operation);

  expect(expected.reads).toBe(1);
  expect(await cached.apply(operation)).toEqual({
    result: expected.result,
    reads,
    mayBeShort: reads === 0,
  });
  const [key = ""] = cached.machine.rowKeysOf(prepared(cached.machine));
  expect(cached.store.get(key)).toEqual(uncached.store.get(key));
});

test("a key that was deleted is created again", async () => {
  const { apply } = await stateWithKey();
  await apply(DELETE);
  await apply({ ...PUT, key: Buffer.from("other") });
  await apply(PUT);

  const { result } = await apply({ ...PUT, prevKv: true });

  expect(result).toMatchObject({ prevKv: { version: 1, createRevision: 6 } });
});

test("a slow engine is not asked in advance for a cached key", async () => {
  const { fixture, machine, rows, store } = await stateWithKey();
  fixture.lag.syncReadMs = 2;
  for (let at = 0; at < 20; at++) store.get(`missing ${at}`);
  const keys = machine.rowKeysOf(prepared(machine));
  const prefetchedRows = async (mayBeShort: boolean): Promise<number> => {
    const before = fixture.engine.asyncReads;
    const prefetch = rows.prefetch([{ keys, mayBeShort }]);
    await fixture.until(prefetch?.ready ?? Promise.reject());
    prefetch?.end();
    return fixture.engine.asyncReads - before;
  };

  expect([await prefetchedRows(true), await prefetchedRows(false)]).toEqual([0, 1]);
});

function txn(compare: Compare, put: PutOperation): Operation {
  return { kind: "txn", compares: [compare], success: [put], failure: [] };
}

function prepared(machine: StateMachine): PreparedBatch {
  const batch = { session: SESSION, firstSequence: 1, ackedBelow: 0, operations: [PUT] };
  return machine.prepare(encodeBatch(batch)) as PreparedBatch;
}
