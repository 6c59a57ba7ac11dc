import { type KeyValue, pointQuery } from "@holdfast/protocol/commands";
import {
  type ByteString,
  type Clock,
  compareBytes,
  continuousOf,
  type Millis,
  type Revision,
  toByteString,
} from "@holdfast/protocol/runtime";
import { checkFields, type Fields, POSITIVE } from "../base/fields.ts";
import { hasCode, RequestError, rejected } from "../base/request-error.ts";
import { same, TIMEOUT } from "../calls/call.ts";
import { CALL_FIELDS, type CallOptions } from "../calls/call-options.ts";
import { Entry } from "../calls/entry.ts";
import {
  type BytesLike,
  type KeyRange,
  type KeySelector,
  selectorOf,
  spanOf,
  toBytes,
  toListedRange,
} from "../calls/key-selector.ts";
import { Deadline, within } from "../calls/waiting.ts";
import { Backoff } from "../connection/backoff.ts";
import { jitteredBackoffMs } from "../connection/retry-budget.ts";
import { isData } from "../keys/claim-key.ts";
import type { PrefixedKeys } from "../keys/prefixed-keys.ts";
import { Snapshot } from "../keys/snapshot.ts";
import { type Change, toChanges, toDifferences } from "./change.ts";
import type { ClientWatches } from "./client-watches.ts";
import { Listeners } from "./listeners.ts";
import type { Watch } from "./watch.ts";
import type { ReportedChange } from "./watch-transport.ts";

/** The timeout, signal and priority apply to each page of the first read. */
export interface MirrorOptions extends CallOptions {
  /**
   * The mirror is stale if it may lack a write that is older than this, in ms. It checks with the
   * cluster four times per interval.
   *
   * @default 4000
   */
  readonly staleAfterMs?: number | undefined;
  /**
   * Limit for the keys and values, in bytes. Above it the mirror fails with `MIRROR_TOO_LARGE`.
   *
   * @default 268435456 (256 MiB)
   */
  readonly bytesMax?: number | undefined;
}

export const MIRROR_FIELDS: Fields<MirrorOptions> = {
  staleAfterMs: TIMEOUT,
  bytesMax: POSITIVE,
  ...CALL_FIELDS,
};

const STALE_AFTER_MS = 4000;
const CHECKS_UNTIL_STALE = 4;
const MIRROR_BYTES_MAX: number = 256 * 1024 * 1024;
/** The interval at which `sync` asks a node that is behind, in ms. */
const PROGRESS_MS = { backoffMs: { min: 10, max: 500 } };

/**
 * An in-memory copy of keys that follows the cluster. It always shows the keys as they were at
 * {@link revision}, and never a partial transaction. In an outage it keeps that state. After a
 * compaction, a recovery or a restore it reads the keys again. Like `list`, it omits the keys of
 * the SDK's locks and elections. It iterates in no particular order.
 */
export class Mirror implements Iterable<[string, Entry]>, AsyncDisposable {
  readonly #keys: PrefixedKeys;
  readonly #watches: ClientWatches;
  readonly #range: KeyRange;
  /** Counts suspensions, because other clients write during them. */
  readonly #clock: Clock;
  readonly #staleAfterMs: Millis;
  readonly #bytesMax: number;
  readonly #listeners: Listeners<Change>;
  /** Callers of `sync` that wait for the next revision. */
  readonly #waiting = new Set<() => void>();
  readonly #ended = new AbortController();
  #pairs = new Map<ByteString, KeyValue>();
  #bytes = 0;
  #revision: Revision = 0;
  /** `undefined` from the failure of a watch until the keys are read again. */
  #watch: Watch | undefined;
  /** The mirror has all writes that had completed by this time. */
  #currentAt: Millis = Number.NEGATIVE_INFINITY;
  #error: RequestError | undefined;

  private constructor(
    keys: PrefixedKeys,
    watches: ClientWatches,
    selector: KeySelector,
    options: MirrorOptions,
  ) {
    this.#keys = keys;
    this.#watches = watches;
    this.#range = toListedRange(selector);
    this.#listeners = new Listeners(keys.connection.functions);
    this.#clock = continuousOf(keys.connection.deps.clock);
    this.#staleAfterMs = options.staleAfterMs ?? STALE_AFTER_MS;
    this.#bytesMax = options.bytesMax ?? MIRROR_BYTES_MAX;
  }

  /** @internal */
  static async open(
    keys: PrefixedKeys,
    watches: ClientWatches,
    selector: KeySelector,
    options: MirrorOptions,
  ): Promise<Mirror> {
    const mirror = new Mirror(keys, watches, selector, options);
    await mirror.#load(options);
    watches.mirrors.add(mirror);
    void mirror.#follow();
    void mirror.#checkRegularly();
    return mirror;
  }

  /** The revision that the mirror shows. Only a restore can lower it. */
  get revision(): Revision {
    return this.#revision;
  }

  /**
   * False only if the mirror is known to have every write that completed more than `staleAfterMs`
   * ago. That time includes a suspension of this machine.
   */
  get isStale(): boolean {
    return this.#watch === undefined || this.#clock.now() - this.#currentAt > this.#staleAfterMs;
  }

  /**
   * The last failure since the mirror was current. It keeps retrying, except after `CLOSED` and
   * `MIRROR_TOO_LARGE`.
   */
  get error(): RequestError | undefined {
    return this.#ended.signal.reason ?? this.#error;
  }

  /** The number of keys. */
  get size(): number {
    return this.#pairs.size;
  }

  /**
   * Takes the full key, with the prefix that selected it. Do not mutate the entry's bytes.
   */
  get(key: BytesLike): Entry | undefined {
    const kv = this.#pairs.get(toByteString(toBytes(key)));
    return kv && new Entry(kv);
  }

  /** Whether the key exists. */
  has(key: BytesLike): boolean {
    return this.get(key) !== undefined;
  }

  /**
   * The keys as strings.
   *
   * @throws RequestError `NOT_UTF8` for a binary key; use {@link values}, and each entry's
   * `keyBytes`
   */
  *keys(): IterableIterator<string> {
    for (const { key } of this.values()) yield key;
  }

  /** The entries. */
  *values(): IterableIterator<Entry> {
    for (const kv of this.#pairs.values()) yield new Entry(kv);
  }

  /** The keys with their entries. Like {@link keys}, it throws for a binary key. */
  *entries(): IterableIterator<[string, Entry]> {
    for (const entry of this.values()) yield [entry.key, entry];
  }

  [Symbol.iterator](): IterableIterator<[string, Entry]> {
    return this.entries();
  }

  /**
   * Calls the listener after the mirror has changed. If the mirror had to read the keys again, the
   * changes are the differences, including deletions. A listener exception becomes an
   * unhandled rejection.
   *
   * @returns a function that removes the listener
   */
  onChange(listener: (changes: readonly Change[]) => void): () => void {
    return this.#listeners.add(listener);
  }

  /** Waits until the mirror has all writes, from any client, that completed before this call. */
  async sync(options: CallOptions = {}): Promise<void> {
    checkFields("the sync options", options, CALL_FIELDS);
    const { connection } = this.#keys;
    const { timeoutMs = connection.timeoutMs } = options;
    const deadline = new Deadline(connection.deps.clock, { ...options, timeoutMs });
    const askedAt = this.#clock.now();
    while (!(await this.#catchUp(deadline))) await this.#nextRevision(deadline, 1);
    this.#currentAt = Math.max(this.#currentAt, askedAt);
    this.#error = undefined;
  }

  /** Stops following the cluster. The mirror keeps its keys, and is stale from now on. */
  close(): void {
    this.#end(new RequestError(rejected("CLOSED", "the mirror was closed")));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.close();
  }

  /**
   * Returns false if the watch has failed. The next one may follow another cluster, with other
   * revisions.
   */
  async #catchUp(deadline: Deadline): Promise<boolean> {
    this.#ended.signal.throwIfAborted();
    const watch = this.#watch;
    if (watch === undefined) return false;
    const query = { ...pointQuery(this.#range.key), countOnly: true };
    const { revision } = await this.#keys.read(query, deadline.remaining(), same);
    for (let round = 1; this.#watch === watch && this.#revision < revision; round++) {
      watch.requestProgress();
      await this.#nextRevision(deadline, round);
    }
    return this.#watch === watch;
  }

  async #nextRevision(deadline: Deadline, round: number): Promise<void> {
    const { promise: woken, resolve: wake } = Promise.withResolvers<void>();
    this.#waiting.add(wake);
    const pauseMs = jitteredBackoffMs(PROGRESS_MS, this.#keys.connection.deps.random, round);
    await deadline.wait(pauseMs, woken).finally(() => this.#waiting.delete(wake));
  }

  /** A quiet watch proves nothing: its node may be paused, or cut off from the leader. */
  async #checkRegularly(): Promise<void> {
    const { signal } = this.#ended;
    while (!signal.aborted) {
      await within(this.#clock, this.#staleAfterMs / CHECKS_UNTIL_STALE, undefined, signal);
      await this.sync({ signal }).catch((failure: RequestError) => {
        this.#error ??= failure;
      });
    }
  }

  async #follow(): Promise<void> {
    const { signal } = this.#ended;
    const backoff = new Backoff(this.#keys.connection.deps, "a mirror");
    while (!signal.aborted) {
      try {
        const watch = this.#watch ?? (await this.#load({ signal }));
        // The changes go to `#apply`, so this waits for the end of the watch.
        await watch.next();
        this.close();
      } catch (error) {
        if (!(error instanceof RequestError)) throw error;
        this.#watch = undefined;
        this.#error = error;
        if (hasCode(error, "CLOSED", "MIRROR_TOO_LARGE")) this.#end(error);
        if (hasCode(error, "KEYSPACE_NOT_FOUND")) this.#clear();
        await backoff.after(error, signal);
      }
    }
  }

  #clear(): void {
    const deletions = differences(this.#pairs, new Map(), this.#revision);
    this.#pairs = new Map();
    this.#bytes = 0;
    this.#publish(
      toDifferences(deletions, this.#keys.connection.clusterId, this.#revision),
      this.#revision,
    );
  }

  /** Replaces all keys atomically, and watches from their revision on. */
  async #load(options: CallOptions): Promise<Watch> {
    const askedAt = this.#clock.now();
    const snapshot = new Snapshot(this.#keys, () => options);
    const pairs = new Map<ByteString, KeyValue>();
    let bytes = 0;
    for await (const page of snapshot.pages(spanOf(this.#range), { readsAhead: true })) {
      for (const kv of page) {
        pairs.set(toByteString(kv.key), copyOf(kv));
        bytes += bytesOf(kv);
      }
      if (bytes > this.#bytesMax) throw tooLargeError(this.#bytesMax);
    }
    this.#ended.signal.throwIfAborted();
    const { revision } = snapshot;
    const watch = this.#watches.open(
      selectorOf(this.#range),
      { from: revision + 1 },
      this.#keys.prefix,
      (changes, upTo) => this.#apply(changes, upTo),
    );
    const missed = this.#listeners.size === 0 ? [] : differences(this.#pairs, pairs, revision);
    this.#watch = watch;
    this.#pairs = pairs;
    this.#bytes = bytes;
    this.#currentAt = askedAt;
    this.#error = undefined;
    this.#publish(toDifferences(missed, this.#keys.connection.clusterId, revision), revision);
    return watch;
  }

  #apply(changes: readonly ReportedChange[], revision: Revision): void {
    // A node that is behind returns a stale revision for each progress request.
    if (revision === this.#revision) return;
    const applied = changes.flatMap(({ kind: reported, kv }) => {
      const kind = isData(kv) ? reported : "delete";
      const key = toByteString(kv.key);
      const previous = this.#pairs.get(key);
      if (kind === "delete" && previous === undefined) return [];
      if (kind === "delete") this.#pairs.delete(key);
      else this.#pairs.set(key, copyOf(kv));
      this.#bytes += bytesOf(this.#pairs.get(key)) - bytesOf(previous);
      return { kind, kv, previous };
    });
    if (this.#bytes > this.#bytesMax) this.#end(tooLargeError(this.#bytesMax));
    this.#publish(toChanges(applied, this.#keys.connection.clusterId), revision);
  }

  #publish(changes: readonly Change[], revision: Revision): void {
    this.#revision = revision;
    for (const wake of this.#waiting) wake();
    this.#listeners.notify(changes);
  }

  #end(reason: RequestError): void {
    this.#ended.abort(reason);
    this.#watch?.close();
    this.#watch = undefined;
    this.#watches.mirrors.delete(this);
    for (const wake of this.#waiting) wake();
  }
}

function differences(
  before: ReadonlyMap<ByteString, KeyValue>,
  after: ReadonlyMap<ByteString, KeyValue>,
  modRevision: Revision,
): readonly ReportedChange[] {
  const changes: ReportedChange[] = [];
  for (const [key, kv] of after) {
    const previous = before.get(key);
    // After a restore, the same revision may have another value.
    const isSame =
      previous?.modRevision === kv.modRevision && compareBytes(previous.value, kv.value) === 0;
    if (!isSame) changes.push({ kind: "put", kv, previous });
  }
  for (const [key, previous] of before) {
    if (!after.has(key))
      changes.push({ kind: "delete", kv: { ...previous, modRevision }, previous });
  }
  return changes;
}

/** A view would keep a whole page in memory, or share its bytes with the listeners. */
function copyOf(kv: KeyValue): KeyValue {
  return { ...kv, key: new Uint8Array(kv.key), value: new Uint8Array(kv.value) };
}

function bytesOf(kv: KeyValue | undefined): number {
  return kv === undefined ? 0 : kv.key.length + kv.value.length;
}

function tooLargeError(bytesMax: number): RequestError {
  const message = `the mirror's keys and values exceed ${bytesMax} bytes; select fewer keys, or raise bytesMax`;
  return new RequestError(rejected("MIRROR_TOO_LARGE", message));
}
