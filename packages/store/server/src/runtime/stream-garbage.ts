import { type Collect, exposeCollector } from "./v8-flags.ts";

const MIB = 1024 * 1024;
/**
 * Each byte for a client passes through about five buffers. Up to 8 MiB for a peer are in flight,
 * and they would become old if they survived two collections.
 */
export const COLLECT_EVERY_BYTES: Readonly<Record<"client" | "peer", number>> = {
  client: 2 * MIB,
  peer: 8 * MIB,
};

/**
 * Frees the buffers of a streamed snapshot with minor collections (decision 44). The stream
 * allocates too few objects to fill the young generation, so V8 would free its buffers only with
 * full collections, some ten a second.
 *
 * It affects the whole process, so embedded members do not use it.
 */
export class StreamGarbage {
  readonly #everyBytes: number;
  #collect: Collect | undefined;
  #bytes = 0;

  constructor(everyBytes: number) {
    this.#everyBytes = everyBytes;
  }

  /** Counts bytes that the node has sent or received. */
  count(bytes: number): void {
    this.#bytes += bytes;
    if (this.#bytes < this.#everyBytes) return;
    this.#bytes = 0;
    this.#collect ??= exposeCollector();
    this.#collect({ type: "minor" });
  }
}
