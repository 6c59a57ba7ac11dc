import { type Compare, type KeyValue, pointQuery } from "@holdfast/protocol/commands";
import {
  type ByteString,
  fromByteString,
  type Revision,
  toByteString,
} from "@holdfast/protocol/runtime";
import type { CallOptions, ListSettings } from "../call-options.ts";
import { isData } from "../claims/claim-key.ts";
import { contains, divide, type KeySpan } from "../keys/key-selector.ts";
import type { PrefixedKeys } from "../keys/prefixed-keys.ts";
import { Snapshot } from "../keys/snapshot.ts";
import { invalidArgument } from "../request-error.ts";
import { isSameClient } from "../running-function.ts";
import { OpenCalls } from "./open-calls.ts";
import { OuterReads, unchangedKey, unchangedRange } from "./outer-reads.ts";
import { WriteSet } from "./write-set.ts";

/** The part of a range that the function has seen, and how many keys the cluster had in it. */
interface SeenRange {
  span: KeySpan;
  count: number;
  /** The sum of their versions. */
  versions: number;
}

/**
 * One run of a transaction function: what it has read, and what it wants to write. Its keys include
 * their namespace's prefix.
 */
export class Attempt {
  readonly snapshot: Snapshot;
  readonly writes: WriteSet = new WriteSet();
  readonly calls: OpenCalls = new OpenCalls();
  readonly outerReads: OuterReads = new OuterReads(this.writes);
  hasEnded = false;
  /** All keys, with the fences of each handle that the function has used. */
  root: PrefixedKeys;
  /** The mod revision of each key that was read; 0 if it was missing. */
  readonly #keys = new Map<ByteString, Revision>();
  readonly #versions = new Map<ByteString, number>();
  readonly #ranges = new Set<SeenRange>();

  /** @param options returns the options of the next read */
  constructor(root: PrefixedKeys, options: () => CallOptions) {
    this.root = root;
    const read: PrefixedKeys["read"] = (query, terms, toResult) =>
      root.read(query, terms, toResult, this.outerReads);
    this.snapshot = new Snapshot({ connection: root.connection, read }, options);
  }

  /** @throws RequestError `INVALID_ARGUMENT` for a handle of another client */
  include({ connection, fences }: PrefixedKeys): void {
    if (!isSameClient(connection, this.root.connection))
      throw invalidArgument(
        "the collection or namespace belongs to another client or keyspace; create it from the client that runs the transaction",
      );
    this.root = this.root.withFences(fences);
  }

  get hasRead(): boolean {
    return this.#keys.size + this.#ranges.size > 0;
  }

  /** For each key and range that was read, a number that each write to it changes. */
  get versions(): ReadonlyMap<ByteString, number> {
    const ranges = Array.from(this.#ranges, (seen) => [seen.span.from, seen.versions] as const);
    return new Map([...this.#versions, ...ranges]);
  }

  /**
   * For each key that was read, whether it is written too. A range is represented by its first key.
   */
  uses(): ReadonlyMap<ByteString, "read" | "write"> {
    const spans = [
      ...Array.from(this.#keys.keys(), (key) => ({ from: key, to: `${key}\0` })),
      ...Array.from(this.#ranges, ({ span }) => span),
    ];
    return new Map(spans.map((span) => [span.from, this.writes.touches(span) ? "write" : "read"]));
  }

  async get(key: ByteString): Promise<KeyValue | undefined> {
    // A read must not see the writes that follow it while it waits.
    const writes = new WriteSet(this.writes);
    let stored: KeyValue | undefined;
    if (writes.needsStored(key) || writes.keepsLease(key)) {
      [stored] = (await this.snapshot.read(pointQuery(fromByteString(key)))).kvs;
      this.#keys.set(key, stored?.modRevision ?? 0);
      this.#versions.set(key, stored?.version ?? 0);
    }
    return writes.over(key, stored);
  }

  async *list(
    span: KeySpan,
    { reverse = false, limit = 0 }: ListSettings,
  ): AsyncGenerator<KeyValue, void> {
    const writes = new WriteSet(this.writes);
    const seen: SeenRange = { span, count: 0, versions: 0 };
    let yielded = 0;
    // The commit compares the number of all keys, including those of locks.
    const pages = this.snapshot.pages(span, { reverse }, () => true);
    for await (const [key, stored] of merged(pages, writes.putsIn(span), reverse)) {
      // The function may stop here, and then depends on no later key.
      seen.span = divide(span, key, reverse).passed;
      if (stored !== undefined) seen.count++;
      seen.versions += stored?.version ?? 0;
      this.#ranges.add(seen);
      const kv = writes.over(key, stored);
      if (kv === undefined || !isData(kv)) continue;
      yield kv;
      if (++yielded === limit) return;
    }
    seen.span = span;
    this.#ranges.add(seen);
  }

  /**
   * Whether the comparison of a key that `tx` has read also covers its read at another revision.
   */
  covers({ from, to }: KeySpan, revision: Revision): boolean {
    const modRevision = to === `${from}\0` ? this.#keys.get(from) : undefined;
    if (modRevision === undefined) return false;
    return revision >= (modRevision || this.snapshot.revision);
  }

  /** Returns comparisons that match as long as all reads would give the same results. */
  compares(): Compare[] {
    const ranges = [...this.#ranges];
    const compares: Compare[] = [];
    for (const [key, revision] of this.#keys) {
      if (ranges.some(({ span }) => contains(span, key))) continue;
      compares.push(unchangedKey({ from: key, to: `${key}\0` }, revision));
    }
    for (const { span, count } of ranges)
      compares.push(...unchangedRange(span, count, this.snapshot.revision));
    return compares;
  }
}

/** Yields the stored keys and the `written` ones, which are in ascending order, each once. */
async function* merged(
  pages: AsyncIterable<readonly KeyValue[]>,
  written: readonly ByteString[],
  reverse: boolean,
): AsyncGenerator<readonly [ByteString, KeyValue?], void> {
  const waiting = reverse ? written.toReversed() : [...written];
  const takeUpTo = (key: ByteString): readonly ByteString[] => {
    const passed = waiting.findLastIndex((own) => (reverse ? own >= key : own <= key));
    return waiting.splice(0, passed + 1).filter((own) => own !== key);
  };
  for await (const page of pages) {
    for (const stored of page) {
      const key = toByteString(stored.key);
      for (const own of takeUpTo(key)) yield [own];
      yield [key, stored];
    }
  }
  for (const own of waiting) yield [own];
}
