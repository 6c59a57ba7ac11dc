import type { SnapshotChunk } from "./snapshot-chunk.ts";
import { SnapshotReader, type SnapshotReaderOptions } from "./snapshot-reader.ts";

interface RepeatingRowReaderOptions extends SnapshotReaderOptions {
  /** The number of chunks that stay in memory, in case the peer did not get a response. */
  readonly chunksMax: number;
}

/** Reads the row stream for a peer, which may repeat the last chunks, or start again. */
export class RepeatingRowReader {
  readonly #options: RepeatingRowReaderOptions;
  #reader: SnapshotReader;
  #kept: SnapshotChunk[] = [];
  #failure: unknown;

  constructor(options: RepeatingRowReaderOptions) {
    this.#options = options;
    this.#reader = new SnapshotReader(options);
  }

  /** The size of all chunks so far. */
  get bytes(): number {
    return this.#reader.bytes;
  }

  /** The sequence of the first chunk that was not read yet. */
  get next(): number {
    return (this.#kept.at(-1)?.sequence ?? -1) + 1;
  }

  /** Returns `undefined` after the last chunk, or if the chunk is no longer in memory. */
  async read(sequence: number): Promise<SnapshotChunk | undefined> {
    if (this.#failure !== undefined) throw this.#failure;
    if (sequence === 0 && (this.#kept[0]?.sequence ?? 0) > 0) {
      await this.close();
      this.#reader = new SnapshotReader(this.#options);
    }
    try {
      while (this.next <= sequence && this.#kept.at(-1)?.end === undefined)
        if (this.#kept.push(await this.#reader.next()) > this.#options.chunksMax)
          this.#kept.shift();
    } catch (error) {
      // A reader that has failed within a chunk cannot continue.
      this.#failure = error;
      throw error;
    }
    return this.#kept.find((chunk) => chunk.sequence === sequence);
  }

  close(): Promise<void> {
    this.#kept = [];
    return this.#reader.close();
  }
}
