import type { ClientStream } from "../client-stream.ts";
import type { ClientSocket } from "../describe-connection.ts";

/**
 * After the server has rejected a call because of overload, it stops reading the connection for
 * this time on average, in ms. Each further pause is twice as long, up to `REJECTED_PAUSE_MS_MAX`,
 * and shorter again when the server accepts calls. The pauses stay short while the client has a
 * stream of requests open.
 * The actual pause is random, from 0.5 to 1.5 times this value, so that clients do not all come
 * back at once.
 */
export const REJECTED_PAUSE_MS = 250;
export const REJECTED_PAUSE_MS_MAX = 1_000;

/**
 * Stops reading a client that sends more than its share. Reading the socket is most of the cost of
 * a rejection, and after the pause a few reads return everything that the client has sent.
 */
export class ReadPause {
  readonly #socket: ClientSocket;
  readonly #ended: () => void;
  /** The average length of the next pause, in ms. */
  #pauseMs = REJECTED_PAUSE_MS;
  #timer: NodeJS.Timeout | undefined;

  constructor(socket: ClientSocket, ended: () => void) {
    this.#socket = socket;
    this.#ended = ended;
    socket.once("close", () => clearTimeout(this.#timer));
  }

  get isActive(): boolean {
    return this.#timer !== undefined;
  }

  begin(streams: Iterable<ClientStream>, msMax: number = Number.POSITIVE_INFINITY): void {
    if (this.isActive) return;
    // In a longer pause, a lease could expire because its renewals wait too.
    if ([...streams].some((call) => !call.hasWholeRequest)) this.#pauseMs = REJECTED_PAUSE_MS;
    const pauseMs = Math.min(msMax, this.#pauseMs * (0.5 + Math.random()));
    this.#pauseMs = Math.min(2 * this.#pauseMs, REJECTED_PAUSE_MS_MAX);
    this.#timer = setTimeout(() => {
      this.#timer = undefined;
      this.#ended();
    }, pauseMs).unref();
    // Reads first what has already arrived: after the pause, those calls would be too old.
    setImmediate(() => {
      if (this.isActive) this.#socket.pause();
    });
  }

  /** Call this when the server has accepted calls. */
  shorten(): void {
    this.#pauseMs = Math.max(this.#pauseMs / 2, REJECTED_PAUSE_MS);
  }
}
