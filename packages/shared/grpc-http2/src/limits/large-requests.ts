import { BytePool, type Cancel, type Clock, type Reservation } from "@holdfast/base";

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

interface Call {
  /** The reservations of its admitted requests, oldest first. */
  readonly grants: Set<Reservation>;
  waiting?: Waiting | undefined;
  cancelWait?: Cancel;
}

/**
 * Limits the memory of large requests, from their first bytes until their responses. Above the
 * limit they wait in their clients, because the server sends no WINDOW_UPDATE for them, or does not
 * read their socket. Connections take turns.
 */
export class LargeRequests {
  readonly #clock: Clock;
  readonly #pool: BytePool;
  readonly #calls = new WeakMap<object, Call>();

  constructor(clock: Clock, bytesMax: number) {
    this.#clock = clock;
    this.#pool = new BytePool(bytesMax);
  }

  /** Resumes the request now, or in its turn. It replaces a waiting request of the same call. */
  add(connection: object, key: object, request: Waiting): void {
    const call = this.#calls.get(key) ?? { grants: new Set() };
    this.#calls.set(key, call);
    const isWaiting = call.waiting !== undefined;
    call.waiting = request;
    if (isWaiting) return;
    call.cancelWait = this.#pool.wait(connection, {
      bytes: request.bytes,
      granted: (grant) => {
        const { waiting } = call;
        call.waiting = undefined;
        call.grants.add(grant);
        grant.evictAfter(this.#clock, ADMITTED_MS_MAX, () => call.grants.delete(grant));
        waiting?.resume();
      },
    });
  }

  /** Releases the oldest request of a call. */
  answered(key: object): void {
    const grants = this.#calls.get(key)?.grants;
    const [oldest] = grants ?? [];
    if (oldest !== undefined && grants?.delete(oldest)) oldest.release();
  }

  ended(key: object): void {
    const call = this.#calls.get(key);
    if (call === undefined) return;
    this.#calls.delete(key);
    call.cancelWait?.();
    for (const grant of call.grants) grant.release();
  }
}
