import type { ByteString } from "@holdfast/base";
import type { QueueQuery, RangeQuery, TxnOperation, UserName } from "@holdfast/protocol/commands";
import { isEmptyRange, type KeyRange, keyRange } from "../rows/row-layout.ts";

/** What a request reads and writes, and so which permissions its user needs. */
export interface Access {
  /** The user needs the role `root`. */
  isRootOnly: boolean;
  readonly reads: KeyRange[];
  readonly writes: KeyRange[];
  /**
   * The user needs the permission to read, or to write, every key that is attached to these leases.
   */
  readonly readLeases: bigint[];
  readonly writtenLeases: bigint[];
}

/** A read of keys, of queues, or of the keys that are attached to leases. */
export type Read =
  | RangeQuery
  | Pick<RangeQuery, "key" | "rangeEnd">
  | readonly RangeQuery[]
  | TxnOperation
  | QueueQuery
  | { readonly kind: "keys"; readonly keys: readonly ByteString[] }
  | { readonly kind: "lease-keys"; readonly ids: readonly bigint[] };

/**
 * The user name in a client's operation if the client has no user, but nodes propose such
 * operations too. Theirs have no user name and are always permitted. No user can have this name, so
 * the client's operation is rejected if authentication is on.
 */
export const NOBODY: UserName = "";

const SINGLE_KEY: Uint8Array = new Uint8Array(0);

export function rangeOfKey(key: Uint8Array): KeyRange {
  return keyRange({ key, rangeEnd: SINGLE_KEY });
}

/** A set of keys as ordered ranges that neither touch nor overlap. */
export class KeySet {
  readonly #ranges: { readonly from: ByteString; to: ByteString | undefined }[] = [];

  constructor(ranges: readonly KeyRange[]) {
    const sorted = ranges.toSorted((a, b) => (a.from < b.from ? -1 : a.from > b.from ? 1 : 0));
    for (const { from, to } of sorted) {
      const last = this.#ranges.at(-1);
      if (last === undefined || (last.to !== undefined && last.to < from)) {
        this.#ranges.push({ from, to });
      } else if (last.to !== undefined && (to === undefined || to > last.to)) last.to = to;
    }
  }

  get isEverything(): boolean {
    const [first] = this.#ranges;
    return first !== undefined && first.from <= "\0" && first.to === undefined;
  }

  /** The parts of a range that are in the set, in order. */
  within(range: KeyRange): readonly KeyRange[] {
    return this.#ranges
      .map(({ from, to }) => ({
        // biome-ignore lint/complexity/useMathMinMax: these are strings
        from: from > range.from ? from : range.from,
        to: to === undefined || (range.to !== undefined && range.to < to) ? range.to : to,
      }))
      .filter((part) => !isEmptyRange(part));
  }

  /** Whether all keys of the range are in the set. */
  covers({ from, to }: KeyRange): boolean {
    let [low, high] = [0, this.#ranges.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#ranges[middle]?.from ?? "") <= from) low = middle + 1;
      else high = middle;
    }
    const range = this.#ranges[low - 1];
    // A range that ends before it starts has no keys. As in etcd, it is still not covered if it
    // ends before the permitted keys.
    if (range === undefined || (to !== undefined && to <= range.from)) return false;
    return range.to === undefined || (to !== undefined && to <= range.to && from < range.to);
  }
}
