import {
  appendSpan,
  type Bounds,
  integerOf,
  type KeyValue,
  type PutOperation,
  sumOf,
  type TxnBranchOperation,
} from "@holdfast/protocol/commands";
import { type ByteString, emptyBytes, toByteString } from "@holdfast/protocol/runtime";
import { invalidArgument } from "../base/request-error.ts";
import { isKey, type KeySpan, rangeOf, spanOfKey, toBytes } from "../calls/key-selector.ts";
import { failureError } from "../calls/operation-response.ts";
import { OutOfBoundsError } from "../calls/out-of-bounds-error.ts";
import { SortedKeys, SortedSpans } from "./sorted-keys.ts";

/** With `ignoreLease`, its `ttlSeconds` is from an addition, for a key that has no lease. */
interface Put extends PutOperation {
  /** Set if an addition precedes this put with `keepLease`, so that the key may be missing. */
  readonly mayCreate?: true;
}

const NO_SPANS: readonly KeySpan[] = [];

/**
 * The writes of a transaction before its commit. It merges the writes of each key, because a commit
 * may have only one.
 */
export class WriteSet {
  /** These follow the deletions. Only keys that were not deleted have additions. */
  readonly #puts = new Map<ByteString, Put>();
  readonly #putKeys = new SortedKeys();
  readonly #deletedKeys = new SortedKeys();
  readonly #deletedRanges = new SortedSpans();
  /** These follow all other writes. */
  readonly #appends: PutOperation[] = [];
  /** Bounded additions whose key was put or deleted afterwards. Their bounds still apply. */
  readonly replacedBounds: PutOperation[] = [];

  /** The end of the span of each append. */
  readonly #appendEnds = new SortedKeys();

  /** Copies the writes that a read of this span sees, so that it does not see later ones. */
  copyFor(span: KeySpan): WriteSet {
    const copy = new WriteSet();
    for (const key of this.putsIn(span)) copy.#set(key, this.#puts.get(key) as Put);
    for (const key of this.#deletedKeys.within(span)) copy.#deletedKeys.add(key);
    for (const range of this.#deletedRanges.within(span)) copy.#deletedRanges.add(range);
    return copy;
  }

  get isEmpty(): boolean {
    return this.#puts.size + this.#appends.length === 0 && !this.#hasDeletions;
  }

  get #hasDeletions(): boolean {
    return this.#deletedKeys.all.length + this.#deletedRanges.all.length > 0;
  }

  /** The size of the keys and values that are put. */
  get bytes(): number {
    let bytes = 0;
    for (const { key, value } of this.#puts.values()) bytes += key.length + value.length;
    for (const { key, value } of this.#appends) bytes += key.length + value.length;
    return bytes;
  }

  get puts(): ReadonlyMap<ByteString, PutOperation> {
    return this.#puts;
  }

  get deletions(): readonly KeySpan[] {
    if (!this.#hasDeletions) return NO_SPANS;
    return [...this.#deletedKeys.all.map(spanOfKey), ...this.#deletedRanges.all];
  }

  get appendSpans(): readonly KeySpan[] {
    return this.#appends.map(({ key }) => appendSpan(key));
  }

  /** Each put's key, and each deletion. */
  get spans(): readonly KeySpan[] {
    return [...Array.from(this.#puts.keys(), spanOfKey), ...this.deletions];
  }

  append(append: PutOperation): void {
    this.#appends.push(append);
    this.#appendEnds.add(appendSpan(append.key).to);
  }

  /** @throws RequestError `INVALID_ARGUMENT` if a range includes the keys of the appends */
  checkAppends({ from, to }: KeySpan): void {
    if (!this.#appendEnds.overlaps({ from: `${from}\0`, to: `${to}\0` })) return;
    throw invalidArgument(
      "this range includes a key that the transaction has appended, which does not exist before the commit; read or delete the range before the append",
    );
  }

  put(put: PutOperation): void {
    const key = toByteString(put.key);
    const earlier = this.#puts.get(key);
    if (earlier?.bounds !== undefined) this.replacedBounds.push(earlier);
    if (put.ignoreLease && earlier?.amount !== undefined) {
      this.#set(key, { ...withTtlOf(put, earlier), mayCreate: true });
    } else if (put.ignoreLease && !this.needsStored(key)) {
      if (earlier === undefined) throw failureError({ reason: "key-not-found" });
      this.#set(key, { ...earlier, value: put.value });
    } else this.#set(key, put);
  }

  add(addition: PutOperation): void {
    const key = toByteString(addition.key);
    const earlier = this.#puts.get(key);
    if (earlier === undefined && this.needsStored(key)) return void this.#set(key, addition);
    const { amount = 0, bounds: _, ...put } = addition;
    const merged = earlier === undefined ? put : withTtlOf(earlier, put);
    if (this.needsStored(key)) {
      const total = (earlier?.amount ?? 0) + amount;
      if (!Number.isSafeInteger(total)) throw failureError({ reason: "overflow" });
      const bounds = boundsOfBoth(earlier?.bounds, addition);
      this.#set(key, { ...merged, amount: total, ...(bounds && { bounds }) });
    } else this.#set(key, { ...merged, value: added(earlier?.value, addition) });
  }

  delete(span: KeySpan): void {
    this.checkAppends(span);
    for (const key of this.#putKeys.delete(span)) {
      const earlier = this.#puts.get(key);
      if (earlier?.bounds !== undefined) this.replacedBounds.push(earlier);
      this.#puts.delete(key);
    }
    // A range does not replace the deletion of one key, which may be that of a lock.
    if (isKey(span)) this.#deletedKeys.add(span.from);
    else this.#deletedRanges.add(span);
  }

  /** The keys in a span that have a put or an addition, in order. */
  putsIn(span: KeySpan): ByteString[] {
    return this.#putKeys.within(span);
  }

  touches(span: KeySpan): boolean {
    const isPut = isKey(span) ? this.#puts.has(span.from) : this.#putKeys.overlaps(span);
    return isPut || (this.#hasDeletions && this.#deletes(span));
  }

  /** Whether the value of a key after these writes depends on the cluster's value. */
  needsStored(key: ByteString): boolean {
    const put = this.#puts.get(key);
    if (put !== undefined) return put.amount !== undefined;
    return !this.#hasDeletions || !this.#deletes(spanOfKey(key));
  }

  /** Whether a written key keeps the lease that it has in the cluster. */
  keepsLease(key: ByteString): boolean {
    const put = this.#puts.get(key);
    return put !== undefined && (put.ignoreLease || put.amount !== undefined);
  }

  /** Returns a key as it is after these writes. */
  over(key: ByteString, stored: KeyValue | undefined): KeyValue | undefined {
    const put = this.#puts.get(key);
    if (put === undefined) return this.needsStored(key) ? stored : undefined;
    const value = put.amount === undefined ? toBytes(put.value) : added(stored?.value, put);
    return {
      key: toBytes(put.key),
      value,
      lease: this.keepsLease(key) ? (stored?.lease ?? put.lease) : put.lease,
      createRevision: 0,
      modRevision: 0,
      version: 0,
    };
  }

  operations(): readonly TxnBranchOperation[] {
    const operations: TxnBranchOperation[] = [];
    for (const deletion of this.deletions)
      for (const span of this.#betweenPuts(deletion))
        operations.push({
          kind: "delete-range",
          ...rangeOf(span),
          prevKv: false,
          ...(!isKey(deletion) && { sparesClaims: true }),
        });
    for (const put of this.#puts.values()) operations.push(operationOf(put));
    for (const append of this.#appends) operations.push(append);
    return operations;
  }

  #set(key: ByteString, put: Put): void {
    this.#puts.set(key, put);
    this.#putKeys.add(key);
  }

  #deletes(span: KeySpan): boolean {
    return this.#deletedKeys.overlaps(span) || this.#deletedRanges.overlaps(span);
  }

  #betweenPuts(span: KeySpan): readonly KeySpan[] {
    const keys = this.putsIn(span);
    return [span.from, ...keys.map((key) => `${key}\0`)]
      .map((from, at) => ({ from, to: keys[at] ?? span.to }))
      .filter(({ from, to }) => from < to);
  }
}

/** Gives a write the TTL of an addition, unless it has a TTL or a lease. */
function withTtlOf(put: Put, { ttlSeconds }: PutOperation): Put {
  const hasLifetime = put.ttlSeconds !== undefined || put.lease !== 0n;
  return hasLifetime || ttlSeconds === undefined ? put : { ...put, ttlSeconds };
}

function operationOf(merged: Put): TxnBranchOperation {
  if (!merged.ignoreLease) return merged;
  const { mayCreate, ...put } = merged;
  const { ttlSeconds, ...keeping } = put;
  if (!mayCreate && ttlSeconds === undefined) return put;
  const ofKey = { key: put.key, rangeEnd: emptyBytes(), operand: 0n } as const;
  const hasNoLease = { ...ofKey, target: "lease", result: "equal" } as const;
  const exists = { ...ofKey, target: "version", result: "greater" } as const;
  return {
    kind: "txn",
    compares: mayCreate ? [hasNoLease] : [hasNoLease, exists],
    success: [{ ...put, ignoreLease: false }],
    failure: [keeping],
  };
}

/** The bounds of a total that hold exactly if those after each of its two additions do. */
function boundsOfBoth(first: Bounds | undefined, second: PutOperation): Bounds | undefined {
  if (first === undefined) return second.bounds;
  const { MIN_SAFE_INTEGER: lowest, MAX_SAFE_INTEGER: highest } = Number;
  const { amount = 0, bounds: { min, max } = { min: lowest, max: highest } } = second;
  // Where the first addition has no bound, the total needs none.
  const shifted = (bound: number): number =>
    Math.abs(bound) === highest ? bound : Math.min(Math.max(bound + amount, lowest), highest);
  return { min: Math.max(shifted(first.min), min), max: Math.min(shifted(first.max), max) };
}

/** @throws RequestError as the cluster would for this addition */
export function added(value: Uint8Array | undefined, addition: PutOperation): Uint8Array {
  const sum = sumOf(value, addition.amount ?? 0, addition.bounds);
  if (sum === "out-of-bounds") throw new OutOfBoundsError(addition, integerOf(value) ?? 0);
  if (typeof sum !== "number") throw failureError({ reason: sum });
  return toBytes(String(sum));
}
