import type { ClientStream } from "./client-stream.ts";

/**
 * After this time a request no longer keeps others waiting, in ms. Its client or its handler may
 * have stalled.
 */
const ADMITTED_MS_MAX = 2_000;

interface Waiting {
  readonly bytes: number;
  readonly resume: () => void;
}

/**
 * Limits the memory of the requests that exceed the first window of their stream. Above the limit
 * they wait in their clients, because the server sends no WINDOW_UPDATE for them. Connections take
 * turns.
 */
export class LargeRequests {
  readonly #bytesMax: number;
  readonly #admitted = new Map<ClientStream, { bytes: number; readonly timer: NodeJS.Timeout }>();
  readonly #waiting = new Map<object, Map<ClientStream, Waiting>>();
  #bytes = 0;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  /**
   * Returns whether the client may send the rest of its request. Otherwise calls `resume` when it
   * may.
   */
  admits(connection: object, stream: ClientStream, request: Waiting): boolean {
    if (this.#admitted.has(stream)) return true;
    if (this.#bytes < this.#bytesMax) {
      this.#admit(stream, request.bytes);
      return true;
    }
    this.#waiting.set(
      connection,
      (this.#waiting.get(connection) ?? new Map()).set(stream, request),
    );
    return false;
  }

  ended(connection: object, stream: ClientStream): void {
    this.#waiting.get(connection)?.delete(stream);
    this.#release(stream);
    this.#admitted.delete(stream);
  }

  #admit(stream: ClientStream, bytes: number): void {
    const timer = setTimeout(() => this.#release(stream), ADMITTED_MS_MAX).unref();
    this.#admitted.set(stream, { bytes, timer });
    this.#bytes += bytes;
  }

  #release(stream: ClientStream): void {
    const admitted = this.#admitted.get(stream);
    if (admitted === undefined) return;
    clearTimeout(admitted.timer);
    this.#bytes -= admitted.bytes;
    admitted.bytes = 0;
    for (const [connection, streams] of this.#waiting) {
      if (this.#bytes >= this.#bytesMax) return;
      this.#waiting.delete(connection);
      const [first] = streams;
      if (first === undefined) continue;
      const [next, { bytes, resume }] = first;
      streams.delete(next);
      // The loop visits the connection again after all others.
      this.#waiting.set(connection, streams);
      this.#admit(next, bytes);
      resume();
    }
  }
}
