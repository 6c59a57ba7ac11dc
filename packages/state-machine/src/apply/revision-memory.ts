import { TooLittleMemoryError } from "@holdfast/base";

/** The memory for a key during its deletion (decision 10), and for a lease or a session. */
export const ITEM_BYTES = 640;
/** A copied value is in memory as it was read, and in its new block. */
const COPIES = 2;

/**
 * Counts the memory that the running revision needs beyond its request. A node proposes only writes
 * that fit into its own budget, but this member may have a smaller one (decision 79).
 *
 * The methods throw {@link TooLittleMemoryError}. A failed result would differ between members.
 */
export class RevisionMemory {
  readonly #bytesMax: number;
  #bytes = 0;

  constructor(bytesMax: number = Number.POSITIVE_INFINITY) {
    this.#bytesMax = bytesMax;
  }

  deleted(): void {
    this.#bytes += ITEM_BYTES;
    if (this.#bytes <= this.#bytesMax) return;
    throw TooLittleMemoryError.beyond(`${this.#deletions}, but a committed write needs more`);
  }

  copied(bytes: number): void {
    this.#bytes += COPIES * bytes;
    if (this.#bytes <= this.#bytesMax) return;
    throw TooLittleMemoryError.beyond(
      `a copy of ${Math.floor(this.#bytesMax / COPIES)} bytes, but a committed write needs more`,
    );
  }

  /** The end of a lease deletes all its keys in one revision, perhaps on all members at once. */
  checkLease(keys: number): void {
    if (keys * ITEM_BYTES <= this.#bytesMax) return;
    throw TooLittleMemoryError.beyond(`${this.#deletions}, but a lease has ${keys}`);
  }

  reset(): void {
    this.#bytes = 0;
  }

  get #deletions(): string {
    return `a deletion of ${Math.floor(this.#bytesMax / ITEM_BYTES)} keys`;
  }
}
