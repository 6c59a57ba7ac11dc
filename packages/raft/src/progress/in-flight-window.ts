import type { LogIndex, Millis } from "@holdfast/base";

interface Sent {
  readonly last: LogIndex;
  readonly bytes: number;
  readonly at: Millis;
}

/**
 * Removes acknowledged appends from the array only when there are at least this many, or no others.
 */
const TRIM_AT = 32;

/**
 * Unacknowledged appends to one peer, limited in number and bytes. The last message may exceed the
 * byte limit; otherwise a larger entry could never be sent.
 */
export class InFlightWindow {
  readonly #messagesMax: number;
  readonly #bytesMax: number;
  #sent: Sent[] = [];
  /** Number of acknowledged appends at the start of `#sent`. */
  #head = 0;
  #bytes = 0;

  constructor(messagesMax: number, bytesMax: number) {
    this.#messagesMax = messagesMax;
    this.#bytesMax = bytesMax;
  }

  get full(): boolean {
    return this.count >= this.#messagesMax || this.#bytes >= this.#bytesMax;
  }

  get count(): number {
    return this.#sent.length - this.#head;
  }

  get bytes(): number {
    return this.#bytes;
  }

  get oldestAt(): Millis | undefined {
    return this.#sent[this.#head]?.at;
  }

  add(last: LogIndex, bytes: number, at: Millis): void {
    this.#sent.push({ last, bytes, at });
    this.#bytes += bytes;
  }

  /** Call this when the peer has all entries up to `match`. */
  acknowledge(match: LogIndex): void {
    for (;;) {
      const oldest = this.#sent[this.#head];
      if (oldest === undefined || oldest.last > match) break;
      this.#bytes -= oldest.bytes;
      this.#head++;
    }
    if (this.#head === this.#sent.length) {
      this.#sent.length = 0;
      this.#head = 0;
    } else if (this.#head >= TRIM_AT) {
      this.#sent.splice(0, this.#head);
      this.#head = 0;
    }
  }

  /** Recomputes `bytes`. */
  recount(): number {
    return this.#sent.slice(this.#head).reduce((sum, { bytes }) => sum + bytes, 0);
  }

  reset(): void {
    this.#sent = [];
    this.#head = 0;
    this.#bytes = 0;
  }
}
