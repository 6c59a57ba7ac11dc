import { FIRST_GROUP, fromByteString } from "@holdfast/base";
import { encodeBatch, type Operation } from "@holdfast/protocol/commands";
import type { Entry } from "@holdfast/raft";
import { StateMachine } from "@holdfast/state-machine";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { Applier } from "../src/apply/applier.ts";
import { PrefetchedRows } from "../src/apply/prefetched-rows.ts";
import { runSteps } from "../src/apply/run-steps.ts";
import { TimeSlicer } from "../src/apply/time-slicer.ts";
import type { LaggingEngine } from "./lagging-engine.ts";
import { SlowStoreFixture } from "./slow-store-fixture.ts";

const SESSION = new Uint8Array(16).fill(7);
const ALL = { from: "", to: "\uffff", limit: Number.POSITIVE_INFINITY };

/**
 * Puts to few keys, so that a group of entries writes rows that were prefetched for the next one.
 */
const puts = fc.array(fc.array(fc.nat(400), { minLength: 60, maxLength: 120, size: "max" }), {
  minLength: 12,
  maxLength: 30,
  size: "max",
});

test("prefetched rows are never outdated", {
  timeout: 30_000,
}, async () => {
  await fc.assert(
    fc.property(puts, fc.nat(30), async (batches, asyncReadIterations) => {
      const direct = await replayed(batches, {
        syncReadMs: 0,
        asyncReadIterations: 0,
        ahead: false,
      });
      const ahead = await replayed(batches, { syncReadMs: 2, asyncReadIterations });

      expect(ahead.rows).toEqual(direct.rows);
    }),
    { numRuns: 30, plugins: [fc.interruptAfterTimeLimit(20_000)] },
  );
});

test("entries that touch many rows of a slow engine are applied from memory", async () => {
  const many = Array.from({ length: 20 }, () => Array.from({ length: 500 }, (_, at) => at));

  const { engine } = await replayed(many, { syncReadMs: 2, asyncReadIterations: 1 });

  expect(engine.asyncReads).toBeGreaterThan(400);
  expect(engine.syncReads).toBeLessThan(40);
});

test("rows of a slow engine are read in the thread pool, except for a few synchronous reads that measure its speed", async () => {
  const few = Array.from({ length: 400 }, (_, batch) => [batch % 50, (batch * 7) % 50]);

  const { engine, longestIterationMs } = await replayed(few, {
    syncReadMs: 3,
    asyncReadIterations: 1,
  });

  expect(engine.syncReads).toBeLessThan(40);
  expect(longestIterationMs).toBeLessThan(5 + 3);
});

test("rows of a fast engine are read on the event loop, also if that takes several slices", async () => {
  const wide = [Array.from({ length: 400 }, (_, at) => at)];

  const { engine, longestIterationMs } = await replayed(wide, {
    syncReadMs: 0.25,
    asyncReadIterations: 1,
  });

  expect(engine.asyncReads).toBe(0);
  expect(longestIterationMs).toBeLessThanOrEqual(5.25);
});

test("an entry blocks the event loop for one slice and one read at most, however slow the engine is", async () => {
  const wide = Array.from({ length: 30 }, (_, at) =>
    Array.from({ length: 1 + ((at * 37) % 60) }, (_unused, key) => (at * 61 + key * 7) % 401),
  );

  for (const syncReadMs of [0.25, 0.75, 2, 20]) {
    const { longestIterationMs } = await replayed(wide, { syncReadMs, asyncReadIterations: 3 });
    expect(longestIterationMs).toBeLessThanOrEqual(5 + syncReadMs);
  }
});

interface Replay {
  readonly engine: LaggingEngine;
  readonly rows: readonly string[];
  readonly longestIterationMs: number;
}

/** Applies batches of puts to a store that flushes as often as possible, and reads all rows. */
async function replayed(
  batches: readonly (readonly number[])[],
  lag: {
    readonly syncReadMs: number;
    readonly asyncReadIterations: number;
    readonly ahead?: boolean;
  },
): Promise<Replay> {
  const fixture = new SlowStoreFixture({ ...lag }, { flushBytes: 1, flushDelayMs: 1 });
  const { clock, eventLoop, store, engine } = fixture;
  const rows = new PrefetchedRows(store);
  // Loaded pages would make all reads unnecessary.
  const keyIndexLimits = { loadedBytesMax: 0 };
  const machine = new StateMachine({ group: FIRST_GROUP, writer: rows, keyIndexLimits });
  const slices = new TimeSlicer(clock, eventLoop, 5);
  await fixture.until(Promise.resolve(runSteps(machine.open(), rows, slices)));
  const entries = entriesOf(batches);
  if (lag.ahead === false) {
    for (const { index, term, payload } of entries) {
      const applied = runSteps(machine.apply({ index, term, payload }), rows, slices);
      await fixture.until(Promise.resolve(applied));
      store.markCommitPoint(index);
      await fixture.time.advance(1);
    }
  } else await fixture.until(appliedAhead(fixture, { machine, rows, entries }));
  expect(machine.applied.index).toBe(entries.length);
  await fixture.until(store.flush());
  const all = await fixture.until(engine.scan(ALL));
  await fixture.until(store.close());
  return {
    engine,
    rows: all.map(({ key, value }) => `${key}=${Buffer.from(value).toString("hex")}`),
    longestIterationMs: fixture.longestIterationMs,
  };
}

/** Applies all entries with an applier, which prefetches rows. */
function appliedAhead(
  { clock, eventLoop, store }: SlowStoreFixture,
  state: {
    readonly machine: StateMachine;
    readonly rows: PrefetchedRows;
    readonly entries: readonly Entry[];
  },
): Promise<void> {
  const { machine, rows, entries } = state;
  return new Promise((resolve, reject) => {
    const applier = new Applier({
      machine,
      store,
      rows,
      clock,
      eventLoop,
      sliceMs: 5,
      log: { entries: (from, to) => entries.slice(from - 1, to) },
      proposer: { applied: () => undefined },
      observe: { appliedSlowly: () => undefined },
      advanced: (index) => {
        if (index === entries.length) resolve();
      },
      fail: reject,
    });
    applier.applyTo(entries.length);
  });
}

function entriesOf(batches: readonly (readonly number[])[]): readonly Entry[] {
  let sequence = 1;
  const opening = batchOf(0, [{ kind: "session-open" }]);
  const writes = batches.map((keys) => {
    const first = sequence;
    sequence += keys.length;
    return batchOf(
      first,
      keys.map((key, at) => putOf(`k${key}`, `v${first + at}`)),
    );
  });
  return [opening, ...writes].map((payload, at) => ({
    index: at + 1,
    term: 1,
    kind: "commands",
    payload,
  }));
}

function batchOf(firstSequence: number, operations: readonly Operation[]): Uint8Array {
  return encodeBatch({
    session: SESSION,
    firstSequence,
    ackedBelow: firstSequence,
    operations,
  });
}

function putOf(key: string, value: string): Operation {
  return {
    kind: "put",
    key: fromByteString(key),
    value: fromByteString(value),
    lease: 0n,
    prevKv: false,
    ignoreValue: false,
    ignoreLease: false,
  };
}
