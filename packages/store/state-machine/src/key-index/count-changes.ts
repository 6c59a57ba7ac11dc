import type { ByteString, Revision } from "@holdfast/base";
import type { KeyRange } from "../rows/row-layout.ts";

/** The memory of a change in addition to the bytes of its key. */
const CHANGE_BYTES = 48;

/**
 * The latest creations and deletions of keys. They turn a count of the latest keys into one at an
 * earlier revision.
 */
export class CountChanges {
  readonly #bytesMax: number;
  #keys: ByteString[] = [];
  /** Negative for a deletion. */
  #revisions: number[] = [];
  #bytes = 0;
  /** All changes after this revision are known. */
  #since: Revision;

  constructor(since: Revision, bytesMax: number) {
    this.#since = since;
    this.#bytesMax = bytesMax;
  }

  add(key: ByteString, revision: Revision, growth: number): void {
    this.#keys.push(key);
    this.#revisions.push(growth * revision);
    this.#bytes += CHANGE_BYTES + key.length;
    if (this.#bytes > this.#bytesMax) this.#forgetOldest();
  }

  /**
   * By how many keys a range has grown after a revision; `undefined` if some of those changes are
   * forgotten.
   */
  growthAfter(revision: Revision, { from, to }: KeyRange): number | undefined {
    if (revision < this.#since) return undefined;
    let growth = 0;
    for (let at = this.#keys.length - 1; at >= 0; at--) {
      const signed = this.#revisions[at] as number;
      if (Math.abs(signed) <= revision) break;
      const key = this.#keys[at] as ByteString;
      if (key >= from && (to === undefined || key < to)) growth += Math.sign(signed);
    }
    return growth;
  }

  #forgetOldest(): void {
    let count = 0;
    for (; this.#bytes > 0.75 * this.#bytesMax; count++) {
      this.#bytes -= CHANGE_BYTES + (this.#keys[count] as ByteString).length;
      this.#since = Math.abs(this.#revisions[count] as number);
    }
    this.#keys = this.#keys.slice(count);
    this.#revisions = this.#revisions.slice(count);
  }
}
