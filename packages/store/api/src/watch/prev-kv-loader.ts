import { type Clock, HoldfastError, type Revision, Semaphore } from "@holdfast/base";
import type { KeyValue } from "@holdfast/protocol/commands";
import { createsKey, type EventWithPrevious } from "@holdfast/state-machine";
import type { PendingEvent } from "./pending-events.ts";
import type { WatchHistory } from "./watch-history.ts";
import { type WatchedEvent, weightOf } from "./watch-messages.ts";
import type { Watcher } from "./watcher.ts";

/** The maximum number of loads of a node at a time. */
const READS_MAX = 16;
/**
 * The maximum size of the loaded pairs that are kept for other watches of the same keys, in bytes.
 */
const KNOWN_BYTES_MAX = 4 * 1024 * 1024;

/**
 * The key-value pairs before some events, etcd's `prev_kv`; `undefined` if the event creates its
 * key, or if the revision before it is compacted.
 */
export type PrevKvs = ReadonlyMap<EventWithPrevious, KeyValue | undefined>;

/**
 * Loads previous pairs for all watches of a node, and each pair only once for watches of the same
 * key.
 */
export class PrevKvLoader {
  readonly #history: WatchHistory;
  readonly #clock: Clock;
  /** The recently loaded pairs, oldest first. */
  readonly #known = new Map<EventWithPrevious, KeyValue | undefined>();
  #knownBytes = 0;
  /** The load of each event whose pair is being loaded. */
  readonly #loads = new WeakMap<EventWithPrevious, Promise<PrevKvs>>();
  readonly #semaphore = new Semaphore(READS_MAX);
  #compactRevision: Revision = 0;

  constructor(history: WatchHistory, clock: Clock) {
    this.#history = history;
    this.#clock = clock;
  }

  get known(): PrevKvs {
    return this.#known;
  }

  /** Forgets the compacted pairs, so that no watch gets one only because another has loaded it. */
  compacted(revision: Revision): void {
    this.#compactRevision = revision;
    for (const event of this.#known.keys()) if (this.#isCompacted(event)) this.#forget(event);
  }

  /**
   * Resolves with the pairs before these events. Some may be missing, because the size of a load is
   * limited.
   */
  async load(events: readonly EventWithPrevious[]): Promise<PrevKvs> {
    const loaded = new Map<EventWithPrevious, KeyValue | undefined>();
    const add = (pairs: PrevKvs): void => {
      for (const event of events) if (pairs.has(event)) loaded.set(event, pairs.get(event));
    };
    add(this.#known);
    const loads = new Set<Promise<PrevKvs>>();
    const missing = events.filter((event) => {
      // A load may have started before the compaction.
      const load = this.#isCompacted(event) ? undefined : this.#loads.get(event);
      if (load !== undefined) loads.add(load);
      return load === undefined && !loaded.has(event);
    });
    if (missing.length > 0) loads.add(this.#startLoad(missing));
    for (const pairs of await Promise.all(loads)) add(pairs);
    return loaded;
  }

  #startLoad(events: readonly EventWithPrevious[]): Promise<PrevKvs> {
    const load = this.#semaphore
      .run(() => this.#read(events))
      .finally(() => {
        for (const event of events) this.#loads.delete(event);
      });
    for (const event of events) this.#loads.set(event, load);
    return load;
  }

  async #read(events: readonly EventWithPrevious[]): Promise<PrevKvs> {
    while (true) {
      try {
        const pairs = await this.#history.prevKvs(events);
        const loaded = new Map(pairs.map((pair, at) => [events[at] as EventWithPrevious, pair]));
        this.#keep(loaded);
        return loaded;
      } catch (error) {
        if (!isTemporary(error)) throw error;
        await pauseBeforeRetry(this.#clock);
      }
    }
  }

  #keep(loaded: PrevKvs): void {
    for (const [event, previous] of loaded) {
      if (this.#known.has(event) || this.#isCompacted(event)) continue;
      this.#known.set(event, previous);
      this.#knownBytes += weightOf(event, previous);
    }
    for (const event of this.#known.keys()) {
      if (this.#knownBytes <= KNOWN_BYTES_MAX) return;
      this.#forget(event);
    }
  }

  #forget(event: EventWithPrevious): void {
    this.#knownBytes -= weightOf(event, this.#known.get(event));
    this.#known.delete(event);
  }

  /** Whether the revision before the event is compacted. */
  #isCompacted({ modRevision }: EventWithPrevious): boolean {
    return modRevision <= this.#compactRevision;
  }
}

/** The pause before a rejected read is repeated, in ms. */
const RETRY_MS = 100;

/** Whether a busy node rejected a read that it may serve later. */
export function isTemporary(failure: unknown): boolean {
  return failure instanceof HoldfastError && failure.retryable && failure.code !== "STOPPED";
}

export function pauseBeforeRetry(clock: Clock): Promise<void> {
  return new Promise((resume) => {
    clock.timer(RETRY_MS, resume);
  });
}

/** The maximum number of events for which a stream loads the previous pairs at once. */
const LOAD_EVENTS_MAX = 1_000;

/**
 * The previous pairs for the pending events of one stream. Each load starts only after the pairs of
 * the one before have been sent, so that large values do not accumulate.
 */
export class StreamPrevKvs {
  readonly #loader: PrevKvLoader;
  /** The first pending events of each watch, up to the first one whose previous pair is unknown. */
  readonly #complete = new Map<Watcher, WatchedEvent[]>();
  /** The result of the last load, until the stream has used it. */
  #loaded: PrevKvs = new Map();
  #isLoading = false;

  constructor(loader: PrevKvLoader) {
    this.#loader = loader;
  }

  get isLoading(): boolean {
    return this.#isLoading;
  }

  /**
   * Returns the first events of a watch, at most `count`, up to the first one whose previous pair
   * is unknown.
   */
  completeEvents(watcher: Watcher, count: number): readonly WatchedEvent[] {
    const complete = this.#complete.get(watcher) ?? [];
    for (let at = complete.length; at < count; at++) {
      const { event } = watcher.pending[at] as PendingEvent;
      if (createsKey(event)) complete.push({ event, previous: undefined });
      else {
        const pairs = [this.#loaded, this.#loader.known].find((known) => known.has(event));
        if (pairs === undefined) break;
        complete.push({ event, previous: pairs.get(event) });
      }
    }
    if (complete.length > 0) this.#complete.set(watcher, complete);
    return complete;
  }

  /** Call this when the first `count` events of a watch have been sent. */
  sent(watcher: Watcher, count: number): void {
    const rest = this.#complete.get(watcher)?.slice(count) ?? [];
    if (rest.length > 0) this.#complete.set(watcher, rest);
    else this.#complete.delete(watcher);
  }

  remove(watcher: Watcher): void {
    this.#complete.delete(watcher);
  }

  /** Call this when the stream has used the result of the last load. */
  discardLoaded(): void {
    this.#loaded = new Map();
  }

  /**
   * Loads the unknown pairs for the next events of these watches. Returns `undefined` if there are
   * none.
   */
  load(watchers: Iterable<Watcher>): Promise<void> | undefined {
    const events: EventWithPrevious[] = [];
    for (const watcher of watchers) {
      const count = LOAD_EVENTS_MAX - events.length;
      if (count === 0) break;
      const from = this.#complete.get(watcher)?.length ?? 0;
      for (const { event } of watcher.pending.slice(from, from + count)) events.push(event);
    }
    return events.length === 0 ? undefined : this.#load(events);
  }

  async #load(events: readonly EventWithPrevious[]): Promise<void> {
    this.#isLoading = true;
    try {
      this.#loaded = await this.#loader.load(events);
    } finally {
      this.#isLoading = false;
    }
  }
}
