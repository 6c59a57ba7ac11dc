import {
  type Compare,
  type KeyValue,
  type OperationResult,
  type PutOperation,
  pointQuery,
} from "@holdfast/protocol/commands";
import {
  type ByteString,
  fromByteString,
  type Revision,
  toByteString,
} from "@holdfast/protocol/runtime";
import { invalidArgument, type RequestError } from "../base/request-error.ts";
import type { CallOptions, ListSettings } from "../calls/call-options.ts";
import type { Entry } from "../calls/entry.ts";
import type { KeyPrefix } from "../calls/key-prefix.ts";
import { divide, isKey, type KeySpan, spanOfKey } from "../calls/key-selector.ts";
import { type AppendResponse, appendResponse, resultError } from "../calls/operation-response.ts";
import { OutOfBoundsError } from "../calls/out-of-bounds-error.ts";
import {
  type KnownRead,
  OuterReads,
  unchangedKey,
  unchangedRange,
  unchangedReads,
} from "../functions/outer-reads.ts";
import { isSameClient, RunningFunction } from "../functions/running-function.ts";
import { isData } from "../keys/claim-key.ts";
import type { PrefixedKeys } from "../keys/prefixed-keys.ts";
import type { KeyUses } from "./key-users.ts";
import { OpenCalls } from "./open-calls.ts";
import { PendingAppend } from "./pending-append.ts";
import { PendingJobs } from "./pending-jobs.ts";
import { APPLIED_FIELDS, PendingReads } from "./pending-reads.ts";
import type { PendingView, PendingWrites } from "./pending-writes.ts";
import { CachedSnapshot, ReadCache } from "./read-cache.ts";
import { SortedSpans } from "./sorted-keys.ts";
import { added, WriteSet } from "./write-set.ts";

const NO_WRITES = new WriteSet();

/** The part of a range that the function has seen, and how many keys the cluster had in it. */
interface SeenRange {
  span: KeySpan;
  count: number;
}

/**
 * One run of a transaction function: what it has read, and what it wants to write. Its keys include
 * their namespace's prefix.
 */
export class Attempt {
  readonly snapshot: CachedSnapshot;
  /** Set in a round. */
  readonly view: PendingView | undefined;
  readonly pending: PendingReads | undefined;
  readonly writes: WriteSet = new WriteSet();
  readonly jobs: PendingJobs = new PendingJobs();
  readonly calls: OpenCalls = new OpenCalls();
  readonly outerReads: OuterReads = new OuterReads(this.writes);
  readonly running: RunningFunction;
  hasEnded = false;
  /** An addition to the function's own write has failed. Catching the error does not undo that. */
  outOfBounds: OutOfBoundsError | undefined;
  /** Whether the commit was rejected in a way that a run on committed data may not be. */
  wasRejected = false;
  /** All keys, with the fences of each handle that the function has used. */
  root: PrefixedKeys;
  /** The mod revision of each key that was read; 0 if it was missing. */
  readonly #keys = new Map<ByteString, Revision>();
  readonly #ranges = new Set<SeenRange>();
  readonly #appends: { readonly result: PendingAppend; readonly prefix: KeyPrefix | undefined }[] =
    [];
  /** The ranges as the function has asked for them. */
  readonly #listed: KeySpan[] = [];
  readonly #clusterChange: RequestError | undefined;
  #uses: KeyUses | undefined;

  /** @param options returns the options of the next read */
  constructor(root: PrefixedKeys, options: () => CallOptions, view: PendingView | undefined) {
    this.root = root;
    this.view = view;
    this.pending = view && new PendingReads(view);
    this.running = new RunningFunction(root.connection, [], this.outerReads);
    this.#clusterChange = root.connection.lastClusterChange;
    const read: PrefixedKeys["read"] = (query, terms, toResult) =>
      root.readPinned(query, terms, toResult);
    const cache = view?.writes.base ?? new ReadCache();
    this.snapshot = new CachedSnapshot({ connection: root.connection, read }, options, cache);
  }

  /** @throws RequestError `INVALID_ARGUMENT` for a handle of another client */
  include({ connection, fences }: PrefixedKeys): void {
    if (!isSameClient(connection, this.root.connection))
      throw invalidArgument(
        "the collection, queue or namespace belongs to another client or keyspace; create it from the client that runs the transaction",
      );
    this.root = this.root.withFences(fences);
  }

  /** Whether the function has lost its revision, or was interrupted. */
  get isVoid(): boolean {
    const hasMoved = this.root.connection.lastClusterChange !== this.#clusterChange;
    if (hasMoved && this.outerReads.all.length > 0) return true;
    return (this.snapshot.loss ?? this.pending?.interruption) !== undefined;
  }

  get hasWrites(): boolean {
    return !(this.writes.isEmpty && this.jobs.isEmpty);
  }

  get hasReadPending(): boolean {
    return this.pending?.isEmpty === false;
  }

  /** About the size of its reads, and of the values in its commit. */
  get bytes(): number {
    return this.snapshot.bytes + this.writes.bytes + (this.pending?.bytes ?? 0);
  }

  /** The revision of the oldest read; 0 if there was none. */
  get oldestRevision(): Revision {
    return this.outerReads.all.reduce(
      (oldest, { revision }) => Math.min(oldest || revision, revision),
      this.snapshot.revision,
    );
  }

  /** Read this only after the function has ended. */
  get uses(): KeyUses {
    if (this.#uses !== undefined) return this.#uses;
    const spans = this.#readSpans;
    for (const { span } of this.outerReads.all) spans.push(span);
    const uses = new Map<ByteString, "read" | "write">();
    for (const span of spans)
      if (uses.get(span.from) !== "write")
        uses.set(span.from, this.writes.touches(span) ? "write" : "read");
    this.#uses = uses;
    return uses;
  }

  async get(key: ByteString, toEntry: (kv: KeyValue) => Entry): Promise<Entry | undefined> {
    // A read must not see the writes that follow it while it waits.
    const writes = this.writes.isEmpty ? NO_WRITES : this.writes.copyFor(spanOfKey(key));
    const needsStored = writes.needsStored(key) || writes.keepsLease(key);
    const stored = needsStored ? await this.#stored(key) : undefined;
    const kv = writes.over(key, stored);
    const entry = kv && toEntry(kv);
    // Only an uncommitted write has no revision.
    if (entry !== undefined && stored?.modRevision === 0)
      this.pending?.defer(entry, key, kv === stored ? APPLIED_FIELDS : ["lease"]);
    return entry;
  }

  add(addition: PutOperation): void {
    try {
      this.writes.add(addition);
    } catch (error) {
      if (error instanceof OutOfBoundsError) this.outOfBounds ??= error;
      throw error;
    }
    // A round needs the value to tell whether the commit will succeed.
    if (addition.bounds !== undefined) this.snapshot.expect(pointQuery(addition.key));
  }

  append(append: PutOperation, prefix: KeyPrefix | undefined): AppendResponse {
    const result = new PendingAppend();
    this.writes.append(append);
    this.#appends.push({ result, prefix });
    return result.response;
  }

  /** The commit does not contain these additions, so their keys must be read. */
  async checkReplacedBounds(): Promise<void> {
    for (const addition of this.writes.replacedBounds)
      added((await this.#stored(toByteString(addition.key)))?.value, addition);
  }

  async *list(
    span: KeySpan,
    { reverse = false, limit = 0 }: ListSettings,
  ): AsyncGenerator<KeyValue, void> {
    const writes = this.writes.copyFor(span);
    this.writes.checkAppends(span);
    this.pending?.checkRange(span);
    this.#listed.push(span);
    const seen: SeenRange = { span, count: 0 };
    let yielded = 0;
    // The commit compares the number of all keys, including those of locks.
    const pages = this.snapshot.pages(span, { reverse }, () => true);
    for await (const [key, stored] of merged(pages, writes.putsIn(span), reverse)) {
      // The function may stop here, and then depends on no later key.
      seen.span = divide(span, key, reverse).passed;
      if (stored !== undefined) seen.count++;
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
   * Returns comparisons that match as long as all reads would give the same results.
   *
   * @param outer the {@link outerReads}, with their states
   */
  compares(outer: readonly KnownRead[]): Compare[] {
    const compares = this.pending?.compares() ?? [];
    const listed = new SortedSpans();
    for (const { span } of this.#ranges) listed.add(span);
    for (const [key, revision] of this.#keys) {
      const span = spanOfKey(key);
      if (!listed.overlaps(span)) compares.push(unchangedKey(span, revision));
    }
    for (const { span, count } of this.#ranges)
      compares.push(...unchangedRange(span, count, this.snapshot.revision));
    if (outer.length === 0) return compares;
    const isRepeated = ({ span, state }: KnownRead): boolean =>
      isKey(span) && this.#keys.get(span.from) === state.modRevision;
    return compares.concat(unchangedReads(outer.filter((read) => !isRepeated(read))));
  }

  /** Call this with the result of a successful commit. */
  committed(result: OperationResult): void {
    const responses = result.kind === "txn" ? result.responses : [];
    this.pending?.committed(responses);
    this.jobs.committed(result);
    if (this.#appends.length === 0) return;
    const appended = responses.filter((one) => one.kind === "put").slice(-this.#appends.length);
    for (const [at, { result: own, prefix }] of this.#appends.entries()) {
      const put = appended[at];
      own.settle(put ? appendResponse(prefix?.result(put) ?? put) : resultError(result, "key"));
    }
  }

  /** Whether a run with the same reads can follow these writes. */
  canFollow(writes: PendingWrites): boolean {
    const spans = [...this.#listed, ...this.outerReads.all.map(({ span }) => span)];
    return (
      !spans.some((span) => writes.touches(span)) &&
      this.#readKeys.every((key) => writes.find(key, writes.position)?.value !== "unknown")
    );
  }

  /** Shows this run's writes to the later functions of a round, unless another has overtaken it. */
  addTo(writes: PendingWrites): void {
    const { view } = this;
    // A commit that must fetch states first is sent after those of the later functions.
    if (view === undefined || this.outerReads.known === undefined)
      return writes.addUnknown(this.writes);
    const isOvertaken =
      this.#readSpans.some((span) => writes.touches(span, view.position)) ||
      this.outerReads.all.some(({ span }) => writes.touches(span));
    if (!isOvertaken) writes.add(this.writes);
  }

  /** Returns a key for which this run has seen another write than an earlier run. */
  changedKey(earlier: Attempt): ByteString | undefined {
    const isChanged = (key: ByteString, own = this.#keys.get(key)): boolean =>
      own === undefined || (earlier.#keys.get(key) ?? own) !== own;
    return (
      this.#readKeys.find((key) => isChanged(key)) ?? this.outerReads.changedKey(earlier.outerReads)
    );
  }

  get #readKeys(): readonly ByteString[] {
    const keys = [...this.#keys.keys()];
    for (const key of this.pending?.keys ?? []) keys.push(key);
    return keys;
  }

  get #readSpans(): KeySpan[] {
    const spans = this.#readKeys.map(spanOfKey);
    for (const { span } of this.#ranges) spans.push(span);
    return spans;
  }

  async #stored(key: ByteString): Promise<KeyValue | undefined> {
    const query = pointQuery(fromByteString(key));
    const pending = this.pending?.get(key);
    if (pending !== undefined) {
      this.snapshot.expect(query);
      return pending.kv;
    }
    const [stored] = (await this.snapshot.read(query)).kvs;
    this.#keys.set(key, stored?.modRevision ?? 0);
    return stored;
  }
}

/** Yields the stored keys and the `written` ones, which are in ascending order, each once. */
async function* merged(
  pages: AsyncIterable<readonly KeyValue[]>,
  written: readonly ByteString[],
  reverse: boolean,
): AsyncGenerator<readonly [ByteString, KeyValue?], void> {
  // The next key is the last one, so that taking it moves no others.
  const waiting = reverse ? [...written] : written.toReversed();
  const takeUpTo = (key: ByteString): readonly ByteString[] => {
    const later = waiting.findLastIndex((own) => (reverse ? own < key : own > key));
    return waiting
      .splice(later + 1)
      .filter((own) => own !== key)
      .reverse();
  };
  for await (const page of pages) {
    for (const stored of page) {
      const key = toByteString(stored.key);
      for (const own of takeUpTo(key)) yield [own];
      yield [key, stored];
    }
  }
  for (const own of waiting.reverse()) yield [own];
}
