import type { Revision } from "@holdfast/base";
import type { AppliedEvent } from "@holdfast/state-machine";
import { type WatchLimits, weightOf } from "./watch-messages.ts";

type RecentLimits = Pick<WatchLimits, "recentBytesMax" | "recentEventsMax">;

/**
 * Keeps the events of the newest revisions in memory, so that watches that are only a little behind
 * need no disk read, and catch up even while clients write.
 */
export class RecentRevisions {
  readonly #limits: RecentLimits;
  #events: AppliedEvent[] = [];
  /** The position of the first event that was not dropped. */
  #begin = 0;
  #bytes = 0;
  /** The first revision whose events are complete. */
  #first: Revision;

  constructor(revision: Revision, limits: RecentLimits) {
    this.#limits = limits;
    this.#first = revision + 1;
  }

  add(events: readonly AppliedEvent[], eventsMax: number): void {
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
