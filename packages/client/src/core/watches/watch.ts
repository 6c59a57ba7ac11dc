import type { Cancel, Revision } from "@holdfast/protocol/runtime";
import { onAbort } from "../base/abort-signals.ts";
import { BOOLEAN, COUNT, type Fields, oneOf, SIGNAL, TEXT } from "../base/fields.ts";
import { recognizeCopies } from "../base/recognize-copies.ts";
import { abortedError, closedError, invalidArgument, RequestError } from "../base/request-error.ts";
import type { KeyPrefix } from "../calls/key-prefix.ts";
import { type KeySelector, toKeyRange } from "../calls/key-selector.ts";
import { type Change, toChanges } from "./change.ts";
import { DeliveryQueue } from "./delivery-queue.ts";
import { TrafficMeter } from "./traffic-meter.ts";
import {
  countBefore,
  cursorAt,
  foreignCursorError,
  parseCursor,
  type WatchPosition,
} from "./watch-cursor.ts";
import type { Lane, PooledWatch, WatchPool } from "./watch-pool.ts";
import type { ReportedChange } from "./watch-transport.ts";

/**
 * The next changes were compacted. Read the keys again, and watch from the revision after that
 * read.
 */
export class CompactedError extends RequestError {
  static {
    recognizeCopies(CompactedError, "CompactedError");
  }

  /** The lowest revision that is still readable. */
  readonly compactRevision: Revision;

  constructor(compactRevision: Revision) {
    super({
      code: "COMPACTED",
      message: `the next changes were compacted; re-read the keys and watch from the revision after that read; the lowest readable revision is ${compactRevision}`,
      outcome: "not-applied",
      retryable: false,
    });
    this.compactRevision = compactRevision;
  }
}

export interface WatchOptions {
  /**
   * The cursor of the last processed change. The watch continues with the next one. Use the same
   * keys and `only` as before; otherwise changes of that transaction may repeat. Incompatible with
   * `from`.
   *
   * @default only future changes
   */
  readonly after?: string | undefined;
  /**
   * The first revision to report, such as the one after a read. It must not have been compacted. To
   * resume a watch, use `after`: several changes can share a revision.
   *
   * @default only future changes
   */
  readonly from?: Revision | undefined;
  /** Fails the watch with `ABORTED`. */
  readonly signal?: AbortSignal | undefined;
  /**
   * Reports the entry before each change.
   *
   * @default false
   */
  readonly previous?: boolean | undefined;
  /**
   * Reports only changes of this kind.
   *
   * @default both
   */
  readonly only?: "puts" | "deletions" | undefined;
}

export const WATCH_FIELDS: Fields<WatchOptions> = {
  after: TEXT,
  from: COUNT,
  signal: SIGNAL,
  previous: BOOLEAN,
  only: oneOf("puts", "deletions"),
};

/**
 * Takes the changes of whole revisions. The watch has now reported all changes up to `revision`.
 */
export type ChangeSink = (changes: readonly ReportedChange[], revision: Revision) => void;

interface WatchParts {
  readonly options: WatchOptions;
  /** The namespace of the keys. */
  readonly prefix?: KeyPrefix | undefined;
  /** Receives the changes instead of `next`'s callers. */
  readonly sink?: ChangeSink | undefined;
  closed(watch: Watch): void;
}

/**
 * Changes to the selected keys, exactly once and in order. Ends with `break` or `close`.
 *
 * If a node fails or is slow, the watch continues on the next one after the last received change.
 * If no node is reachable, it waits, and emits a `HoldfastWarning`. It fails only if the next
 * changes were compacted (`COMPACTED`), if a node rejects it or all nodes are too full to start it
 * (`WATCH_REFUSED`), because of its user (`PERMISSION_DENIED`, `NOT_AUTHENTICATED`), if another
 * cluster has replaced its own (`CLUSTER_CHANGED`), if its keyspace is gone (`KEYSPACE_NOT_FOUND`),
 * or by its signal (`ABORTED`).
 *
 * Unread changes wait in memory up to {@link ClientLimits.watchBytesMax}. The watch fetches the
 * rest from the cluster's history when you get to them.
 */
export class Watch implements AsyncIterableIterator<Change>, AsyncDisposable {
  readonly #parts: WatchParts;
  readonly #pool: WatchPool;
  /** This watch, as the pool sees it. */
  readonly #pooled: PooledWatch;
  readonly #queue: DeliveryQueue;
  /** The `after` option, and its position. */
  readonly #startCursor: string | undefined;
  readonly #after: WatchPosition | undefined;
  /** The first revision not received yet; 0 before the first node has replied. */
  #nextRevision: Revision;
  /** The cluster that has first accepted the watch. The client may move to another one. */
  #clusterId: number | undefined;
  #lane: Lane;
  /** Created with the first change, because most of many watches are idle. */
  #traffic: TrafficMeter | undefined;
  /** Whether the application has chosen a start that no node is known to have reached. */
  #mayBeAhead: boolean;
  /** Set from an eviction until a consumer needs the evicted changes. No node serves it then. */
  #isSuspended = false;
  /** The result of `SessionClient.revisionNow`. */
  #createdAt: Revision | undefined;
  readonly #started = Promise.withResolvers<Revision>();
  readonly #ended = new AbortController();
  readonly #stopListening: Cancel;

  constructor(pool: WatchPool, keys: KeySelector, parts: WatchParts) {
    const { options, prefix } = parts;
    const { session } = pool;
    this.#pool = pool;
    this.#parts = parts;
    this.#queue = new DeliveryQueue(pool.budget, (from) => this.#suspend(from));
    this.#startCursor = options.after;
    this.#after = positionOf(options);
    const { revision = -1, key } = this.#after ?? {};
    this.#nextRevision = options.from ?? (key === undefined ? revision + 1 : revision);
    // The owner of a sink has just read the revision before its start.
    const isPositioned = this.#nextRevision > 0 && parts.sink === undefined;
    if (parts.sink !== undefined) this.#lane = "sink";
    else this.#lane = isPositioned ? "positioned" : "current";
    this.#mayBeAhead = isPositioned && session !== undefined;
    const range = prefix?.range(toKeyRange(keys)) ?? toKeyRange(keys);
    const { previous = false, only } = options;
    this.#pooled = {
      keyBytes: range.key.length + range.rangeEnd.length,
      request: () => ({
        key: range.key,
        rangeEnd: range.rangeEnd,
        startRevision: this.#nextRevision,
        previous,
        puts: only !== "deletions",
        deletions: only !== "puts",
      }),
      lane: () => this.#lane,
      mayBeAhead: () => this.#mayBeAhead,
      hasStarted: () => this.#clusterId !== undefined,
      created: (revision) => this.#created(revision),
      changed: (changes, revision) => {
        this.#changed(changes, revision);
        this.#measure(changes);
      },
      compacted: (revision) => this.fail(new CompactedError(revision)),
      fail: (failure) => this.fail(failure),
    };
    // A caller that does not use `startRevision` gets the failure from `next`.
    this.#started.promise.catch(() => undefined);
    const { signal } = options;
    const abort = (): void => this.fail(abortedError("not-applied", signal?.reason));
    this.#stopListening = onAbort(signal, abort);
    if (signal?.aborted === true) abort();
    else if (this.#nextRevision > 0 || session === undefined) pool.add(this.#pooled);
    else this.#startAfter(session.revisionNow(range.key, this.#ended.signal));
  }

  /**
   * Resolves when a node has accepted the watch for the first time, with the store's revision at
   * the start of the watch. All later changes are reported. Wait for it before you ask another
   * client to write.
   */
  get startRevision(): Promise<Revision> {
    return this.#started.promise;
  }

  /**
   * The cursor after the last change that the iterator has returned. It also advances while the
   * watched keys do not change, so it outlasts compactions. `undefined` before
   * {@link startRevision} has resolved, unless the watch has the `after` option.
   */
  get cursor(): string | undefined {
    const { lastDelivered, nextRevision = this.#nextRevision } = this.#queue;
    if (lastDelivered !== undefined) return lastDelivered.cursor;
    if (this.#clusterId === undefined || nextRevision === this.#after?.revision)
      return this.#startCursor;
    return cursorAt(this.#clusterId, nextRevision - 1);
  }

  /** May be called again before it has resolved. Changes go to the callers in order. */
  next(): Promise<IteratorResult<Change, undefined>> {
    const next = this.#queue.next();
    if (this.#isSuspended && this.#queue.hasConsumers) {
      this.#isSuspended = false;
      this.#pool.add(this.#pooled);
    }
    return next;
  }

  async return(): Promise<IteratorResult<Change, undefined>> {
    this.close();
    return { done: true, value: undefined };
  }

  /** Asks the node for its revision, so that the watch advances even if its keys do not change. */
  requestProgress(): void {
    this.#pool.requestProgress(this.#pooled);
  }

  /** Closes the watch. Callers waiting for a change get `done`. */
  close(): void {
    this.#end(undefined);
  }

  get #isOver(): boolean {
    return this.#ended.signal.aborted;
  }

  #end(error: RequestError | undefined): void {
    if (this.#isOver) return;
    this.#ended.abort("the watch was closed");
    this.#stopListening();
    this.#pool.remove(this.#pooled);
    this.#parts.closed(this);
    this.#started.reject(error ?? closedError("not-applied"));
    this.#queue.end(error);
  }

  /** Cancels the watch on its node. Pausing the stream would hold up the other watches. */
  #suspend(from: Revision): void {
    this.#nextRevision = from;
    this.#isSuspended = true;
    this.#lane = "slow";
    this.#pool.remove(this.#pooled);
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.close();
  }

  #startAfter(now: Promise<Revision>): void {
    now.then(
      (revision) => {
        this.#createdAt = revision;
        this.#nextRevision = revision + 1;
        if (!this.#isOver) this.#pool.add(this.#pooled);
      },
      (failure: RequestError) => this.fail(failure),
    );
  }

  #created(revision: Revision): void {
    const clusterId = this.#clusterId ?? this.#pool.clusterId;
    if (this.#after !== undefined && this.#after.clusterId !== clusterId)
      return this.fail(foreignCursorError());
    if (this.#nextRevision === 0) this.#nextRevision = revision + 1;
    this.#mayBeAhead &&= this.#nextRevision > revision + 1;
    this.#clusterId = clusterId;
    this.#started.resolve(this.#createdAt ?? revision);
  }

  #changed(reported: readonly ReportedChange[], revision: Revision): void {
    if (this.#isOver) return;
    // During a handover, two nodes report the same revisions.
    const fresh = reported.filter(({ kv }) => kv.modRevision >= this.#nextRevision);
    const { prefix } = this.#parts;
    const changes = prefix === undefined ? fresh : fresh.map((change) => inside(prefix, change));
    const last = reported.at(-1)?.kv.modRevision ?? revision;
    this.#mayBeAhead &&= this.#nextRevision > last + 1;
    this.#nextRevision = Math.max(this.#nextRevision, last + 1);
    if (this.#parts.sink !== undefined) return this.#parts.sink(changes, this.#nextRevision - 1);
    if (changes.length === 0) return;
    const seen = this.#after === undefined ? 0 : countBefore(changes, this.#after);
    this.#queue.add(toChanges(changes, this.#clusterId ?? 0).slice(seen));
  }

  /** Must follow the delivery, because a move resumes at the watch's position. */
  #measure(changes: readonly ReportedChange[]): void {
    if (changes.length === 0 || this.#lane === "busy" || this.#isSuspended) return;
    this.#traffic ??= new TrafficMeter(this.#pool.clock);
    this.#traffic.record(changes);
    if (!this.#traffic.isBusy) return;
    this.#lane = "busy";
    this.#pool.isolate(this.#pooled);
  }

  /** Ends the watch. Callers get the queued changes first, and then the failure. */
  fail(failure: RequestError): void {
    this.#end(failure);
  }
}

function positionOf({ after, from }: WatchOptions): WatchPosition | undefined {
  if (after === undefined) return undefined;
  if (from !== undefined) throw invalidArgument("a watch takes either `after` or `from`");
  return parseCursor(after);
}

function inside(prefix: KeyPrefix, { kind, kv, previous }: ReportedChange): ReportedChange {
  return { kind, kv: prefix.pair(kv), previous: previous && prefix.pair(previous) };
}
