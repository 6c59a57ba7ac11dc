import type { Millis } from "@holdfast/base";

export interface PlannedEvent {
  readonly at: Millis;
  readonly sequence: number;
  readonly run: () => void;
  cancelled: boolean;
}

/**
 * Events ordered by time. Events with the same time run in the order in which they were planned.
 */
export class EventQueue {
  readonly #heap: PlannedEvent[] = [];
  #sequence = 0;

  plan(at: Millis, run: () => void): PlannedEvent {
    const event: PlannedEvent = { at, sequence: this.#sequence++, run, cancelled: false };
    this.#heap.push(event);
    this.#rise(this.#heap.length - 1);
    return event;
  }

  /** Removes and returns the next event that is not cancelled. */
  next(): PlannedEvent | undefined {
    for (;;) {
      const first = this.#heap[0];
      const last = this.#heap.pop();
      if (first === undefined || last === undefined) return undefined;
      if (this.#heap.length > 0) {
        this.#heap[0] = last;
        this.#sink();
      }
      if (!first.cancelled) return first;
    }
  }

  #rise(from: number): void {
    const heap = this.#heap;
    const event = heap[from] as PlannedEvent;
    let at = from;
    while (at > 0) {
      const above = (at - 1) >> 1;
      const parent = heap[above] as PlannedEvent;
      if (!isBefore(event, parent)) break;
      heap[at] = parent;
      at = above;
    }
    heap[at] = event;
  }

  #sink(): void {
    const heap = this.#heap;
    const event = heap[0] as PlannedEvent;
    let at = 0;
    for (;;) {
      let below = 2 * at + 1;
      if (below >= heap.length) break;
      const right = below + 1;
      if (right < heap.length && isBefore(heap[right] as PlannedEvent, heap[below] as PlannedEvent))
        below = right;
      if (!isBefore(heap[below] as PlannedEvent, event)) break;
      heap[at] = heap[below] as PlannedEvent;
      at = below;
    }
    heap[at] = event;
  }
}

function isBefore(a: PlannedEvent, b: PlannedEvent): boolean {
  return a.at !== b.at ? a.at < b.at : a.sequence < b.sequence;
}
