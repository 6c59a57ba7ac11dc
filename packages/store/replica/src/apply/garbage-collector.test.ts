import { FIRST_GROUP } from "@holdfast/base";
import { encodeBatch, type Operation } from "@holdfast/protocol/commands";
import { exportedRow, StateMachine } from "@holdfast/state-machine";
import { expect, onTestFinished, test } from "vitest";
import { SlowStoreFixture, silent } from "../../test/slow-store-fixture.ts";
import { ReplicaStoppedError, RequestTimedOutError } from "../replica-errors.ts";
import { GarbageCollector } from "./garbage-collector.ts";
import { PrefetchedRows } from "./prefetched-rows.ts";
import { Reader } from "./reader.ts";
import { runSteps } from "./run-steps.ts";
import { TimeSlicer } from "./time-slicer.ts";

const SESSION = new Uint8Array(16).fill(7);
const OPTIONS = { sliceMs: 5, pendingReadsMax: 100, longReadsMax: 10 };

/** A state machine with its garbage collector. `apply` does what the applier does. */
async function opened() {
  const fixture = new SlowStoreFixture({ syncReadMs: 0.005, asyncReadIterations: 1 });
  const { store, clock, eventLoop } = fixture;
  const rows = new PrefetchedRows(store);
  const machine = new StateMachine({ group: FIRST_GROUP, writer: rows });
  const slices = new TimeSlicer(clock, eventLoop, 5);
  await fixture.until(Promise.resolve(runSteps(machine.open(), rows, slices)));
  const reader = new Reader(store, clock, eventLoop, OPTIONS);
  const failures: unknown[] = [];
  const collector = new GarbageCollector({
    machine,
    store,
    clock,
    logger: silent,
    reader,
    fail: (failure) => failures.push(failure),
  });
  onTestFinished(() => expect(failures).toEqual([]));
  let sequence = 0;
  const begin = (operations: readonly Operation[]) => {
    const batch = { session: SESSION, firstSequence: sequence, ackedBelow: sequence, operations };
    sequence += operations.length;
    const index = machine.applied.index + 1;
    return machine.apply({ index, term: 1, payload: encodeBatch(batch) });
  };
  const apply = async (...operations: readonly Operation[]) => {
    await fixture.until(Promise.resolve(runSteps(begin(operations), rows, slices)));
    store.markCommitPoint(machine.applied.index);
    collector.advanced();
  };
  await apply({ kind: "session-open" });
  return { fixture, machine, store, collector, reader, begin, apply };
}

function put(key: string): Operation {
  const bytes = new TextEncoder().encode(key);
  const none = { lease: 0n, prevKv: false, ignoreValue: false, ignoreLease: false };
  return { kind: "put", key: bytes, value: bytes, ...none };
}

/** Writes revisions 2 to 3,001 of 10 keys. */
async function filled(node: Awaited<ReturnType<typeof opened>>): Promise<void> {
  for (let at = 0; at < 3_000; at += 500) {
    await node.apply(...Array.from({ length: 500 }, (_, n) => put(`key${(at + n) % 10}`)));
  }
}

/** The number of events in all blocks. */
async function eventsOf({ fixture, store, machine }: Awaited<ReturnType<typeof opened>>) {
  const view = store.view();
  const { blockPrefix: from, blockEnd: to } = machine.layout;
  const rows = await fixture.until(view.scan({ from, to, limit: 10_000 }));
  view.close();
  const blocks = rows.map((row) => exportedRow(row, machine.layout));
  return blocks.flatMap((block) => (block?.kind === "events" ? block.events : [])).length;
}

test("compacted history is deleted in the background, and callers can wait for it", async () => {
  const node = await opened();
  await filled(node);
  await node.apply({ kind: "compact", revision: 3_001 });
  expect(node.machine.collected).toBe(-1);

  await node.fixture.until(node.collector.untilCollected(3_001, 60_000));

  expect(node.machine.collected).toBe(3_001);
  expect(await eventsOf(node)).toBe(10);
  expect(node.store.stats().views).toBe(0);
});

test("the collector writes nothing while an entry is being applied", async () => {
  const node = await opened();
  await filled(node);
  await node.apply({ kind: "compact", revision: 3_001 });
  const steps = node.begin([put("last")]);
  steps.next();

  for (let round = 0; round < 50; round++) await node.fixture.time.advance(10);

  expect(node.machine.isReady).toBe(false);
  expect(node.machine.collected).toBe(-1);
  expect(await eventsOf(node)).toBe(3_000);
});

test("entries can be applied during a collection", async () => {
  const node = await opened();
  await filled(node);
  await node.apply({ kind: "compact", revision: 3_001 });
  const collected = node.collector.untilCollected(3_001, 60_000);

  for (let at = 0; at < 20; at++) await node.apply(put(`later${at}`));
  await node.fixture.until(collected);

  expect(await eventsOf(node)).toBe(30);
});

test("a compaction during a collection is collected too", async () => {
  const node = await opened();
  await filled(node);
  await node.apply({ kind: "compact", revision: 1_000 });
  await node.apply({ kind: "compact", revision: 3_001 });

  await node.fixture.until(node.collector.untilCollected(3_001, 60_000));

  expect(await eventsOf(node)).toBe(10);
});

test("a wait that times out reports that the compaction was applied", async () => {
  const node = await opened();
  const waiting = node.collector.untilCollected(2, node.fixture.time.now() + 50);

  await expect(node.fixture.until(waiting)).rejects.toMatchObject({
    code: new RequestTimedOutError("", "applied").code,
    outcome: "applied",
  });
});

test("a stop ends the collection after the current part, and all waits", async () => {
  const node = await opened();
  await filled(node);
  await node.apply({ kind: "compact", revision: 3_001 });
  const waiting = node.collector.untilCollected(3_001, 60_000);
  waiting.catch(() => undefined);

  await node.fixture.until(node.collector.stop());
  const { collected } = node.machine;
  for (let round = 0; round < 20; round++) await node.fixture.time.advance(10);

  await expect(waiting).rejects.toBeInstanceOf(ReplicaStoppedError);
  expect(node.machine.collected).toBe(collected);
  expect(node.store.stats().views).toBe(0);
});
