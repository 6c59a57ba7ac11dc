import { needRows, type RowWriter, type Steps, TooLittleMemoryError } from "@holdfast/base";
import type { KeyspaceLimits } from "@holdfast/protocol/commands";
import { decodeLimits, encodeLimits } from "../rows/limits-row.ts";
import type { RowLayout } from "../rows/row-layout.ts";
import { ITEM_BYTES } from "./revision-memory.ts";

const MIB = 1024 * 1024;

/**
 * The replicated limits (decision 81). A state has none before its first `set-limits`. Until then
 * all operations have the results of version 0.2.0, so that old logs and backups replay.
 */
export class LimitsTable {
  current: KeyspaceLimits | undefined;
  readonly #rows: RowWriter;
  readonly #layout: RowLayout;
  readonly #heldBytesMax: number;

  /** @param heldBytesMax see `StateMachineOptions.heldBytesMax` */
  constructor(rows: RowWriter, layout: RowLayout, heldBytesMax: number = Number.POSITIVE_INFINITY) {
    this.#rows = rows;
    this.#layout = layout;
    this.#heldBytesMax = heldBytesMax;
  }

  get revisionBytes(): number {
    return this.current?.revisionBytes ?? Number.POSITIVE_INFINITY;
  }

  get items(): number {
    return this.current?.items ?? Number.POSITIVE_INFINITY;
  }

  get shares(): KeyspaceLimits["shares"] {
    return this.current?.shares;
  }

  *load(): Steps<void> {
    const [row] = yield* needRows([this.#layout.limitsKey]);
    this.current = row && decodeLimits(row);
  }

  set({ revisionBytes, items, shares }: KeyspaceLimits): void {
    this.current = { revisionBytes, items, ...(shares && { shares }) };
    this.#rows.put(this.#layout.limitsKey, encodeLimits(this.current));
  }

  /**
   * Whether one revision may use this much memory, in bytes. All members get the same result.
   *
   * @throws TooLittleMemoryError if it may, but this process lacks that memory. Then the write is
   * from before the limits included this process: it has joined, restores, or has less memory now.
   */
  allows(bytes: number): boolean {
    if (bytes > this.revisionBytes) return false;
    if (bytes <= this.#heldBytesMax) return true;
    const [has, needs] = [Math.floor(this.#heldBytesMax / MIB), Math.ceil(bytes / MIB)];
    throw TooLittleMemoryError.beyond(
      `writes of ${has} MiB, but an earlier one needs ${needs} MiB`,
    );
  }

  /**
   * Like {@link allows}, for deleted keys. Version 0.2.0 ignored key lengths, and an entry that it
   * committed must not stop a member with the same memory.
   */
  allowsDeletion(keys: number, bytes: number): boolean {
    return this.allows(this.current === undefined ? Math.min(bytes, keys * ITEM_BYTES) : bytes);
  }

  /** @throws TooLittleMemoryError if this process cannot hold this many leases and sessions */
  checkItems(count: number): void {
    const max = Math.floor(this.#heldBytesMax / ITEM_BYTES);
    if (count > max)
      throw TooLittleMemoryError.beyond(`${max} leases and sessions, but a keyspace has more`);
  }
}
