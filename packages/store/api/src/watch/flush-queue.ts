import type { EventLoop } from "@holdfast/base";

/** Sends up to `messagesMax` messages of one watch stream, and returns how many it has sent. */
export type Flush = (messagesMax: number) => number;

/** A flush counts as this many further messages, because it ends with a write to a socket. */
const FLUSH_OVERHEAD_MESSAGES = 4;

/**
 * Runs the flushes of all watch streams of a node, in order. Together they send a limited number of
 * messages in each event-loop iteration, because one put may have an event for every watch
 * (decision 4).
 */
export class FlushQueue {
  readonly #eventLoop: EventLoop;
  readonly #messagesMax: number;
  readonly #waiting = new Set<Flush>();
  #isScheduled = false;

  constructor(eventLoop: EventLoop, messagesMax: number) {
    this.#eventLoop = eventLoop;
    this.#messagesMax = messagesMax;
  }

  /** Runs `flush` once, after those that wait already. */
  add(flush: Flush): void {
    this.#waiting.add(flush);
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    this.#eventLoop.defer(() => this.#run());
  }

  #run(): void {
    let messages = this.#messagesMax;
    // A flush that adds itself again waits for the next iteration.
    let flushes = this.#waiting.size;
    for (const flush of this.#waiting) {
      if (messages <= 0 || flushes-- === 0) break;
      this.#waiting.delete(flush);
      messages -= flush(messages) + FLUSH_OVERHEAD_MESSAGES;
    }
    if (this.#waiting.size === 0) this.#isScheduled = false;
    else void this.#eventLoop.next().then(() => this.#run());
  }
}
