import type { EventWithPrevious } from "@holdfast/state-machine";
import { type WatchedEvent, weightOf } from "./watch-messages.ts";

/**
 * An event that watches of one stream have not sent yet. A watch without previous pairs sends this
 * object.
 */
export interface PendingEvent extends WatchedEvent {
  readonly event: EventWithPrevious;
  /** See {@link weightOf}. */
  readonly weight: number;
  /** The number of watches that hold this object. */
  holders: number;
}

/**
 * The memory that each further watch needs for an event: an element of an array, which grows in
 * steps.
 */
const REFERENCE_BYTES = 16;
/** The references to this many events weigh as much as the smallest event. */
const SHARED_EVENTS_MAX = 32;

/**
 * Whether watches may share the event at a position: only the last events of a revision. A watch
 * that takes one event takes the rest of its revision, however full the stream is. So the first
 * event of a large revision must fill the stream after few watches.
 */
export function mayShareAt(events: readonly EventWithPrevious[], at: number): boolean {
  const later = at + SHARED_EVENTS_MAX;
  return later >= events.length || events[later]?.modRevision !== events[at]?.modRevision;
}

/**
 * Counts the memory of the pending events of one stream. The hub offers an event to all its watches
 * in a row. Those watches share the event, so its key and value count once (decision 55).
 */
export class PendingEvents {
  #eventBytes = 0;
  /** The number of holders that are not the first of their event. */
  #references = 0;
  #last: PendingEvent | undefined;

  get bytes(): number {
    return this.#eventBytes + this.#references * REFERENCE_BYTES;
  }

  /** Whether the messages with these events need more memory than {@link bytes}. */
  get areShared(): boolean {
    return this.#references > 0;
  }

  /** Call this when a watch takes an event. See {@link mayShareAt}. */
  hold(event: EventWithPrevious, mayShare: boolean): PendingEvent {
    if (mayShare && this.#last?.event === event) {
      this.#last.holders++;
      this.#references++;
    } else {
      this.#last = { event, previous: undefined, weight: weightOf(event), holders: 1 };
      this.#eventBytes += this.#last.weight;
    }
    return this.#last;
  }

  /** Call this when a watch has sent or dropped these events. */
  release(events: readonly PendingEvent[]): void {
    this.#last = undefined;
    for (const held of events) {
      if (--held.holders > 0) this.#references--;
      else this.#eventBytes -= held.weight;
    }
  }
}
