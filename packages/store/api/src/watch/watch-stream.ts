import {
  below,
  type Cancel,
  type Clock,
  HoldfastError,
  type Millis,
  messageOf,
  type Random,
  type Revision,
} from "@holdfast/base";
import { NotPermittedError, type ReplicaApi, untilUsersKnown } from "@holdfast/replica";
import {
  type EventWithPrevious,
  isEmptyRange,
  type KeyRange,
  keyRange,
} from "@holdfast/state-machine";
import { type ReplicaCalls, requestLimitMs } from "../call-context.ts";
import { type Identity, identityProblem } from "../identity.ts";
import type { Flush, FlushQueue } from "./flush-queue.ts";
import { type PendingEvent, PendingEvents } from "./pending-events.ts";
import { type PrevKvLoader, StreamPrevKvs } from "./prev-kv-loader.ts";
import type { WatchHub } from "./watch-hub.ts";
import type {
  WatchCreateRequest,
  WatchedEvent,
  WatchLimits,
  WatchOutput,
  WatchRejection,
  WatchSink,
} from "./watch-messages.ts";
import { firstOf, Watcher, type WatcherStream } from "./watcher.ts";

export interface WatchStreamDeps {
  readonly hub: WatchHub;
  readonly calls: Pick<ReplicaCalls, "floor">;
  readonly prevKvs: PrevKvLoader;
  readonly clock: Clock;
  readonly flushes: FlushQueue;
  readonly random: Random;
  readonly limits: WatchLimits;
  readonly sink: WatchSink;
  readonly replica: Pick<ReplicaApi, "auth" | "barrier" | "status">;
  readonly identity: Identity | undefined;
  /** Called when events have been sent. */
  sent(events: number): void;
  /** Called when the stream has ended. */
  closed(stream: WatchStream): void;
}

type WatchCreated = WatchRejection | undefined;

/** The stream omits a shorter pause, because timers have a resolution of 1 ms. */
const PAUSE_MS_MIN = 1;

/**
 * The share of `streamBytesMax` for messages that the client has not read, while watches share
 * pending events.
 */
const OUTBOX_SHARE = 0.25;
/**
 * A message takes no further revision when its events have this share of `streamBytesMax`. Many
 * gRPC clients accept only 4 MiB.
 */
const MESSAGE_SHARE = 0.25;

const COMPACTED = "etcdserver: mvcc: required revision has been compacted";
const EMPTY_RANGE = "mvcc: watcher range is empty";
const ID_TAKEN = "mvcc: duplicate watch ID provided on the WatchStream";

/**
 * A watch stream: any number of watches of one client. The events of an event-loop iteration are
 * sent as one message per watch. If the client reads too slowly, events are not kept for it, but
 * read from disk later.
 *
 * A message costs a client several times as much as a further event in it. So a stream that has
 * sent many messages pauses, and each watch collects its events meanwhile (decision 45).
 *
 * Invariant: before a progress notification is sent, all events up to its revision were sent, and
 * no later ones.
 */
export class WatchStream implements WatcherStream {
  readonly #deps: WatchStreamDeps;
  readonly #watchers = new Map<bigint, Watcher>();
  /** Watches with events to send. */
  readonly #busy = new Set<Watcher>();
  readonly #prevKvs: StreamPrevKvs;
  /**
   * The watch of which only a part of a revision was sent. The rest must follow before anything
   * else.
   */
  #split: Watcher | undefined;
  /** Watches whose events were sent since the last check for quiet watches. */
  readonly #active = new Set<Watcher>();
  #nextId = 0n;
  readonly #pending = new PendingEvents();
  #isFlushDue = false;
  /** The end of the pause after the last flush. */
  #pausedUntil: Millis = Number.NEGATIVE_INFINITY;
  /** Set while a flush waits for the end of the pause. */
  #cancelPause: Cancel | undefined;
  /** The number of messages with events since the last pause. */
  #messages = 0;
  /**
   * The number of watches that had events after the last pause. The next pause starts when each has
   * had its turn.
   */
  #messagesBeforePause = 0;
  #isProgressWanted = false;
  /**
   * The revision of the progress notification that waits for earlier events. Later events wait for
   * the notification.
   */
  #progressAt: Revision | undefined;
  /** A compaction that the next flush compares with the positions of the watches; else 0. */
  #newCompaction: Revision = 0;
  /** Set once a watch has asked for progress notifications. */
  #cancelTimer: Cancel | undefined;
  #isClosed = false;

  constructor(deps: WatchStreamDeps) {
    this.#deps = deps;
    this.#prevKvs = new StreamPrevKvs(deps.prevKvs);
  }

  get isFull(): boolean {
    const { sink, limits } = this.#deps;
    return this.#pending.bytes + sink.outboxBytes >= limits.streamBytesMax;
  }

  /**
   * Returns why there is no watch, after it has told the client; `undefined` if there is one, or
   * the stream is closed. If it returns a promise, the next request must wait for it.
   */
  create(request: WatchCreateRequest): WatchCreated | Promise<WatchCreated> {
    if (this.#isClosed) return undefined;
    const range = watchedRange(request);
    if (this.#validateCreate(request, range)?.kind !== "not-permitted")
      return this.#create(request, range);
    const { clock, replica } = this.#deps;
    const deadline = clock.now() + requestLimitMs(replica.status().electionTimeoutMs);
    return untilUsersKnown(replica, { deadline }).then(() =>
      this.#isClosed ? undefined : this.#create(request, range),
    );
  }

  #create(request: WatchCreateRequest, range: KeyRange): WatchCreated {
    const { hub } = this.#deps;
    const revision = hub.currentRevision();
    const rejection = this.#validateCreate(request, range);
    if (rejection !== undefined) {
      this.#emit(rejection);
      return rejection;
    }
    const { watchId, key: _, rangeEnd: __, ...terms } = request;
    const id = watchId === 0n ? this.#freeId() : watchId;
    const nextRevision = terms.startRevision === 0 ? revision + 1 : terms.startRevision;
    const watcher = new Watcher({ id, range, stream: this, request: terms, nextRevision });
    this.#watchers.set(id, watcher);
    this.#emit({ kind: "created", watchId: id, revision });
    // The revision of a waiting progress notification is not valid for the new watch.
    this.#isProgressWanted ||= this.#progressAt !== undefined;
    this.#progressAt = undefined;
    hub.add(watcher);
    if (terms.progressNotify) this.#setTimer();
    return undefined;
  }

  #validateCreate(request: WatchCreateRequest, range: KeyRange): WatchRejection | undefined {
    const { hub } = this.#deps;
    const { revision } = hub;
    const reason = this.#invalidReason(request, range);
    if (reason !== undefined) return { kind: "rejected", revision, reason };
    const rejection = this.#rejectionOf(range);
    if (rejection !== undefined) return { kind: "not-permitted", revision, rejection };
    const fullReason = hub.fullReason(range);
    return fullReason === undefined ? undefined : { kind: "full", revision, reason: fullReason };
  }

  cancel(watchId: bigint): void {
    const watcher = this.#watchers.get(watchId);
    if (watcher === undefined || this.#isClosed) return;
    this.#remove(watcher);
    const { hub } = this.#deps;
    hub.remove(watcher);
    this.#emit({ kind: "canceled", watchId, revision: hub.revision });
    this.#flushSoon();
  }

  /**
   * Ends the watches whose user has lost the permission. As in etcd, they continue if the user only
   * has a new password.
   */
  checkPermissions(): void {
    const { hub, identity } = this.#deps;
    const user = identity && { name: identity.name };
    for (const watcher of [...this.#watchers.values()]) {
      const rejection = this.#rejectionOf(watcher.range, user);
      if (rejection === undefined) continue;
      this.#remove(watcher);
      hub.remove(watcher);
      this.#emit({ kind: "canceled", watchId: watcher.id, revision: hub.revision, rejection });
    }
  }

  #rejectionOf(range: KeyRange, identity = this.#deps.identity): HoldfastError | undefined {
    const { auth } = this.#deps.replica;
    if (auth?.isEnabled !== true) return undefined;
    const problem = identityProblem(auth, identity);
    if (problem !== undefined || identity === undefined) return problem;
    return auth.mayRead(identity.name, range)
      ? undefined
      : new NotPermittedError("permission-denied");
  }

  /** Sends a progress notification for the whole stream, as soon as the client has all events. */
  progress(): void {
    if (this.#isClosed || this.#watchers.size === 0) return;
    this.#isProgressWanted = true;
    this.#flushSoon();
  }

  /**
   * Sends a progress notification to each watch that asked for them and could no longer resume
   * where it is. Its stream may break without warning.
   */
  historyCompacted(revision: Revision): void {
    if (this.#cancelTimer === undefined) return;
    this.#newCompaction = revision;
    this.#flushSoon();
  }

  /** Call this when messages have been sent, within the client's flow-control windows. */
  responsesRead(): void {
    if (this.#busy.size > 0 && !this.#isOutboxFull) this.#flushSoon();
    this.#resume();
  }

  /** Ends all watches without a message to the client. */
  close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#cancelTimer?.();
    this.#cancelPause?.();
    for (const watcher of this.#watchers.values()) this.#deps.hub.remove(watcher);
    this.#watchers.clear();
    this.#busy.clear();
    this.#deps.closed(this);
  }

  /**
   * Ends the stream with an error. Quiet watches first get their progress, or else they would
   * resume at an old revision, which may be compacted.
   */
  failed(failure: HoldfastError): void {
    if (this.#isClosed) return;
    const { hub } = this.#deps;
    // etcd's clients do not resume a watch after this error, and expect nothing before it.
    const isResumed = failure.code !== "NO_LEADER";
    for (const watcher of this.#split === undefined ? this.#watchers.values() : []) {
      const isSynced = !this.#busy.has(watcher) && this.#hasTakenAll(watcher);
      // `clientv3` before 3.5.8 would get the event of that revision twice.
      if (!isSynced || watcher.lastRevision === hub.revision) continue;
      if (isResumed || watcher.request.progressNotify) this.#notify(watcher);
    }
    this.close();
    this.#deps.sink.fail(failure);
  }

  enqueue(watcher: Watcher, event: EventWithPrevious, mayShare: boolean): void {
    if (watcher.pending.push(this.#pending.hold(event, mayShare)) === 1) this.#busy.add(watcher);
    if (this.#cancelPause !== undefined && this.#isHalfFull) this.#endPause();
    this.#flushSoon();
  }

  caughtUp(): void {
    if (this.#isProgressWanted) this.#flushSoon();
  }

  pageEnded(): void {
    if (this.#busy.size > 0) this.#flushSoon();
  }

  compacted(watcher: Watcher, compactRevision: Revision): void {
    if (this.#isClosed) return;
    this.#remove(watcher);
    this.#emit({ kind: "compacted", watchId: watcher.id, compactRevision });
  }

  /** Call this when the node cannot get the events that its peers have. */
  delayed(): void {
    this.#deps.sink.delayed?.();
  }

  #emit(response: WatchOutput): void {
    if (response.kind !== "compacted") this.#deps.calls.floor.raise(response.revision);
    this.#deps.sink.send(response);
  }

  #invalidReason(
    { startRevision, watchId }: WatchCreateRequest,
    range: KeyRange,
  ): string | undefined {
    if (startRevision < 0) return COMPACTED;
    if (isEmptyRange(range)) return EMPTY_RANGE;
    if (watchId !== 0n && this.#watchers.has(watchId)) return ID_TAKEN;
    return undefined;
  }

  #freeId(): bigint {
    while (this.#watchers.has(this.#nextId)) this.#nextId += 1n;
    const id = this.#nextId;
    this.#nextId += 1n;
    return id;
  }

  #remove(watcher: Watcher): void {
    this.#watchers.delete(watcher.id);
    this.#busy.delete(watcher);
    this.#active.delete(watcher);
    if (this.#split === watcher) this.#split = undefined;
    this.#pending.release(watcher.pending);
    this.#prevKvs.remove(watcher);
    watcher.pending = [];
    if (this.#busy.size > 0) this.#flushSoon();
  }

  #resume(): void {
    if (!this.#isClosed && !this.isFull) this.#deps.hub.resume();
  }

  /**
   * A shared event needs memory once while it is pending, but for each watch in the outbox. So the
   * outbox then gets only a part of the stream's limit.
   */
  get #isOutboxFull(): boolean {
    const { sink, limits } = this.#deps;
    const share = this.#pending.areShared ? OUTBOX_SHARE : 1;
    return sink.outboxBytes >= limits.streamBytesMax * share;
  }

  /** A pause must not fill the stream, because its watches would fall behind. */
  get #isHalfFull(): boolean {
    return this.#pending.bytes >= this.#deps.limits.streamBytesMax / 2;
  }

  #startPause(): void {
    const { clock, limits } = this.#deps;
    const pauseMs = Math.min(limits.pauseMsMax, this.#messages * limits.pauseMsPerMessage);
    this.#pausedUntil = clock.now() + pauseMs;
    this.#messages = 0;
  }

  #endPause(): void {
    this.#cancelPause?.();
    this.#cancelPause = undefined;
    this.#pausedUntil = Number.NEGATIVE_INFINITY;
  }

  #flushSoon(): void {
    if (this.#isFlushDue || this.#cancelPause !== undefined || this.#isClosed) return;
    const { clock, flushes } = this.#deps;
    const pauseMs = this.#pausedUntil - clock.now();
    if (pauseMs >= PAUSE_MS_MIN && !this.#isHalfFull) {
      this.#cancelPause = clock.timer(pauseMs, () => {
        this.#endPause();
        this.#flushSoon();
      });
      return;
    }
    this.#isFlushDue = true;
    flushes.add(this.#flush);
  }

  readonly #flush: Flush = (messagesMax) => {
    this.#isFlushDue = false;
    if (this.#isClosed) return 0;
    const before = this.#messages;
    if (before === 0) this.#messagesBeforePause = this.#busy.size;
    if (this.#isProgressWanted) this.#beginProgress();
    const isComplete = this.#sendAll(before + messagesMax);
    const sent = this.#messages - before;
    if (isComplete || this.#messages >= this.#messagesBeforePause) this.#startPause();
    if (!isComplete && !this.#isOutboxFull) this.#flushSoon();
    this.#prevKvs.discardLoaded();
    this.#loadPrevKvs();
    if (this.#progressAt !== undefined) this.#finishProgress(this.#progressAt);
    if (this.#newCompaction > 0 && this.#split === undefined) this.#notifyCompactedWatches();
    this.#resume();
    return sent;
  };

  /**
   * Chooses the revision of the next progress notification, if all watches have taken their events
   * up to the newest one.
   */
  #beginProgress(): void {
    if (this.#progressAt !== undefined) return;
    for (const watcher of this.#watchers.values()) if (!this.#hasTakenAll(watcher)) return;
    this.#isProgressWanted = false;
    this.#progressAt = this.#deps.hub.revision;
  }

  /** Sends the progress notification if all events up to its revision were sent. */
  #finishProgress(revision: Revision): void {
    for (const { pending } of this.#busy) if (firstOf(pending, revision + 1) > 0) return;
    this.#progressAt = undefined;
    if (this.#watchers.size === 0) return;
    this.#emit({ kind: "progress", watchId: undefined, revision });
    if (this.#busy.size > 0 || this.#isProgressWanted) this.#flushSoon();
  }

  /**
   * Returns false if it has stopped because `#messages` has reached `messagesMax`, or the outbox is
   * full.
   */
  #sendAll(messagesMax: number): boolean {
    if (this.#split !== undefined) this.#send(this.#split);
    for (const watcher of this.#busy) {
      if (this.#split !== undefined) break;
      if (this.#messages >= messagesMax || this.#isOutboxFull) return false;
      this.#send(watcher);
    }
    return true;
  }

  /**
   * Sends the pending events whose previous pairs are known: whole revisions, or parts if the
   * client accepts them.
   */
  #send(watcher: Watcher): void {
    const { pending, request, id: watchId } = watcher;
    const { limits } = this.#deps;
    const ready = this.#readyEvents(watcher);
    const complete = request.prevKv ? this.#prevKvs.completeEvents(watcher, ready) : undefined;
    const known = Math.min(complete?.length ?? ready, ready);
    const sendable = request.fragment ? known : wholeRevisions(pending, known);
    if (sendable === 0) return;
    const within = countWithin(pending, complete, limits.streamBytesMax * MESSAGE_SHARE);
    const count = Math.min(sendable, within);
    const taken = pending.splice(0, count);
    this.#pending.release(taken);
    const events = complete?.slice(0, count) ?? taken;
    if (complete !== undefined) this.#prevKvs.sent(watcher, count);
    this.#busy.delete(watcher);
    // Moves the watch to the end of the queue.
    if (pending.length > 0) this.#busy.add(watcher);
    const revision = (taken[count - 1] as PendingEvent).event.modRevision;
    const isPart = pending[0]?.event.modRevision === revision;
    this.#split = isPart ? watcher : undefined;
    this.#active.add(watcher);
    this.#messages++;
    this.#deps.sent(count);
    this.#emit({ kind: "events", watchId, revision, events, fragment: request.fragment, isPart });
  }

  /**
   * The number of pending events of a watch that may be sent before the next progress notification.
   */
  #readyEvents({ pending, ready }: Watcher): number {
    if (this.#progressAt === undefined) return ready;
    return Math.min(ready, firstOf(pending, this.#progressAt + 1));
  }

  /** Loads missing previous pairs, unless the client does not read. */
  #loadPrevKvs(): void {
    if (this.#prevKvs.isLoading || this.#isOutboxFull) return;
    const watchers = this.#split === undefined ? this.#busy : [this.#split];
    const mayLoad = (watcher: Watcher): boolean =>
      watcher.request.prevKv && this.#readyEvents(watcher) > 0;
    const load = this.#prevKvs.load([...watchers].filter(mayLoad));
    load?.then(
      () => this.#flushSoon(),
      (failure: unknown) => this.failed(asHoldfastError(failure)),
    );
  }

  /** Whether a watch has taken all events up to the hub's revision. */
  #hasTakenAll(watcher: Watcher): boolean {
    // A watch that starts at a later revision gets no progress notification before that revision.
    return watcher.state === "live" && watcher.nextRevision <= this.#deps.hub.revision + 1;
  }

  #setTimer(): void {
    const { clock, random, limits } = this.#deps;
    this.#cancelTimer ??= clock.timer(
      limits.progressMs + below(random, Math.ceil(limits.progressMs / 10)),
      () => {
        this.#cancelTimer = undefined;
        this.#notifySyncedWatches((watcher) => !this.#active.has(watcher));
        this.#active.clear();
        if (!this.#isClosed) this.#setTimer();
      },
    );
  }

  #notifyCompactedWatches(): void {
    const compacted = this.#newCompaction;
    this.#newCompaction = 0;
    this.#notifySyncedWatches(
      ({ lastRevision, progressRevision }) =>
        Math.max(lastRevision, progressRevision) + 1 < compacted,
    );
  }

  #notifySyncedWatches(isDue: (watcher: Watcher) => boolean): void {
    // The waiting notification for the stream would go back to an earlier revision.
    if (this.#progressAt !== undefined) return;
    for (const watcher of this.#watchers.values()) {
      if (!watcher.request.progressNotify || !isDue(watcher) || this.isFull) continue;
      if (!this.#busy.has(watcher) && this.#hasTakenAll(watcher)) this.#notify(watcher);
    }
  }

  #notify(watcher: Watcher): void {
    const { revision } = this.#deps.hub;
    watcher.progressRevision = revision;
    this.#emit({ kind: "progress", watchId: watcher.id, revision });
  }
}

/** An empty key means the first possible one. */
function watchedRange({ key, rangeEnd }: WatchCreateRequest): KeyRange {
  return keyRange({ key: key.length === 0 ? FIRST_KEY : key, rangeEnd });
}

const FIRST_KEY: Uint8Array = Uint8Array.of(0);

/** How many of the first `count` events belong to complete revisions. */
function wholeRevisions(events: readonly PendingEvent[], count: number): number {
  if (count === events.length) return count;
  return firstOf(events, (events[count] as PendingEvent).event.modRevision);
}

/**
 * How many events belong to revisions that begin within `bytesMax`, with the previous values in
 * `complete`.
 */
function countWithin(
  events: readonly PendingEvent[],
  complete: readonly WatchedEvent[] | undefined,
  bytesMax: number,
): number {
  let bytes = 0;
  for (let at = 0; at < events.length; at++) {
    const { weight, event } = events[at] as PendingEvent;
    bytes += weight + (complete?.[at]?.previous?.value.length ?? 0);
    if (bytes >= bytesMax) return firstOf(events, event.modRevision + 1);
  }
  return events.length;
}

/** A read failed with an unexpected error. */
class PrevKvUnreadableError extends HoldfastError {
  readonly code = "STATE_FAILED";
  readonly outcome = "not-applied";
  override readonly retryable = true;
}

function asHoldfastError(failure: unknown): HoldfastError {
  return failure instanceof HoldfastError ? failure : new PrevKvUnreadableError(messageOf(failure));
}
