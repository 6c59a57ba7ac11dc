import type { Cancel, Revision } from "@holdfast/protocol/runtime";
import { onAbort } from "../abort-signals.ts";
import { BOOLEAN, COUNT, type Fields, oneOf, SIGNAL, TEXT } from "../fields.ts";
import type { KeyPrefix } from "../keys/key-prefix.ts";
import { type KeySelector, toKeyRange } from "../keys/key-selector.ts";
import { recognizeCopies } from "../recognize-copies.ts";
import {
  abortedError,
  closedError,
  invalidArgument,
  RequestError,
  rejected,
} from "../request-error.ts";
import type { BackoffDeps } from "../resilience/backoff.ts";
import { clusterChangedError } from "../session/cluster-identity.ts";
import { type Change, toChanges } from "./change.ts";
import { DeliveryQueue } from "./delivery-queue.ts";
import { WatchBudget } from "./watch-budget.ts";
import {
  countBefore,
  cursorAt,
  foreignCursorError,
  parseCursor,
  type WatchPosition,
} from "./watch-cursor.ts";
import { type RouterParts, WatchRouter } from "./watch-router.ts";
import type { ReportedChange, WatchTransport } from "./watch-transport.ts";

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

export interface WatchDeps extends BackoffDeps {
  readonly transport: WatchTransport;
}

/**
 * Takes the changes of whole revisions. The watch has now reported all changes up to `revision`.
 */
export type ChangeSink = (changes: readonly ReportedChange[], revision: Revision) => void;

interface WatchParts extends RouterParts {
  readonly options: WatchOptions;
  /** The namespace of the keys. */
  readonly prefix?: KeyPrefix | undefined;
  /** Receives the changes instead of `next`'s callers. */
  readonly sink?: ChangeSink | undefined;
  /** Default: the watch has `limits.watchBytesMax` to itself. */
  readonly budget?: WatchBudget;
  closed(watch: Watch): void;
}

/**
 * Changes to the selected keys, exactly once and in order. Ends with `break` or `close`.
 *
 * If a node fails or is slow, the watch continues on the next one after the last received change.
 * If no node is reachable or has capacity for it, it waits, and emits a `HoldfastWarning`. It fails
 * only if the next changes were compacted (`COMPACTED`), if a node rejects it (`WATCH_REFUSED`, or
 * `PERMISSION_DENIED` and `NOT_AUTHENTICATED` because of its user), if another cluster has replaced
 * its own (`CLUSTER_CHANGED`), if its keyspace is gone (`KEYSPACE_NOT_FOUND`), or by its signal
 * (`ABORTED`).
 *
 * Unread changes wait in memory up to {@link ClientLimits.watchBytesMax}. The watch fetches the
 * rest from the cluster's history when you get to them.
 */
export class Watch implements AsyncIterableIterator<Change>, AsyncDisposable {
  readonly #parts: WatchParts;
  readonly #router: WatchRouter;
  readonly #queue: DeliveryQueue;
  /** The `after` option, and its position. */
  readonly #startCursor: string | undefined;
  readonly #after: WatchPosition | undefined;
  /** The first revision not received yet; 0 before the first node has replied. */
  #nextRevision: Revision;
  /** The cluster that has first accepted the watch. The client may move to another one. */
  #clusterId: number | undefined;
  /** The first cluster that has responded to a watch without a session. */
  #firstClusterId: number | undefined;
  /** Set from an eviction until a consumer needs the evicted changes. There is no stream then. */
  #isSuspended = false;
  /** The result of `SessionClient.revisionNow`. */
  #createdAt: Revision | undefined;
  readonly #started = Promise.withResolvers<Revision>();
  readonly #ended = new AbortController();
  readonly #stopListening: Cancel;

  constructor(deps: WatchDeps, keys: KeySelector, parts: WatchParts) {
    const { options, session, prefix } = parts;
    this.#parts = parts;
    const budget = parts.budget ?? new WatchBudget(parts.limits.watchBytesMax);
    this.#queue = new DeliveryQueue(budget, (from) => this.#suspend(from));
    this.#startCursor = options.after;
    this.#after = positionOf(options);
    const { revision = -1, key } = this.#after ?? {};
    this.#nextRevision = options.from ?? (key === undefined ? revision + 1 : revision);
    const request = {
      ...toKeyRange(keys),
      previous: options.previous ?? false,
      puts: options.only !== "deletions",
      deletions: options.only !== "puts",
    };
    const transport = prefix?.watches(deps.transport) ?? deps.transport;
    this.#router = new WatchRouter(deps, parts, {
      open: (address, listener) =>
        transport.open(address, { ...request, startRevision: this.#nextRevision }, listener),
      acceptsCluster: (address, clusterId) => this.#acceptsCluster(address, clusterId),
      created: (revision) => this.#created(revision),
      changed: (changes, revision) => this.#changed(changes, revision),
      compacted: (revision) => this.fail(new CompactedError(revision)),
      rejected: (rejection) =>
        this.fail(typeof rejection === "string" ? rejectedError(rejection) : rejection),
    });
    // A caller that does not use `startRevision` gets the failure from `next`.
    this.#started.promise.catch(() => undefined);
    const { signal } = options;
    const abort = (): void => this.fail(abortedError("not-applied", signal?.reason));
    this.#stopListening = onAbort(signal, abort);
    if (signal?.aborted === true) abort();
    else if (this.#nextRevision > 0 || session === undefined) this.#router.start();
    else {
      const firstKey = prefix?.key(request.key) ?? request.key;
      this.#startAfter(session.revisionNow(firstKey, this.#ended.signal));
    }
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
      this.#router.start();
    }
    return next;
  }

  async return(): Promise<IteratorResult<Change, undefined>> {
    this.close();
    return { done: true, value: undefined };
  }

  /** Asks the node for its revision, so that the watch advances even if its keys do not change. */
  requestProgress(): void {
    this.#router.requestProgress();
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
    this.#router.stop();
    this.#parts.closed(this);
    this.#started.reject(error ?? closedError("not-applied"));
    this.#queue.end(error);
  }

  /**
   * Closes the stream instead of pausing it, because a paused stream still fills the buffers of
   * gRPC, HTTP/2 and the node.
   */
  #suspend(from: Revision): void {
    this.#nextRevision = from;
    this.#isSuspended = true;
    this.#router.stop();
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
        if (!this.#isOver) this.#router.start();
      },
      (failure: RequestError) => this.fail(failure),
    );
  }

  #acceptsCluster(address: string, clusterId: number): boolean {
    const { session } = this.#parts;
    if (session !== undefined) return session.cluster.check(address, clusterId) === undefined;
    this.#firstClusterId ??= clusterId;
    if (clusterId !== this.#firstClusterId) this.fail(clusterChangedError(address));
    return !this.#isOver;
  }

  #created(revision: Revision): void {
    const clusterId =
      this.#clusterId ?? this.#parts.session?.cluster.id ?? this.#firstClusterId ?? 0;
    if (this.#after !== undefined && this.#after.clusterId !== clusterId)
      return this.fail(foreignCursorError());
    if (this.#nextRevision === 0) this.#nextRevision = revision + 1;
    this.#clusterId = clusterId;
    this.#started.resolve(this.#createdAt ?? revision);
  }

  #changed(reported: readonly ReportedChange[], revision: Revision): void {
    if (this.#isOver) return;
    // During a handover, two nodes report the same revisions.
    const changes = reported.filter(({ kv }) => kv.modRevision >= this.#nextRevision);
    const last = reported.at(-1)?.kv.modRevision ?? revision;
    this.#nextRevision = Math.max(this.#nextRevision, last + 1);
    if (this.#parts.sink !== undefined) return this.#parts.sink(changes, this.#nextRevision - 1);
    const seen = this.#after === undefined ? 0 : countBefore(changes, this.#after);
    this.#queue.add(toChanges(changes, this.#clusterId ?? 0).slice(seen));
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

function rejectedError(reason: string): RequestError {
  return new RequestError(rejected("WATCH_REFUSED", reason));
}
