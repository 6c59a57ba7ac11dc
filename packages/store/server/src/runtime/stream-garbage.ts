import { type Collect, exposeCollector } from "./v8-flags.ts";

/** Each byte of a snapshot passes through about five buffers on its way to the socket. */
const COLLECT_EVERY_BYTES = 2 * 1024 * 1024;

/**
 * Frees the buffers of a streamed snapshot with minor collections (decision 44). The stream
 * allocates too few objects to fill the young generation, so V8 would free its buffers only with
 * full collections, some ten a second.
 *
 * It affects the whole process, so embedded members do not use it.
 */
export class StreamGarbage {
  #collect: Collect | undefined;
  #bytes = 0;

  /** Counts bytes that the node has sent. */
  sent(bytes: number): void {
    this.#bytes += bytes;
    if (this.#bytes < COLLECT_EVERY_BYTES) return;
    this.#bytes = 0;
    this.#collect ??= exposeCollector();
    this.#collect({ type: "minor" });
  }
}
