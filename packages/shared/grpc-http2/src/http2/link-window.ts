/**
 * The window lets about this much data wait in the network, besides that of one round trip, in ms.
 */
const QUEUE_MS = 50;
/** The smallest window. The server also measures the link at most once for this many bytes. */
const LINK_WINDOW_BYTES_MIN = 128 * 1024;

/**
 * Sizes the window of a connection's streams for its link (decision 32). A ping's answer arrives
 * behind the data that is in flight. So it gives both the rate, and the time for which a small
 * message would wait.
 */
export class LinkWindow {
  bytes: number;
  readonly #bytesMax: number;
  /** The round trip of the idle link. */
  #idleMs = Number.POSITIVE_INFINITY;
  #pingedAt: number | undefined;
  /** The data since the last ping. The first data causes one, while the link is still idle. */
  #received = LINK_WINDOW_BYTES_MIN;

  constructor(bytes: number, bytesMax: number) {
    this.bytes = bytes;
    this.#bytesMax = bytesMax;
  }

  /** Counts data. Returns whether the caller must send a ping now. */
  received(bytes: number, now: number): boolean {
    this.#received += bytes;
    if (this.#pingedAt !== undefined || this.#received < LINK_WINDOW_BYTES_MIN) return false;
    this.#pingedAt = now;
    this.#received = 0;
    return true;
  }

  pingAcked(now: number): void {
    if (this.#pingedAt === undefined) return;
    const ms = Math.max(1, now - this.#pingedAt);
    this.#pingedAt = undefined;
    // The smallest window causes only a short queue, so the route has become longer.
    if (ms < this.#idleMs || this.bytes <= LINK_WINDOW_BYTES_MIN) this.#idleMs = ms;
    const allowedMs = 2 * this.#idleMs + QUEUE_MS;
    // A client that sends little says nothing about the link, so only a queue shrinks the window.
    const next =
      ms > allowedMs
        ? this.bytes * Math.max(0.5, allowedMs / ms)
        : Math.max(this.bytes, this.#received * Math.min(3, allowedMs / ms));
    this.bytes = Math.floor(Math.min(Math.max(next, LINK_WINDOW_BYTES_MIN), this.#bytesMax));
  }
}
