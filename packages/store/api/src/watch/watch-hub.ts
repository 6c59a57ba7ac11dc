import {
  type Clock,
  type EventLoop,
  keyspaceShare,
  type Logger,
  type Revision,
  toByteString,
} from "@holdfast/base";
import type { ReplicaApi } from "@holdfast/replica";
import type {
  AppliedEvent,
  KeyRange,
  PublishedRevisions,
  RowLayout,
} from "@holdfast/state-machine";
import { CatchUp } from "./catch-up.ts";
import { mayShareAt } from "./pending-events.ts";
import { RangeIndex } from "./range-index.ts";
import { type WatchLimits, weightOf } from "./watch-messages.ts";
import type { Watcher } from "./watcher.ts";

/** The memory of a watch without its keys. */
const WATCH_BYTES = 640;
/**
 * The recent events that a node without watches keeps, so that the first waiter for a lock needs
 * no history scan. More would slow the garbage collector down.
 */
const UNWATCHED_EVENTS_MAX = 32;

/** What the watches of all keyspaces of a node hold. */
interface WatchMemory {
  bytes: number;
  replicaCount(): number;
}

export interface WatchHubDeps {
  /** Default: the node has no other watches. */
  readonly memory?: WatchMemory;
  readonly replica: ReplicaApi;
  readonly clock: Clock;
  readonly eventLoop: EventLoop;
  readonly logger: Logger;
  readonly layout: RowLayout;
  readonly limits: WatchLimits;
}

/**
 * Offers each revision of this node to the watches of its keys, in the event-loop iteration in
 * which it becomes visible to reads. Nothing waits for a slow watch: if it does not take a
 * revision, it falls behind, and gets its events from disk later.
 */
export class WatchHub {
  readonly #live = new RangeIndex<Watcher>();
  readonly #liveWatchers = new Set<Watcher>();
  readonly #catchUp: CatchUp;
  readonly #recent: RecentRevisions;
  readonly #limits: WatchLimits;
  readonly #memory: WatchMemory;
  #revision: Revision;
  #keyBytes = 0;

  constructor(deps: WatchHubDeps) {
    const { replica, limits } = deps;
    this.#limits = limits;
    this.#memory = deps.memory ?? { bytes: 0, replicaCount: () => 1 };
    this.#revision = replica.status().revision;
    this.#recent = new RecentRevisions(this.#revision, limits);
    this.#catchUp = new CatchUp({
      ...deps,
      tryMakeLive: (watcher) => this.#tryMakeLive(watcher),
      compacted: (watcher, compactRevision) => {
        this.remove(watcher);
        watcher.stream.compacted(watcher, compactRevision);
      },
    });
    replica.onRevisions((revisions) => this.#published(revisions));
  }

  /** The newest revision. Live watches have taken all events up to it. */
  get revision(): Revision {
    return this.#revision;
  }

  get watchers(): number {
    return this.#liveWatchers.size + this.#catchUp.count;
  }

  /** The number of watches that get their events from disk. */
  get watchersBehind(): number {
    return this.#catchUp.count;
  }

  /** The used share of the limit for watches that is nearest. */
  get usedShare(): number {
    const { watchesMax, keyBytesMax } = this.#limits;
    return Math.max(this.watchers / watchesMax, this.#keyBytes / keyBytesMax, this.#memoryShare);
  }

  /** The used ratio of this keyspace's share of the node's watch memory (decision 81). */
  get #memoryShare(): number {
    const { nodeBytesMax } = this.#limits;
    const own = WATCH_BYTES * this.watchers + this.#keyBytes;
    return own / keyspaceShare(nodeBytesMax, this.#memory.bytes - own, this.#memory.replicaCount());
  }

  /** Why this node cannot take another watch of this range; `undefined` if it can. */
  fullReason(range: KeyRange): string | undefined {
    const { watchesMax, keyBytesMax } = this.#limits;
    if (this.watchers >= watchesMax)
      return `holdfast: watch limit of ${watchesMax} reached on this node`;
    if (this.#memoryShare >= 1) return "holdfast: watch memory limit reached on this node";
    const isTooMuch = this.#keyBytes + keyBytesOf(range) > keyBytesMax;
    return isTooMuch
      ? `holdfast: watch keys on this node are limited to ${keyBytesMax} bytes`
      : undefined;
  }

  add(watcher: Watcher): void {
    this.#keyBytes += keyBytesOf(watcher.range);
    this.#memory.bytes += WATCH_BYTES + keyBytesOf(watcher.range);
    if (!this.#tryMakeLive(watcher)) this.#catchUp.add(watcher);
  }

  remove(watcher: Watcher): void {
    this.#keyBytes -= keyBytesOf(watcher.range);
    this.#memory.bytes -= WATCH_BYTES + keyBytesOf(watcher.range);
    if (watcher.state === "live") this.#endLive(watcher);
    if (watcher.state === "behind") this.#catchUp.remove(watcher);
    watcher.state = "ended";
  }

  /** Call this when a stream that was full can take events again. */
  resume(): void {
    this.#catchUp.resume();
  }

  stop(): void {
    this.#catchUp.stop();
  }

  #published(published: PublishedRevisions): void {
    const eventsMax = this.watchers > 0 ? Number.POSITIVE_INFINITY : UNWATCHED_EVENTS_MAX;
    const isKept = (published.events?.length ?? 0) <= eventsMax;
    const revisions = isKept ? withOwnPreviousValues(published) : published;
    this.#deliver(revisions);
    this.#revision = revisions.revision;
    if (isKept) this.#recent.add(revisions, eventsMax);
    else this.#recent.restartAfter(revisions.revision);
  }

  #deliver(revisions: PublishedRevisions): void {
    const { revision, compactRevision, events } = revisions;
    // A recovery skips revisions and compacts them at once. Clients may have seen them on lost
    // nodes.
    const isRecovered =
      compactRevision > this.#revision &&
      !events?.some(({ modRevision }) => modRevision === compactRevision);
    if (events === undefined || isRecovered) {
      const firstMissing = this.#revision + 1;
      for (const watcher of [...this.#liveWatchers]) {
        // A watch that starts at a later revision lacks nothing.
        if (watcher.nextRevision > revision) continue;
        this.#fallBehind(watcher, Math.max(watcher.nextRevision, firstMissing));
      }
    } else if (this.#liveWatchers.size > 0) {
      for (const [at, event] of events.entries()) {
        const mayShare = mayShareAt(events, at);
        this.#live.visit(toByteString(event.key), (watcher) => {
          if (!watcher.offer(event, mayShare)) this.#fallBehind(watcher, event.modRevision);
        });
      }
    }
  }

  #fallBehind(watcher: Watcher, next: Revision): void {
    this.#endLive(watcher);
    watcher.nextRevision = next;
    this.#catchUp.add(watcher);
  }

  /**
   * Makes a watch live if the events that it lacks are in memory. Returns whether it is live now.
   */
  #tryMakeLive(watcher: Watcher): boolean {
    if (watcher.nextRevision <= this.#revision) {
      if (!this.#recent.contains(watcher.nextRevision) || !this.#offerRecent(watcher)) return false;
    }
    if (watcher.state === "behind") this.#catchUp.remove(watcher);
    watcher.state = "live";
    this.#live.add(watcher.range, watcher);
    this.#liveWatchers.add(watcher);
    watcher.stream.caughtUp();
    return true;
  }

  /** Returns whether the watch has taken all events. */
  #offerRecent(watcher: Watcher): boolean {
    const { from, to } = watcher.range;
    for (const event of this.#recent.from(watcher.nextRevision)) {
      const key = toByteString(event.key);
      if (key < from || (to !== undefined && key >= to) || watcher.offer(event)) continue;
      watcher.nextRevision = event.modRevision;
      return false;
    }
    watcher.nextRevision = this.#revision + 1;
    return true;
  }

  #endLive(watcher: Watcher): void {
    this.#live.remove(watcher.range, watcher);
    this.#liveWatchers.delete(watcher);
  }
}

function keyBytesOf({ from, to = "" }: KeyRange): number {
  return from.length + to.length;
}

type RecentLimits = Pick<WatchLimits, "recentBytesMax" | "recentEventsMax">;

/**
 * Keeps the events of the newest revisions in memory, so that watches that are only a little behind
 * need no disk read, and catch up even while clients write.
 */
class RecentRevisions {
  readonly #limits: RecentLimits;
  #events: AppliedEvent[] = [];
  /** The position of the first event that was not dropped. */
  #begin = 0;
  #bytes = 0;
  /** The first revision whose events are complete and not compacted. */
  #first: Revision;

  constructor(revision: Revision, limits: RecentLimits) {
    this.#limits = limits;
    this.#first = revision + 1;
  }

  add({ revision, compactRevision, events }: PublishedRevisions, eventsMax: number): void {
    this.#first = Math.max(this.#first, compactRevision);
    if (events === undefined) return this.restartAfter(revision);
    for (const event of events) {
      this.#events.push(event);
      this.#bytes += weightOf(event);
    }
    this.#dropOld(Math.min(eventsMax, this.#limits.recentEventsMax));
  }

  /** Drops all events. The next ones follow `revision`. */
  restartAfter(revision: Revision): void {
    this.#events = [];
    this.#begin = 0;
    this.#bytes = 0;
    this.#first = revision + 1;
  }

  /** Whether all events from a revision on are in memory. */
  contains(from: Revision): boolean {
    return from >= this.#first;
  }

  /** Returns the events from a revision on, in order. {@link contains} must be true for it. */
  *from(revision: Revision): Generator<AppliedEvent> {
    let low = this.#begin;
    let high = this.#events.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#events[middle] as AppliedEvent).modRevision < revision) low = middle + 1;
      else high = middle;
    }
    for (let at = low; at < this.#events.length; at++) yield this.#events[at] as AppliedEvent;
  }

  #dropOld(eventsMax: number): void {
    const { recentBytesMax } = this.#limits;
    while (this.#bytes > recentBytesMax || this.#events.length - this.#begin > eventsMax) {
      const dropped = this.#events[this.#begin] as AppliedEvent;
      this.#begin += 1;
      this.#bytes -= weightOf(dropped);
      this.#first = Math.max(this.#first, dropped.modRevision + 1);
    }
    // Moves the remaining events only when half of the array is unused.
    if (this.#begin < this.#events.length / 2) return;
    this.#events = this.#events.slice(this.#begin);
    this.#begin = 0;
  }
}

/**
 * Copies the previous values into one buffer, and drops the lists of earlier versions. Both are
 * views of a much larger buffer of the store, which the limits of watches do not count.
 */
export function withOwnPreviousValues(revisions: PublishedRevisions): PublishedRevisions {
  const { events = [] } = revisions;
  if (events.every(({ before }) => before === undefined)) return revisions;
  const bytes = events.reduce((sum, { before }) => sum + (before?.value?.length ?? 0), 0);
  const values = new Uint8Array(bytes);
  let end = 0;
  const copies = events.map((event) => {
    const { before } = event;
    if (before === undefined) return event;
    const value = before.value && values.subarray(end, end + before.value.length);
    value?.set(before.value ?? []);
    end += value?.length ?? 0;
    return { ...event, before: { ...before, value, earlier: undefined } };
  });
  return { ...revisions, events: copies };
}
