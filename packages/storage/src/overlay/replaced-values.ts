import { wordsOf } from "./row-key.ts";
import type { RecordId, RowTable } from "./row-table.ts";

/** Maximum memory of the values that the writes of one sequence have overwritten. Further writes add new records. */
export const REPLACED_BYTES_MAX: number = 1024 * 1024;
const WORDS_INITIAL = 1024;

/**
 * The values that the writes of one sequence have overwritten in their records (decision 54). Readers see these values until
 * the store publishes that sequence. Each sequence fills the same memory from its start, so the processor has it in its caches.
 */
export class ReplacedValues {
  /** Each value follows a word with its length in bytes. */
  #words = new Int32Array(WORDS_INITIAL);
  #used = 0;
  #sequence = 0;

  /**
   * Copies the value of a record, and discards the values of earlier sequences. So no reader may be open.
   *
   * @returns the position of the copy, which is above 0; 0 if there is no room
   */
  add(sequence: number, table: RowTable, record: RecordId): number {
    if (sequence !== this.#sequence) this.#used = 0;
    this.#sequence = sequence;
    const length = table.valueLength(record);
    const position = this.#used + 1;
    const end = position + wordsOf(length);
    if (4 * end > REPLACED_BYTES_MAX) return 0;
    if (end > this.#words.length) this.#grow(end);
    this.#words[position - 1] = length;
    table.copyValue(record, this.#words, position);
    this.#used = end;
    return position;
  }

  /** Returns a copy of the value at a position that {@link add} has returned. */
  get(position: number): Uint8Array {
    return new Uint8Array(this.#words.buffer, 4 * position, this.#words[position - 1]).slice();
  }

  #grow(wordsMin: number): void {
    const words = new Int32Array(Math.min(2 * wordsMin, REPLACED_BYTES_MAX / 4));
    words.set(this.#words);
    this.#words = words;
  }
}
