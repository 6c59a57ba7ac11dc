import type { Cancel, Clock, Millis } from "@holdfast/protocol/runtime";

export interface StallEvents {
  /** Whether a request has no reply yet. */
  awaitsReply(): boolean;
  /** The number of known nodes. */
  nodeCount(): number;
  /** Called when the node has sent nothing for `ms` although a request has no reply. */
  stalled(ms: number): void;
}

/**
 * Notices a node that keeps its connection open but does not reply, because it is paused or cut off
 * from the others. After a full round over all nodes the timeout doubles, so that copies of
 * requests do not flood a slow cluster.
 */
export class StallDetector {
  readonly #clock: Clock;
  readonly #timeoutMsMin: number;
  readonly #events: StallEvents;
  #timeoutMs: number;
  #stalls = 0;
  #silentSince: Millis = 0;
  #cancel: Cancel | undefined;

  constructor(clock: Clock, stallMs: number, events: StallEvents) {
    this.#clock = clock;
    this.#timeoutMsMin = stallMs;
    this.#timeoutMs = stallMs;
    this.#events = events;
  }

  sent(): void {
    if (this.#cancel !== undefined) return;
    this.#silentSince = this.#clock.now();
    this.#wait(this.#timeoutMs);
  }

  received(): void {
    this.#silentSince = this.#clock.now();
    this.#timeoutMs = this.#timeoutMsMin;
    this.#stalls = 0;
  }

  stop(): void {
    this.#cancel?.();
    this.#cancel = undefined;
  }

  #wait(ms: number): void {
    this.#cancel = this.#clock.timer(ms, () => this.#check());
  }

  #check(): void {
    this.#cancel = undefined;
    if (!this.#events.awaitsReply()) return;
    const silentMs = this.#clock.now() - this.#silentSince;
    if (silentMs < this.#timeoutMs) {
      this.#wait(this.#timeoutMs - silentMs);
      return;
    }
    this.#stalls += 1;
    if (this.#stalls % this.#events.nodeCount() === 0) this.#timeoutMs *= 2;
    this.#events.stalled(Math.round(silentMs));
  }
}
