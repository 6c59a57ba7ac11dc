import { type ByteString, below, type Random } from "@holdfast/base";
import type { RowChange } from "../engine.ts";

interface BatchLog {
  readonly batches: (readonly RowChange[])[];
  /** The number of batches that survive a power cut. */
  synced: number;
}

/**
 * The rows of an engine as its files contain them: tables and logs of batches. New batches go to
 * the last log. A sync makes only that log's batches durable, so a power cut may lose earlier
 * batches and keep later ones (google/leveldb#193).
 */
export class LoggedRows {
  readonly #tables = new Map<ByteString, Uint8Array>();
  #logs: BatchLog[] = [{ batches: [], synced: 0 }];
  #size: number | undefined;

  /** The size of the keys and values of all rows. */
  get size(): number {
    this.#size ??= [...this.rows()].reduce(
      (sum, [key, { length }]) => sum + key.length + length,
      0,
    );
    return this.#size;
  }

  /** All rows as a process reads them when it opens the engine. */
  rows(): ReadonlyMap<ByteString, Uint8Array> {
    const rows = new Map(this.#tables);
    for (const { batches } of this.#logs) for (const batch of batches) apply(rows, batch);
    return rows;
  }

  append(changes: Iterable<RowChange>): void {
    const batch = Array.from(changes, ({ key, value }) => ({ key, value: value?.slice() }));
    this.#current().batches.push(batch);
    this.#size = undefined;
  }

  sync(): void {
    const log = this.#current();
    log.synced = log.batches.length;
  }

  /** Begins a new log. */
  rotate(): void {
    if (this.#current().batches.length > 0) this.#logs.push({ batches: [], synced: 0 });
  }

  /** Turns the oldest log into a durable table, unless it is the one being written. */
  compact(): void {
    if (this.#logs.length < 2) return;
    for (const batch of this.#logs.shift()?.batches ?? []) apply(this.#tables, batch);
  }

  /** Turns all logs into tables, as opening the engine does. */
  open(): void {
    for (const { batches } of this.#logs) for (const batch of batches) apply(this.#tables, batch);
    this.#logs = [{ batches: [], synced: 0 }];
  }

  durableCopy(): LoggedRows {
    const copy = new LoggedRows();
    for (const [key, value] of this.rows()) copy.#tables.set(key, value);
    return copy;
  }

  afterPowerCut(random: Random): LoggedRows {
    const after = new LoggedRows();
    for (const [key, value] of this.#tables) after.#tables.set(key, value);
    for (const { batches, synced } of this.#logs) {
      const kept = synced + below(random, batches.length - synced + 1);
      for (const batch of batches.slice(0, kept)) apply(after.#tables, batch);
    }
    return after;
  }

  #current(): BatchLog {
    const last = this.#logs.at(-1);
    if (last !== undefined) return last;
    const log = { batches: [], synced: 0 };
    this.#logs.push(log);
    return log;
  }
}

function apply(rows: Map<ByteString, Uint8Array>, batch: readonly RowChange[]): void {
  for (const { key, value } of batch) {
    if (value === undefined) rows.delete(key);
    else rows.set(key, value);
  }
}
