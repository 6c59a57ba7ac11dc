/**
 * After this time a request no longer keeps others waiting, in ms. Its client or its handler may
 * have stalled.
 */
const ADMITTED_MS_MAX = 2_000;

interface Waiting {
  readonly bytes: number;
  /** Lets the client send the rest of the request. */
  readonly resume: () => void;
}

interface Admitted {
  readonly bytes: number;
  readonly timer: NodeJS.Timeout;
}

/**
 * Limits the memory of large requests, from their first bytes until their responses. Above the
 * limit they wait in their clients, because the server sends no WINDOW_UPDATE for them, or does not
 * read their socket. Connections take turns.
 */
export class LargeRequests {
  readonly #bytesMax: number;
  /** The requests of each call, oldest first. */
  readonly #admitted = new Map<object, Admitted[]>();
  /** By connection and call. */
  readonly #waiting = new Map<object, Map<object, Waiting>>();
  #bytes = 0;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  /** Resumes the request now, or in its turn. It replaces a waiting request of the same call. */
  add(connection: object, call: object, request: Waiting): void {
    if (this.#bytes < this.#bytesMax) return this.#admit(call, request);
    this.#waiting.set(connection, (this.#waiting.get(connection) ?? new Map()).set(call, request));
  }

  /** Releases the oldest request of a call. */
  answered(call: object): void {
    const requests = this.#admitted.get(call);
    if (requests === undefined) return;
    const { bytes, timer } = requests.shift() as Admitted;
    if (requests.length === 0) this.#admitted.delete(call);
    clearTimeout(timer);
    this.#bytes -= bytes;
    this.#admitWaiting();
  }

  ended(connection: object, call: object): void {
    const calls = this.#waiting.get(connection);
    if (calls?.delete(call) && calls.size === 0) this.#waiting.delete(connection);
    while (this.#admitted.has(call)) this.answered(call);
  }

  #admit(call: object, { bytes, resume }: Waiting): void {
    const timer = setTimeout(() => this.answered(call), ADMITTED_MS_MAX).unref();
    this.#admitted.set(call, [...(this.#admitted.get(call) ?? []), { bytes, timer }]);
    this.#bytes += bytes;
    resume();
  }

  #admitWaiting(): void {
    for (const [connection, calls] of this.#waiting) {
      if (this.#bytes >= this.#bytesMax) return;
      const [call, request] = calls.entries().next().value as [object, Waiting];
      calls.delete(call);
      this.#waiting.delete(connection);
      // The loop visits the connection again after all others.
      if (calls.size > 0) this.#waiting.set(connection, calls);
      this.#admit(call, request);
    }
  }
}
