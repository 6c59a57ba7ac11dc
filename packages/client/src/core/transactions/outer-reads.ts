import type { Compare, RangeQuery, RangeResult } from "@holdfast/protocol/commands";
import { pointQuery } from "@holdfast/protocol/commands";
import type { Revision } from "@holdfast/protocol/runtime";
import { type KeySpan, rangeOf } from "../keys/key-selector.ts";
import { invalidArgument } from "../request-error.ts";
import type { WriteSet } from "./write-set.ts";

interface OuterRead {
  readonly span: KeySpan;
  readonly revision: Revision;
}

/**
 * What a transaction function has read through its client instead of `tx`. If the transaction
 * writes such a key, the new value probably depends on that read, so a concurrent write must not be
 * lost.
 */
export class OuterReads {
  readonly #writes: WriteSet;
  readonly #reads: OuterRead[] = [];

  constructor(writes: WriteSet) {
    this.#writes = writes;
  }

  /** @throws RequestError `INVALID_ARGUMENT` if the read would miss a write of the transaction */
  check(span: KeySpan): void {
    this.#writes.checkAppends(span);
    if (!this.#writes.touches(span)) return;
    throw invalidArgument(
      "this read is inside a transaction function, but does not use its tx, so it would miss what the transaction has written; read through tx, tx.collection(collection) or tx.namespace(namespace)",
    );
  }

  add(span: KeySpan, revision: Revision): void {
    this.#reads.push({ span, revision });
  }

  /** Each written key or deleted range that was read, with the revision of its first read. */
  get written(): readonly OuterRead[] {
    if (this.#reads.length === 0) return [];
    return this.#writes.spans.flatMap((span) => {
      const first = this.#reads.find((one) => one.span.from < span.to && span.from < one.span.to);
      return first === undefined ? [] : { span, revision: first.revision };
    });
  }
}

/** Returns comparisons that match as long as some keys are as they were at a revision. */
export async function unchangedSince(
  { span, revision }: OuterRead,
  read: (query: RangeQuery) => Promise<RangeResult>,
): Promise<readonly Compare[]> {
  const range = rangeOf(span);
  const isKey = range.rangeEnd.length === 0;
  const query = { ...pointQuery(range.key), ...range, revision, keysOnly: true, countOnly: !isKey };
  const { kvs, count } = await read(query);
  return isKey
    ? [unchangedKey(span, kvs[0]?.modRevision ?? 0)]
    : unchangedRange(span, count, revision);
}

export function unchangedKey(span: KeySpan, modRevision: Revision): Compare {
  const { key, rangeEnd } = rangeOf(span);
  return { key, rangeEnd, target: "mod", result: "equal", operand: BigInt(modRevision) };
}

/** If no key is new or changed, the same count means that none was deleted. */
export function unchangedRange(span: KeySpan, count: number, revision: Revision): Compare[] {
  const range = rangeOf(span);
  return [
    { ...range, target: "count", result: "equal", operand: BigInt(count) },
    { ...range, target: "mod", result: "less", operand: BigInt(revision + 1) },
  ];
}
