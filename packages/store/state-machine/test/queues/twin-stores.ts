import { fromByteString } from "@holdfast/base";
import { datedEntry, encodeBatch, type Operation } from "@holdfast/protocol/commands";
import { del, plain, put } from "@holdfast/protocol/samples";
import { expect } from "vitest";
import { sumOfRow } from "../../src/queues/summed-rows.ts";
import { decodeNumbers } from "../../src/rows/queue-row.ts";
import { drive, type SortedRows } from "../memory-rows.ts";
import { TestStore } from "../test-store.ts";
import { queueRows } from "./queue-reads.ts";

const OPTIONS = { partDeletions: 1 };
/** An entry becomes durable after these, in part. */
export const END_OF_PART: readonly Operation[] = [put("part"), del("part")];

/** Two members that apply the same entries. One of them restarts from its rows. */
export class TwinStores {
  readonly steady: TestStore = TestStore.withSession(OPTIONS);
  restartsInEntries = 0;
  #restarting = TestStore.withSession(OPTIONS);
  #sequence = 1;

  /** Applies the start of the next entry to a copy of the state. */
  preview(operations: readonly Operation[], timeMs: number | undefined) {
    const store = this.steady.restarted(OPTIONS);
    return { store, result: store.applyBytes(this.#payload(operations, timeMs)).at(-1) };
  }

  /** @param restartAt 0: before the entry; above: after that part, if the entry has it */
  apply(operations: readonly Operation[], timeMs: number | undefined, restartAt: number): void {
    const payload = this.#payload(operations, timeMs);
    this.#sequence += operations.length;
    const expected = this.steady.applyBytes(payload);
    if (restartAt === 0) this.#restarting = this.#restarting.restarted(OPTIONS);
    const { machine, rows } = this.#restarting;
    const parts: SortedRows[] = [];
    const entry = { index: machine.applied.index + 1, term: 1, payload };
    let results = drive(machine.apply(entry), rows.own, (need) => {
      if (need.kind === "commit") parts.push(rows.published.copy());
    });
    const part = parts[restartAt - 1];
    if (part !== undefined) {
      this.restartsInEntries++;
      this.#restarting = new TestStore(part, OPTIONS);
      expectChecksum(this.#restarting);
      results = this.#restarting.applyBytes(payload);
    }
    expect(plain(results)).toEqual(plain(expected));
    expect(rowsOf(this.#restarting)).toEqual(rowsOf(this.steady));
    expect(this.#restarting.machine.queues.items).toBe(this.steady.machine.queues.items);
    expectChecksum(this.steady);
  }

  #payload(operations: readonly Operation[], timeMs: number | undefined): Uint8Array {
    const [session, firstSequence] = [this.steady.session, this.#sequence];
    const batch = encodeBatch({ session, firstSequence, ackedBelow: firstSequence, operations });
    return timeMs === undefined ? batch : datedEntry(batch, { timeMs, offsetMs: 0 });
  }
}

function rowsOf({ rows }: TestStore): string {
  const all = rows.published.all();
  return all.map(({ key, value }) => `${fromByteString(key).toHex()}=${value.toHex()}`).join("\n");
}

function expectChecksum(store: TestStore): void {
  const head = store.rows.published.get(store.machine.layout.queuesKey);
  const sum = queueRows(store).reduce((all, row) => (all + sumOfRow(row.key, row.value)) >>> 0, 0);
  expect(head === undefined ? 0 : decodeNumbers(head, "queues", 2)[1]).toBe(sum);
}
