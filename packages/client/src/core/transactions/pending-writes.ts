import { type PutOperation, pointQuery, sumOf } from "@holdfast/protocol/commands";
import { type ByteString, fromByteString } from "@holdfast/protocol/runtime";
import { contains, isKey, type KeySpan } from "../calls/key-selector.ts";
import { idOf, type ReadCache } from "./read-cache.ts";
import type { WriteSet } from "./write-set.ts";

/** `undefined` for a missing key, and `unknown` if only the cluster can tell. */
export type PendingValue = Uint8Array | undefined | "unknown";

interface Version {
  readonly position: number;
  readonly value: PendingValue;
  readonly earlier: Version | undefined;
}

/** What a function sees in a round: the base, and the first `position` commits on top of it. */
export interface PendingView {
  readonly writes: PendingWrites;
  readonly position: number;
}

/**
 * The commits of one round, in the order in which they were sent. Each ran on those before it, so
 * each position is the state after a serial execution (decision 61).
 */
export class PendingWrites {
  readonly base: ReadCache;
  /** The number of commits. */
  position = 0;
  /** Whether a conflict in this round may be due to a rejection, and not to another writer. */
  hasRejection = false;
  readonly #versions = new Map<ByteString, Version>();
  /** Ranges whose keys only the cluster knows, with the first and last position that wrote them. */
  readonly #ranges = new Map<string, { readonly span: KeySpan; first: number; last: number }>();

  constructor(base: ReadCache) {
    this.base = base;
  }

  /** Returns `undefined` if no commit up to this position writes the key. */
  find(key: ByteString, position: number): { readonly value: PendingValue } | undefined {
    for (const { span, first } of this.#ranges.values())
      if (first <= position && contains(span, key)) return { value: "unknown" };
    let version = this.#versions.get(key);
    while (version !== undefined && version.position > position) version = version.earlier;
    return version;
  }

  /** Whether a commit after this position writes one of the keys. */
  touches(keys: KeySpan, after = 0): boolean {
    for (const { span, last } of this.#ranges.values())
      if (last > after && span.from < keys.to && keys.from < span.to) return true;
    if (isKey(keys)) return (this.#versions.get(keys.from)?.position ?? 0) > after;
    for (const [key, { position }] of this.#versions)
      if (position > after && contains(keys, key)) return true;
    return false;
  }

  /**
   * Adds a commit whose reads are unchanged at the last position, unless its addition will fail.
   */
  add(writes: WriteSet): void {
    const values = new Map<ByteString, PendingValue>();
    for (const [key, put] of writes.puts) {
      const value = this.#valueAfter(key, put);
      if (value === "rejected") return;
      if (value === "unknown" && put.bounds !== undefined) return this.addUnknown(writes);
      values.set(key, value);
    }
    this.position++;
    for (const span of writes.deletions) this.#set(span, undefined);
    for (const span of writes.appendSpans) this.#set(span, "unknown");
    for (const [key, value] of values) this.#setKey(key, value);
  }

  /** Adds a commit that later functions must not depend on. They see the state without it. */
  addUnknown(writes: WriteSet): void {
    this.position++;
    for (const span of [...writes.spans, ...writes.appendSpans]) this.#set(span, "unknown");
  }

  #valueAfter(key: ByteString, { value, amount, bounds }: PutOperation): PendingValue | "rejected" {
    if (amount === undefined) return value;
    const before = this.#latest(key);
    if (before === "unknown") return before;
    const sum = sumOf(before, amount, bounds);
    return typeof sum === "number" ? fromByteString(String(sum)) : "rejected";
  }

  #latest(key: ByteString): PendingValue {
    const pending = this.find(key, this.position);
    if (pending !== undefined) return pending.value;
    const stored = this.base.find(idOf(pointQuery(fromByteString(key))));
    return stored === undefined ? "unknown" : stored.kvs[0]?.value;
  }

  #set(span: KeySpan, value: PendingValue): void {
    if (isKey(span)) return this.#setKey(span.from, value);
    const id = `${span.from.length} ${span.from}${span.to}`;
    const first = this.#ranges.get(id)?.first ?? this.position;
    this.#ranges.set(id, { span, first, last: this.position });
  }

  #setKey(key: ByteString, value: PendingValue): void {
    this.#versions.set(key, { position: this.position, value, earlier: this.#versions.get(key) });
  }
}
