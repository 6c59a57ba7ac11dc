/** A chunk has 32 KiB, unless one record needs more. */
export const CHUNK_WORDS: number = 8 * 1024;

/** A chunk of a `RowTable`'s memory. */
export class Chunk {
  readonly buffer: ArrayBuffer;
  readonly words: Int32Array;
  readonly bytes: Uint8Array;

  constructor(words: number) {
    this.buffer = new ArrayBuffer(4 * words);
    this.words = new Int32Array(this.buffer);
    this.bytes = new Uint8Array(this.buffer);
  }
}

/** Maximum memory for free chunks per node. The garbage collector frees the others. */
export const FREE_CHUNKS_BYTES_MAX: number = 32 * 1024 * 1024;

/**
 * Keeps the chunks of old tables for new ones. V8 runs a full garbage collection for
 * every 64 MiB of buffers that have reached its old generation, which was about once a second under
 * load (decision 46).
 */
export class ChunkPool {
  readonly #free: Chunk[] = [];
  readonly #chunkBytesMax: number;

  /** @param overlayBytesMax A small overlay needs less free memory. */
  constructor(overlayBytesMax: number = Number.POSITIVE_INFINITY) {
    this.#chunkBytesMax = Math.min(FREE_CHUNKS_BYTES_MAX, overlayBytesMax / 2);
  }

  /** Returns a chunk with at least this many words, and with arbitrary contents. */
  take(words: number): Chunk {
    if (words > CHUNK_WORDS) return new Chunk(words);
    return this.#free.pop() ?? new Chunk(CHUNK_WORDS);
  }

  /** Leaves the free chunks to the garbage collector. */
  clear(): void {
    this.#free.length = 0;
  }

  /** Nothing may read the chunk or a view of it afterwards. */
  give(chunk: Chunk): void {
    const hasRoom = 4 * CHUNK_WORDS * this.#free.length < this.#chunkBytesMax;
    if (hasRoom && chunk.words.length === CHUNK_WORDS) this.#free.push(chunk);
  }
}
