import type { Clock, EventLoop, Millis } from "@holdfast/protocol/runtime";

/** After this time in one iteration of the event loop, further handlers wait for the next. */
const SLICE_MS: Millis = 10;

/**
 * Lets the event loop run between handlers that compute for long. The jobs of one delivery would
 * otherwise run back to back, and hold up the renewal of their lease and the reports of their ends.
 */
export class HandlerSlices {
  readonly #clock: Clock;
  readonly #eventLoop: EventLoop;
  #slice: { readonly endsAt: Millis; readonly ended: Promise<void> } | undefined;

  constructor(clock: Clock, eventLoop: EventLoop) {
    this.#clock = clock;
    this.#eventLoop = eventLoop;
  }

  /** Returns `undefined` if a handler may start now. Otherwise await the result, and ask again. */
  wait(): Promise<void> | undefined {
    const now = this.#clock.now();
    this.#slice ??= {
      endsAt: now + SLICE_MS,
      ended: this.#eventLoop.next().then(() => {
        this.#slice = undefined;
      }),
    };
    return now < this.#slice.endsAt ? undefined : this.#slice.ended;
  }
}
