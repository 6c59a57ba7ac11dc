import type { Reservation } from "@holdfast/base";
import type { ClientStream } from "../client-stream.ts";
import type { ConnectionDeps } from "../connection-options.ts";
import type { ConnectionBudget } from "./connection-budget.ts";

/**
 * Maximum size of the incomplete requests of a connection, in bytes. The server rejects calls that
 * exceed it.
 */
const UNSERVED_BYTES_MAX = 128 * 1024 * 1024;
/**
 * A connection whose incomplete requests are smaller never waits for its turn to be read, in bytes.
 */
const SMALL_BYTES = 32 * 1024;

/**
 * Counts and limits the requests of a connection that are incomplete, or that wait before their
 * handler runs.
 */
export class UnservedRequests {
  readonly #streams: () => Iterable<ClientStream>;
  readonly #deps: ConnectionDeps;
  readonly #memory: Reservation;
  readonly #budget: ConnectionBudget;
  #bytes = 0;

  constructor(
    streams: () => Iterable<ClientStream>,
    deps: ConnectionDeps,
    budget: ConnectionBudget,
  ) {
    this.#budget = budget;
    this.#streams = streams;
    this.#deps = deps;
    this.#memory = budget.open(deps.shared?.requests.open(() => this.#rejectAll()));
  }

  /** Call this when a stream has received data, or its handler has run. */
  count(stream: ClientStream, bytes: number = stream.unservedBytes): void {
    if (bytes === stream.countedBytes) return;
    const exceedsBudget = bytes > stream.countedBytes && this.#budget.isFull;
    this.#bytes += bytes - stream.countedBytes;
    stream.countedBytes = bytes;
    if (exceedsBudget || (this.#bytes > UNSERVED_BYTES_MAX && bytes > 0)) this.#reject(stream);
    else this.#memory.resize(this.#bytes);
  }

  /**
   * Counts a chunk. Returns whether the server must stop reading the connection until it calls
   * `resume`.
   */
  mustWait(chunk: Buffer, resume: () => void): boolean {
    const reads = this.#deps.shared?.reads;
    if (this.#bytes < SMALL_BYTES || reads === undefined) return false;
    reads.add(chunk.length);
    if (reads.isUsedUp) reads.wait(resume);
    return reads.isUsedUp;
  }

  #reject(stream: ClientStream): void {
    this.count(stream, 0);
    stream.reject(this.#deps.overload.status);
  }

  #rejectAll(): void {
    const unserved = [...this.#streams()].filter((stream) => stream.countedBytes > 0);
    // All at once, because a part of them may still exceed the shared limit.
    for (const stream of unserved) stream.countedBytes = 0;
    this.#bytes = 0;
    this.#memory.resize(0);
    for (const stream of unserved) this.#reject(stream);
  }
}
