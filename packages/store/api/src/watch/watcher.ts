import type { HoldfastError, Revision } from "@holdfast/base";
import type { EventWithPrevious, KeyRange } from "@holdfast/state-machine";
import type { PendingEvent } from "./pending-events.ts";
import type { WatcherOptions } from "./watch-messages.ts";

/** The stream of a watch, as the hub and the watch see it. */
export interface WatcherStream {
  /** Whether the stream takes no more events, because too many already wait for the client. */
  readonly isFull: boolean;
  /** Adds an event to the pending events of a watch. */
  enqueue(watcher: Watcher, event: EventWithPrevious, mayShare: boolean): void;
  /** Called when the watch has become live. */
  caughtUp(): void;
  /** Called when a page of the history has been offered completely. */
  pageEnded(): void;
  /** Called when the next events of the watch have been compacted. The hub has removed it. */
  compacted(watcher: Watcher, compactRevision: Revision): void;
  /** Called when the events for its watches cannot be read. */
  failed(failure: HoldfastError): void;
}

/** A page of the history that is offered to watches over several event-loop iterations. */
export interface PageDelivery {
  /** The revision of which only some events were offered so far. */
  splitRevision: Revision | undefined;
}

/**
 * One watch.
 *
 * A live watch has taken all events up to the hub's revision. A watch that is behind has taken
 * those before {@link nextRevision}, and gets the others from disk.
 */
export class Watcher {
  readonly id: bigint;
  readonly range: KeyRange;
  readonly stream: WatcherStream;
  readonly request: WatcherOptions;
  state: "new" | "live" | "behind" | "ended" = "new";
  /**
   * The first revision whose events the watch has not taken. Not updated while the watch is live.
   */
  nextRevision: Revision;
  /** The events that are to be sent, in order. */
  pending: PendingEvent[] = [];
  /** The page that is being offered while the watch is behind. */
  page: PageDelivery | undefined;
  /** The revision of its last progress notification, or else the one before its start. */
  progressRevision: Revision;
  /** The revision whose events the watch is taking. */
  #taking: Revision = 0;

  constructor(parts: {
    readonly id: bigint;
    readonly range: KeyRange;
    readonly stream: WatcherStream;
    readonly request: WatcherOptions;
    readonly nextRevision: Revision;
  }) {
    this.id = parts.id;
    this.range = parts.range;
    this.stream = parts.stream;
    this.request = parts.request;
    this.nextRevision = parts.nextRevision;
    this.progressRevision = parts.nextRevision - 1;
  }

  /** The revision of its last event, or else the one before its start. */
  get lastRevision(): Revision {
    return this.#taking || this.request.startRevision - 1;
  }

  /**
   * The number of {@link pending} events that may be sent. Revisions are sent as a whole, because a
   * client that reconnects continues after the last revision that it has seen.
   */
  get ready(): number {
    const split = this.page?.splitRevision;
    if (split === undefined || this.pending.at(-1)?.event.modRevision !== split) {
      return this.pending.length;
    }
    return firstOf(this.pending, split);
  }

  /**
   * Takes an event of its range, or ignores it if the client does not want it. Returns false if the
   * stream is full. Then the watch has taken no event of this revision, because the stream is
   * checked only at the first event of a revision. With `mayShare`, the event counts only once for
   * the watches of a stream.
   */
  offer(event: EventWithPrevious, mayShare = false): boolean {
    const { modRevision, kind } = event;
    if (modRevision < this.nextRevision) return true;
    if (kind === "put" ? this.request.noPut : this.request.noDelete) return true;
    if (modRevision !== this.#taking) {
      if (this.stream.isFull) return false;
      this.#taking = modRevision;
    }
    this.stream.enqueue(this, event, mayShare);
    return true;
  }
}

/**
 * Returns the position of the first event of a revision, or of a later one. The events are in
 * order.
 */
export function firstOf(events: readonly PendingEvent[], revision: Revision): number {
  let [low, high] = [0, events.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((events[middle] as PendingEvent).event.modRevision < revision) low = middle + 1;
    else high = middle;
  }
  return low;
}
