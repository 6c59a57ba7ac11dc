import { FIRST_GROUP, fromByteString } from "@holdfast/base";
import { encodeBatch, type Operation } from "@holdfast/protocol/commands";
import { StateMachine } from "@holdfast/state-machine";
import { expect, test } from "vitest";
import { Applier } from "../src/apply/applier.ts";
import { PrefetchedRows } from "../src/apply/prefetched-rows.ts";
import { runSteps } from "../src/apply/run-steps.ts";
import { TimeSlicer } from "../src/apply/time-slicer.ts";
import { SlowStoreFixture } from "./slow-store-fixture.ts";

const RANGES = 12;
const KEYS_EACH = 200;
/** The limit for written rows that the store keeps in memory, in the overlay. */
const OVERLAY_BYTES_MAX = 64 * 1024;
/**
 * The duration of a write to the disk in event-loop iterations. All ranges are deleted in about
 * that time.
 */
const WRITE_ITERATIONS = 200;
const ALL = { from: "", to: "\xff\xff", limit: Number.POSITIVE_INFINITY };

/** An upper bound for a deleted range in the overlay: 1 KiB per key. */
const ONE_RANGE_BYTES = KEYS_EACH * 1024;

test("an entry with many deletions needs little more memory than the overlay and one operation", async () => {
  const inParts = await deletedInOneEntry(KEYS_EACH / 2);
  const atOnce = await deletedInOneEntry(Number.POSITIVE_INFINITY);

  expect(inParts.mostBytes).toBeLessThan(OVERLAY_BYTES_MAX + 2 * ONE_RANGE_BYTES);
  expect(atOnce.mostBytes).toBeGreaterThan(2 * inParts.mostBytes);
  expect(inParts.current).toEqual([]);
  expect(atOnce.current).toEqual([]);
});

test("a stop does not wait for disk space", async () => {
  const { fixture, machine, rows } = await filled(KEYS_EACH / 2);
  const { clock, eventLoop, store } = fixture;
  fixture.engine.writeDurably = () => new Promise(() => undefined);
  const index = machine.applied.index + 1;
  const applier = new Applier({
    machine,
    store,
    rows,
    clock,
    eventLoop,
    sliceMs: 5,
    log: { entries: () => [{ index, term: 1, kind: "commands", payload: deletions() }] },
    proposer: { applied: () => undefined },
    observe: { appliedSlowly: () => undefined },
    advanced: () => undefined,
    fail: (failure) => expect.unreachable(String(failure)),
  });
  applier.applyTo(index);

  // The applier waits after the first part of the entry.
  await fixture.until(applier.stop());

  expect(applier.applied).toBe(index);
  expect(store.full).toBe(true);
});

interface Deleted {
  readonly mostBytes: number;
  /** The remaining keys. */
  readonly current: readonly string[];
}

async function deletedInOneEntry(partDeletions: number): Promise<Deleted> {
  const { fixture, machine, apply } = await filled(partDeletions);
  const { store, engine, eventLoop } = fixture;
  // The disk is so slow that applying must wait for it.
  const write = engine.writeDurably.bind(engine);
  engine.writeDurably = async (changes) => {
    for (let iterations = 0; iterations < WRITE_ITERATIONS; iterations++) await eventLoop.next();
    await write(changes);
  };
  let mostBytes = 0;
  const remove = store.delete.bind(store);
  store.delete = (key) => {
    remove(key);
    mostBytes = Math.max(mostBytes, store.stats().overlayBytes);
  };

  await apply(deletions());

  const found = await fixture.until(engine.scan(ALL));
  await fixture.until(store.close());
  const { currentPrefix } = machine.layout;
  const current = found.map(({ key }) => key).filter((key) => key.startsWith(currentPrefix));
  return { mostBytes, current };
}

interface Fixture {
  readonly fixture: SlowStoreFixture;
  readonly machine: StateMachine;
  readonly rows: PrefetchedRows;
  /** Applies the next entry and makes it durable. */
  apply(payload: Uint8Array): Promise<void>;
}

/** A state machine with the keys of all ranges. */
async function filled(partDeletions: number): Promise<Fixture> {
  const fixture = new SlowStoreFixture(
    { syncReadMs: 0, asyncReadIterations: 1 },
    { overlayBytesMax: OVERLAY_BYTES_MAX, flushBytes: 16 * 1024, flushDelayMs: 1 },
  );
  const { clock, eventLoop, store } = fixture;
  const rows = new PrefetchedRows(store);
  const machine = new StateMachine({ group: FIRST_GROUP, writer: rows, partDeletions });
  const slices = new TimeSlicer(clock, eventLoop, 5);
  await fixture.until(Promise.resolve(runSteps(machine.open(), rows, slices)));
  const apply = async (payload: Uint8Array): Promise<void> => {
    const index = machine.applied.index + 1;
    const steps = machine.apply({ index, term: 1, payload });
    await fixture.until(Promise.resolve(runSteps(steps, rows, slices)));
    store.markCommitPoint(index);
    await fixture.until(store.flush());
  };
  await apply(batch([{ kind: "session-open" }], 0));
  for (let range = 0; range < RANGES; range++) {
    await apply(batch(putsOf(range), 1 + range * KEYS_EACH));
  }
  return { fixture, machine, rows, apply };
}

/** An entry with one operation per range, which deletes it. */
function deletions(): Uint8Array {
  const operations = Array.from({ length: RANGES }, (_, range) => deletionOf(range));
  return batch(operations, 1 + RANGES * KEYS_EACH);
}

function batch(operations: readonly Operation[], firstSequence: number): Uint8Array {
  const session = new Uint8Array(16).fill(7);
  return encodeBatch({ session, firstSequence, ackedBelow: firstSequence, operations });
}

function putsOf(range: number): readonly Operation[] {
  return Array.from({ length: KEYS_EACH }, (_, at) => ({
    kind: "put",
    key: fromByteString(`${letter(range)}${at}`),
    value: fromByteString("v"),
    lease: 0n,
    prevKv: false,
    ignoreValue: false,
    ignoreLease: false,
  }));
}

function deletionOf(range: number): Operation {
  return {
    kind: "delete-range",
    key: fromByteString(letter(range)),
    rangeEnd: fromByteString(letter(range + 1)),
    prevKv: false,
  };
}

function letter(range: number): string {
  return String.fromCharCode("a".charCodeAt(0) + range);
}
