import {
  type Compare,
  pointQuery,
  type RangeQuery,
  type RangeResult,
} from "@holdfast/protocol/commands";
import { type ByteString, fromByteString, type Revision } from "@holdfast/protocol/runtime";
import { contains, type KeySpan } from "../keys/key-selector.ts";

/**
 * What a transaction function has read through its client instead of `tx`. If the transaction
 * writes such a key, the new value probably depends on that read, so a concurrent write must not be
 * lost.
 */
export class OuterReads {
  readonly #reads: { readonly span: KeySpan; readonly revision: Revision }[] = [];

  add(span: KeySpan, revision: Revision): void {
    this.#reads.push({ span, revision });
  }

  /** The written keys that were read, each with the revision of its first read. */
  among(written: readonly ByteString[]): (readonly [ByteString, Revision])[] {
    return written.flatMap((key) => {
      const first = this.#reads.find(({ span }) => contains(span, key));
      return first === undefined ? [] : [[key, first.revision] as const];
    });
  }
}

/** Returns a comparison that matches as long as a key is as it was at a revision. */
export async function unchangedSince(
  [text, revision]: readonly [ByteString, Revision],
  read: (query: RangeQuery) => Promise<RangeResult>,
): Promise<Compare> {
  const query = pointQuery(fromByteString(text));
  const [kv] = (await read({ ...query, revision, keysOnly: true })).kvs;
  const { key, rangeEnd } = query;
  return { key, rangeEnd, target: "mod", result: "equal", operand: BigInt(kv?.modRevision ?? 0) };
}
