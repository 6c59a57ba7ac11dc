import type { HeaderField } from "../http2/header-blocks.ts";
import type { RequestHeaders } from "../request-reader.ts";
import { type ConnectionBudget, WORK_BYTES } from "./connection-budget.ts";

/**
 * Maximum size of the headers of a connection's open calls, in bytes. Calls that share their
 * metadata count it once.
 */
const OPEN_HEADER_BYTES_MAX = 16 * 1024 * 1024;
/** The same for an anonymous connection. */
const ANONYMOUS_HEADER_BYTES_MAX = 1024 * 1024;
/** Larger headers of a call count as waste, in bytes. Even long tokens are shorter. */
const USUAL_HEADER_BYTES_MAX = 32 * 1024;

/**
 * Counts the headers of a connection in its budget: the work of decoding them, and the memory of
 * those of open calls.
 */
export class OpenHeaders {
  readonly #budget: ConnectionBudget;
  readonly #bytesMax: number;
  #bytes = 0;

  constructor(budget: ConnectionBudget, bytesMax: number = OPEN_HEADER_BYTES_MAX) {
    this.#budget = budget;
    this.#bytesMax = bytesMax;
  }

  get isFull(): boolean {
    if (this.#bytes <= ANONYMOUS_HEADER_BYTES_MAX) return false;
    return this.#budget.isAnonymous || this.#bytes > this.#bytesMax;
  }

  decoded(fields: readonly HeaderField[]): void {
    let bytes: number = WORK_BYTES.call;
    for (const field of fields) bytes += field.bytes;
    if (bytes > USUAL_HEADER_BYTES_MAX) this.#budget.waste(bytes);
    else this.#budget.work(bytes);
  }

  add({ type, encoding, custom }: RequestHeaders): void {
    this.#count(type.length + encoding.length + (custom.calls++ === 0 ? custom.bytes : 0));
  }

  remove({ type, encoding, custom }: RequestHeaders): void {
    this.#count(-type.length - encoding.length - (--custom.calls === 0 ? custom.bytes : 0));
  }

  #count(bytes: number): void {
    this.#bytes += bytes;
    this.#budget.hold(bytes);
  }
}
