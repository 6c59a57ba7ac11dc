import type { Cancel, Clock, Millis } from "@holdfast/protocol/runtime";

export interface StallEvents {
  /** Whether a request has no reply yet. */
  awaitsReply(): boolean;
  /** The size of the writes in flight. */
  writeBytes(): number;
  /** The earliest deadline of the calls in flight. */
  firstDeadline(): Millis;
  /** The number of known nodes. */
  nodeCount(): number;
  /** Called when the node has sent nothing for `ms` although a request has no reply. */
  stalled(ms: number): void;
}

/** Writes in flight get `stallMs` per this many bytes. */
const BYTES_PER_STALL = 512 * 1024;

/**
 * Detects a node that keeps its connection open but does not reply, because it is paused or cut off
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

  /**
   * A slow link or a busy node may still be receiving large writes, and copies would only add to
   * its load. Each call keeps half of its time for another node.
   */
  #transferMs(): Millis {
    const ms = this.#timeoutMsMin * Math.ceil(this.#events.writeBytes() / BYTES_PER_STALL);
    return Math.min(ms, Math.floor((this.#events.firstDeadline() - this.#silentSince) / 2));
  }

  #check(): void {
    this.#cancel = undefined;
    if (!this.#events.awaitsReply()) return;
    const silentMs = this.#clock.now() - this.#silentSince;
    const timeoutMs = Math.max(this.#timeoutMs, this.#transferMs());
    if (silentMs < timeoutMs) {
      // A reply may shorten the timeout meanwhile.
      this.#wait(Math.min(timeoutMs - silentMs, this.#timeoutMs));
      return;
    }
    this.#stalls += 1;
    if (this.#stalls % this.#events.nodeCount() === 0) this.#timeoutMs *= 2;
    this.#events.stalled(Math.round(silentMs));
  }
}
