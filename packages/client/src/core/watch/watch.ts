import { below, type Cancel, type Revision } from "@holdfast/protocol/runtime";
import { onAbort } from "../abort-signals.ts";
import type { ClientLimits } from "../client-limits.ts";
import { BOOLEAN, COUNT, type Fields, oneOf, SIGNAL, TEXT } from "../fields.ts";
import { type KeySelector, toKeyRange } from "../keys/key-selector.ts";
import { recognizeCopies } from "../recognize-copies.ts";
import {
  abortedError,
  closedError,
  invalidArgument,
  isTemporary,
  RequestError,
} from "../request-error.ts";
import { Backoff, type BackoffDeps } from "../resilience/backoff.ts";
import { RetryBudget } from "../resilience/retry-budget.ts";
import { RetryTimer } from "../resilience/retry-timer.ts";
import type { MonitoredWatch, WatchMonitor } from "../resilience/watch-monitor.ts";
import type { AddressBook } from "../session/address-book.ts";
import { type AddressFacts, HEDGE_MS } from "../session/address-policy.ts";
import type { AddressRecords } from "../session/address-records.ts";
import { clusterChangedError } from "../session/cluster-identity.ts";
import { type Change, toChanges } from "./change.ts";
import { DeliveryQueue } from "./delivery-queue.ts";
import { openSuccessor } from "./successor-stream.ts";
import { WatchBudget } from "./watch-budget.ts";
import {
  countBefore,
  cursorAt,
  foreignCursorError,
  parseCursor,
  type WatchPosition,
} from "./watch-cursor.ts";
import type {
  OpenWatch,
  ReportedChange,
  WatchListener,
  WatchRequest,
  WatchTransport,
} from "./watch-transport.ts";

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

/** How long a watch waits for a progress notification before it leaves a slow node, in ms. */
const PROGRESS_WAIT_MS = 500;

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
  readonly #deps: WatchDeps;
  readonly #addresses: AddressBook;
  readonly #knownAddresses: () => readonly string[];
  readonly #preferredAddresses: (() => readonly string[]) | undefined;
  readonly #paths: AddressRecords | undefined;
  readonly #currentClusterId: () => number;
  /** The cluster that has first accepted the watch. The client may move to another one. */
  #clusterId: number | undefined;
  /** The `after` option, and its position. */
  readonly #startCursor: string | undefined;
  readonly #after: WatchPosition | undefined;
  readonly #request: Omit<WatchRequest, "startRevision">;
  readonly #retry: RetryTimer;
  readonly #backoff: Backoff;
  readonly #closed: (watch: Watch) => void;
  readonly #acceptsCluster: (address: string, clusterId: number) => boolean;
  readonly #sink: ChangeSink | undefined;
  readonly #stopListening: Cancel;
  /** The first revision not received yet; 0 before the first node has replied. */
  #nextRevision: Revision;
  readonly #queue: DeliveryQueue;
  #stream: OpenWatch | undefined;
  readonly #monitor: WatchMonitor | undefined;
  #monitored: MonitoredWatch | undefined;
  /** Set while the watch is leaving a slow node, or hedging an unproven address. */
  #cancelMove: Cancel | undefined;
  /** Nodes that rejected the watch for lack of capacity or of a login, in this round. */
  #rejections = 0;
  #cancelBackoff: Cancel | undefined;
  #firstClusterId: number | undefined;
  /** Set from an eviction until a consumer needs the evicted changes. There is no stream then. */
  #isSuspended = false;
  readonly #ended = new AbortController();
  /** The result of `revisionNow`. */
  #createdAt: Revision | undefined;
  readonly #startRevision: Promise<Revision>;
  #started: (revision: Revision) => void = () => undefined;
  #notStarted: (failure: RequestError) => void = () => undefined;

  constructor(
    deps: WatchDeps,
    keys: KeySelector,
    parts: {
      readonly options: WatchOptions;
      readonly addresses: AddressBook;
      readonly limits: ClientLimits;
      /**
       * The addresses that the client knows now. A watch may outlive all nodes that existed when it
       * began.
       */
      knownAddresses(): readonly string[];
      /** The nodes to try first, because all others would forward the watch to them. */
      readonly preferredAddresses?: () => readonly string[];
      /**
       * Fixes the start of a watch without `from`. Default: the revision of the first node that
       * accepts the watch.
       */
      revisionNow?(key: Uint8Array, signal: AbortSignal): Promise<Revision>;
      /**
       * Whether the watch may use a node of this cluster. Default: it fails if a second cluster
       * responds.
       */
      readonly acceptsCluster?: (address: string, clusterId: number) => boolean;
      /** The cluster that `acceptsCluster` accepts. */
      readonly clusterId?: () => number;
      /** Default: all addresses are reachable. */
      readonly paths?: AddressRecords;
      /** Receives the changes instead of `next`'s callers. */
      readonly sink?: ChangeSink | undefined;
      /** Default: the watch leaves only a node that fails. */
      readonly monitor?: WatchMonitor;
      /** Default: the watch has `limits.watchBytesMax` to itself. */
      readonly budget?: WatchBudget;
      closed(watch: Watch): void;
    },
  ) {
    const { options, addresses, limits } = parts;
    this.#deps = deps;
    this.#backoff = new Backoff(deps, "a watch");
    this.#sink = parts.sink;
    const budget = parts.budget ?? new WatchBudget(limits.watchBytesMax);
    this.#queue = new DeliveryQueue(budget, (from) => this.#suspend(from));
    this.#monitor = parts.monitor;
    this.#addresses = addresses;
    this.#knownAddresses = () => parts.knownAddresses();
    this.#preferredAddresses = parts.preferredAddresses;
    this.#closed = (watch) => parts.closed(watch);
    this.#acceptsCluster =
      parts.acceptsCluster ?? ((address, id) => this.#keepsCluster(address, id));
    this.#paths = parts.paths;
    this.#currentClusterId = parts.clusterId ?? (() => this.#firstClusterId ?? 0);
    this.#startCursor = options.after;
    this.#after = positionOf(options);
    const { revision = -1, key } = this.#after ?? {};
    this.#nextRevision = options.from ?? (key === undefined ? revision + 1 : revision);
    this.#request = {
      ...toKeyRange(keys),
      previous: options.previous ?? false,
      puts: options.only !== "deletions",
      deletions: options.only !== "puts",
    };
    this.#retry = new RetryTimer(deps.clock, new RetryBudget(deps.clock, deps.random, limits), () =>
      this.#open(),
    );
    this.#startRevision = new Promise((resolve, reject) => {
      this.#started = resolve;
      this.#notStarted = reject;
    });
    // A caller that does not use `startRevision` gets the failure from `next`.
    this.#startRevision.catch(() => undefined);
    this.#chooseFirstAddress();
    this.#monitor?.connecting(this);
    const { signal } = options;
    const abort = (): void => this.fail(abortedError("not-applied", signal?.reason));
    this.#stopListening = onAbort(signal, abort);
    if (signal?.aborted === true) abort();
    else if (this.#nextRevision > 0 || parts.revisionNow === undefined) this.#open();
    else this.#openAfter(parts.revisionNow(this.#request.key, this.#ended.signal));
  }

  /**
   * Resolves when a node has accepted the watch for the first time, with the store's revision at
   * the start of the watch. All later changes are reported. Wait for it before you ask another
   * client to write.
   */
  get startRevision(): Promise<Revision> {
    return this.#startRevision;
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
      this.#monitor?.connecting(this);
      this.#open();
    }
    return next;
  }

  async return(): Promise<IteratorResult<Change, undefined>> {
    this.close();
    return { done: true, value: undefined };
  }

  /** Asks the node for its revision, so that the watch advances even if its keys do not change. */
  requestProgress(): void {
    this.#stream?.requestProgress();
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
    this.#disconnect();
    this.#closed(this);
    this.#notStarted(error ?? closedError("not-applied"));
    this.#queue.end(error);
  }

  /**
   * Closes the stream instead of pausing it, because a paused stream still fills the buffers of
   * gRPC, HTTP/2 and the node.
   */
  #suspend(from: Revision): void {
    this.#nextRevision = from;
    this.#isSuspended = true;
    this.#disconnect();
  }

  #disconnect(): void {
    this.#retry.stop();
    this.#cancelBackoff?.();
    this.#stream?.close();
    this.#stream = undefined;
    this.#stopMonitoring();
    this.#monitor?.connected(this);
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.close();
  }

  #openAfter(now: Promise<Revision>): void {
    now.then(
      (revision) => {
        this.#createdAt = revision;
        this.#nextRevision = revision + 1;
        if (!this.#isOver) this.#open();
      },
      (failure: RequestError) => this.fail(failure),
    );
  }

  #open(): void {
    const address = this.#addresses.current;
    this.#addresses.noteTried();
    this.#monitored = this.#monitor?.add(address, { move: () => this.#move() });
    this.#stream = this.#openOn(address, this.#listenerFor(address));
    this.#hedge(address);
  }

  #hedge(address: string): void {
    const paths = this.#paths;
    if (paths === undefined || paths.reachability(address) === "proven") return;
    this.#cancelMove = this.#deps.clock.timer(HEDGE_MS, () => {
      this.#cancelMove = undefined;
      if (paths.reachability(address) === "proven") return;
      this.#openSuccessor(paths.anyProven(), {
        caughtUp: () => paths.wasOutrun(address),
        failed: () => this.#hedge(address),
      });
    });
  }

  #openOn(address: string, listener: WatchListener): OpenWatch {
    const request = { ...this.#request, startRevision: this.#nextRevision };
    return this.#deps.transport.open(address, request, listener);
  }

  #listenerFor(address: string): WatchListener {
    let isAccepted = false;
    return {
      acceptsCluster: (clusterId) => this.#acceptsCluster(address, clusterId),
      created: (revision) => {
        isAccepted = true;
        this.#paths?.worked(address);
        this.#created(revision);
      },
      changed: (changes, revision) => this.#changed(changes, revision),
      compacted: (revision) => this.fail(new CompactedError(revision)),
      rejected: (rejection) =>
        this.fail(typeof rejection === "string" ? rejectedError(rejection) : rejection),
      ended: (reason) => {
        if (!isAccepted) this.#monitor?.failedToOpen(address, reason);
        this.#monitor?.connecting(this);
        this.#retryOnNextNode();
      },
      // The node may belong to another cluster, with other users.
      notLoggedIn: (rejection) => this.#rejectedByNode(rejection),
      overloaded: (reason) => this.#rejectedByNode(overloadedError(reason)),
    };
  }

  #created(revision: Revision): void {
    const clusterId = this.#clusterId ?? this.#currentClusterId();
    if (this.#after !== undefined && this.#after.clusterId !== clusterId)
      return this.fail(foreignCursorError());
    if (this.#nextRevision === 0) this.#nextRevision = revision + 1;
    // A proxy may end each quiet stream before its first progress notification. Only a session's
    // watch asks: etcd before 3.5.13 may report progress ahead of the events.
    if (this.#clusterId !== undefined && this.#monitor !== undefined) this.requestProgress();
    this.#clusterId = clusterId;
    this.#rejections = 0;
    this.#addresses.startRound();
    this.#addresses.noteTried();
    this.#retry.succeeded();
    this.#monitor?.connected(this);
    this.#started(this.#createdAt ?? revision);
  }

  get #facts(): AddressFacts {
    return {
      isAvoided: (address) => this.#monitor?.isAvoided(address) === true,
      reachabilityOf: (address) => this.#paths?.reachability(address) ?? "proven",
      replicas: this.#preferredAddresses?.() ?? [],
    };
  }

  /** New watches spread over all nodes that may be reachable. */
  #chooseFirstAddress(): void {
    const facts = this.#facts;
    const { replicas = [] } = facts;
    if (replicas.length > 0)
      this.#addresses.choose(replicas[below(this.#deps.random, replicas.length)] as string);
    this.#addresses.chooseBest({
      ...facts,
      reachabilityOf: (one) => (facts.reachabilityOf(one) === "silent" ? "silent" : "proven"),
    });
  }

  #chooseNextAddress(): void {
    this.#addresses.adopt(this.#knownAddresses());
    this.#addresses.advance(this.#facts);
  }

  #move(): void {
    if (this.#cancelMove !== undefined) return;
    // The last change of a quiet watch may be compacted, so it needs a recent revision to resume.
    this.requestProgress();
    this.#cancelMove = this.#deps.clock.timer(PROGRESS_WAIT_MS, () => {
      this.#cancelMove = undefined;
      this.#chooseNextAddress();
      if (this.#nextRevision > 0) return this.#openSuccessor(this.#addresses.current);
      this.#stream?.close();
      this.#stopMonitoring();
      this.#open();
    });
  }

  /** Keeps the slow stream until another has caught up. The monitor repeats a failed move. */
  #openSuccessor(address: string, then?: { caughtUp(): void; failed(): void }): void {
    const monitored = this.#monitor?.add(address, { move: () => this.#stopMove() });
    const open = (listener: WatchListener) => this.#openOn(address, listener);
    const successor = openSuccessor(open, this.#listenerFor(address), {
      // A hedged stream has not started, so there is nothing to catch up with.
      isReadyAtOnce: then !== undefined,
      caughtUp: (stream) => {
        this.#cancelMove = undefined;
        this.#stream?.close();
        this.#stopMonitoring();
        monitored?.close();
        this.#stream = stream;
        this.#addresses.choose(address);
        this.#monitored = this.#monitor?.add(address, { move: () => this.#move() });
        then?.caughtUp();
      },
      failed: () => {
        this.#stopMove();
        then?.failed();
      },
    });
    this.#cancelMove = () => {
      successor.close();
      monitored?.close();
    };
  }

  #stopMonitoring(): void {
    this.#monitored?.close();
    this.#monitored = undefined;
    this.#stopMove();
  }

  #stopMove(): void {
    this.#cancelMove?.();
    this.#cancelMove = undefined;
  }

  #keepsCluster(address: string, clusterId: number): boolean {
    this.#firstClusterId ??= clusterId;
    if (clusterId !== this.#firstClusterId) this.fail(clusterChangedError(address));
    return !this.#isOver;
  }

  #rejectedByNode(rejection: RequestError): void {
    this.#stopMonitoring();
    this.#monitor?.connected(this);
    // One node may be full or have stale users, so a rejection counts only after a whole round.
    this.#rejections = (this.#rejections + 1) % this.#addresses.size;
    if (this.#rejections > 0) this.#retryOnNextNode();
    else if (!isTemporary(rejection)) this.fail(rejection);
    else void this.#backOff(rejection);
  }

  async #backOff(rejection: RequestError): Promise<void> {
    const canceled = new AbortController();
    this.#cancelBackoff = () => canceled.abort();
    await this.#backoff.after(rejection, canceled.signal);
    if (!canceled.signal.aborted) this.#retryOnNextNode();
  }

  #retryOnNextNode(): void {
    this.#stopMonitoring();
    if (this.#isOver) return;
    this.#chooseNextAddress();
    this.#retry.schedule();
  }

  #changed(reported: readonly ReportedChange[], revision: Revision): void {
    if (this.#isOver) return;
    // During a move, two nodes report the same revisions.
    const changes = reported.filter(({ kv }) => kv.modRevision >= this.#nextRevision);
    this.#monitored?.received();
    // A proxy may end a stream that has worked, and accept the next one.
    this.#addresses.startRound();
    const last = reported.at(-1)?.kv.modRevision ?? revision;
    this.#nextRevision = Math.max(this.#nextRevision, last + 1);
    if (this.#sink !== undefined) return this.#sink(changes, this.#nextRevision - 1);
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
  return new RequestError({
    code: "WATCH_REFUSED",
    message: reason,
    outcome: "not-applied",
    retryable: false,
  });
}

function overloadedError(reason: string): RequestError {
  return new RequestError({
    code: "OVERLOADED",
    message: `all nodes have reached their watch limit: ${reason}`,
    outcome: "not-applied",
    retryable: true,
  });
}
