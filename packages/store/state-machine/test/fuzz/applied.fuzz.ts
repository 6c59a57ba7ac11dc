import { below, fromByteString, type Random, toByteString } from "@holdfast/base";
import { type FuzzTarget, mutateBytes, pick, scenarioTarget } from "@holdfast/base/fuzz";
import { datedEntry, encodeBatch, MalformedCommandError } from "@holdfast/protocol/commands";
import { BATCHES, put, queryOf, sessionId } from "@holdfast/protocol/samples";
import { CorruptRowError } from "../../src/index.ts";
import { NewerStateError } from "../../src/rows/meta-row.ts";
import { COMPACTION, LOG, QUEUE_LOG } from "../golden-samples.ts";
import { SortedRows } from "../memory-rows.ts";
import { TestStore } from "../test-store.ts";

const ENTRIES_EACH = 6;
const batches = [...Object.values(BATCHES), ...LOG, ...QUEUE_LOG, COMPACTION].flatMap(
  (batch, at) => {
    const bytes = encodeBatch({ ...batch, session: sessionId(1) });
    return [bytes, datedEntry(bytes, { timeMs: at * 60_000, offsetMs: -at })];
  },
);

/** Only an unknown version may stop a member, because a newer build may know it. */
function isUnknownVersion(failure: unknown): boolean {
  return failure instanceof MalformedCommandError && failure.unknownVersion !== undefined;
}

/** Any committed entry is applied, whatever its bytes are, with the same result on every member. */
function applyWhatever(random: Random): void {
  const store = TestStore.withSession();
  const other = TestStore.withSession();
  for (let entry = 0; entry < ENTRIES_EACH; entry++) {
    const payload = below(random, 3) === 0 ? pick(random, batches) : mutateBytes(random, batches);
    try {
      store.applyBytes(payload);
    } catch (error) {
      if (isUnknownVersion(error)) return;
      throw error;
    }
    other.applyBytes(payload);
  }
  if (store.machine.rollingHash !== other.machine.rollingHash) {
    throw new Error("two members have different states");
  }
  const response = store.send([put("after", "all")], { session: sessionId(1), firstSequence: 900 });
  if (response.length !== 1) throw new Error("a write after the random entries has no result");
}

/** A state with one corrupted row: each operation either succeeds or reports the corruption. */
function workOnCorruptRows(random: Random): void {
  const sound = soundRows.all();
  const rows = new SortedRows();
  const corrupted = below(random, sound.length);
  for (const [at, { key, value }] of sound.entries()) {
    if (at !== corrupted) rows.put(key, value);
    else if (below(random, 4) > 0) rows.put(key, mutateBytes(random, [value]));
    else if (below(random, 2) === 0) rows.put(otherKey(random, key), value);
  }
  try {
    const store = new TestStore(rows);
    for (const batch of LOG) store.applyBytes(encodeBatch({ ...batch, session: sessionId(2) }));
    store.applyBytes(encodeBatch({ ...(LOG[2] as (typeof LOG)[number]), session: sessionId(1) }));
    for (const revision of [0, 3, 5])
      store.range({ ...queryOf({ from: "\0", to: "\0", revision }), from: "\0", to: "\0" });
    store.applyBytes(encodeBatch({ ...COMPACTION, session: sessionId(1) }));
    store.collect();
    store.hashKv();
  } catch (error) {
    if (!(error instanceof CorruptRowError || error instanceof NewerStateError)) throw error;
  }
}

/** Returns another key of the same kind, so that the row is still read. */
function otherKey(random: Random, key: string): string {
  const prefix = key.slice(0, 3);
  return (
    prefix + toByteString(mutateBytes(random, [Uint8Array.from(fromByteString(key.slice(3)))]))
  );
}

const soundRows = madeRows();

function madeRows(): SortedRows {
  const store = TestStore.withSession();
  for (const batch of LOG) {
    store.applyBytes(encodeBatch({ ...batch, session: sessionId(1) }));
  }
  return store.rows.published;
}

export const APPLIED_TARGETS: readonly FuzzTarget[] = [
  scenarioTarget({ name: "applied-entries", inputCount: 100, runScenario: applyWhatever }),
  scenarioTarget({ name: "corrupted-rows", inputCount: 60, runScenario: workOnCorruptRows }),
];
