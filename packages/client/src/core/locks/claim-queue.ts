import { fromByteString, isClaimKey, toByteString } from "@holdfast/protocol/runtime";
import type { RangeOptions } from "../calls/call-options.ts";
import type { Entry } from "../calls/entry.ts";
import { type BytesLike, type KeySelector, toBytes } from "../calls/key-selector.ts";
import type { RangeResponse } from "../calls/operation-response.ts";

/** Keys in one read of {@link ClaimQueue.list}. */
const PAGE_KEYS = 1000;

/**
 * The keys of one lock or election: `<name>/<lease id>`, each attached to that lease. Other keys
 * with the same prefix are data, or belong to longer names.
 */
export class ClaimQueue {
  /** Selects the claims, and all other keys below the name. */
  readonly keys: { readonly from: Uint8Array; readonly to: Uint8Array };
  readonly #prefix: string;

  /** @throws RequestError `INVALID_ARGUMENT` */
  constructor(name: BytesLike) {
    const text = toByteString(toBytes(name));
    this.#prefix = `${text}/`;
    // "0" is the byte after the slash.
    this.keys = { from: fromByteString(this.#prefix), to: fromByteString(`${text}0`) };
  }

  keyOf(lease: bigint): Uint8Array {
    return fromByteString(this.#prefix + lease.toString(16));
  }

  /** Whether one of {@link keys} is a claim. */
  has({ keyBytes, lease }: Entry): boolean {
    return !this.isNested(keyBytes) && isClaimKey(keyBytes, lease);
  }

  /** Whether one of {@link keys} belongs to a longer name. */
  isNested(key: Uint8Array): boolean {
    return this.#suffixOf(key).includes("/");
  }

  /**
   * Returns the claims without their values, oldest first. A claim that comes or goes during the
   * call may be missing, because the pages share no revision: reads of an old revision take much
   * longer.
   */
  async list(
    client: { range(keys: KeySelector, options: RangeOptions): Promise<RangeResponse> },
    options: RangeOptions,
  ): Promise<readonly Entry[]> {
    const claims: Entry[] = [];
    const page = { limit: PAGE_KEYS, keysOnly: true, ...options };
    let { from } = this.keys;
    for (;;) {
      const { entries, more } = await client.range({ from, to: this.keys.to }, page);
      claims.push(...entries.filter((entry) => this.has(entry)));
      const last = entries.at(-1);
      if (!more || last === undefined)
        return claims.sort((a, b) => a.createRevision - b.createRevision);
      from = fromByteString(`${toByteString(last.keyBytes)}\0`);
    }
  }

  #suffixOf(key: Uint8Array): string {
    return toByteString(key.subarray(this.#prefix.length));
  }
}
