import type { Level } from "level";

/** A larger batch is not used again, so that its memory does not stay allocated. */
export const REUSED_BATCH_BYTES_MAX: number = 32 * 1024 * 1024;

/**
 * The methods that `abstract-level` requires of every chained batch. Unlike the public ones, they
 * work after a write.
 */
interface ChainedBatch {
  _put(key: Uint8Array, value: Uint8Array): void;
  _del(key: Uint8Array): void;
  _clear(): void;
  _write(options: { readonly sync: boolean }): Promise<void>;
  close(): Promise<void>;
}

/**
 * Collects changes and writes them, one batch after the other, with the same native memory
 * (decision 49). `classic-level` frees a batch only at a garbage collection, so each new one would
 * grow step by step into memory that the process has not used yet.
 */
export class LevelBatch {
  readonly #database: Level<Buffer, Buffer>;
  readonly #reusedBytesMax: number;
  #batch: ChainedBatch | undefined;
  #bytes = 0;

  constructor(database: Level<Buffer, Buffer>, reusedBytesMax: number = REUSED_BATCH_BYTES_MAX) {
    this.#reusedBytesMax = reusedBytesMax;
    this.#database = database;
  }

  /** Copies key and value before it returns. */
  put(key: Uint8Array, value: Uint8Array): void {
    this.#bytes += key.length + value.length;
    this.#open()._put(key, value);
  }

  delete(key: Uint8Array): void {
    this.#bytes += key.length;
    this.#open()._del(key);
  }

  /**
   * Writes the changes atomically, and resolves when they are durable. Do not use this object after
   * a failure.
   */
  async writeDurably(): Promise<void> {
    // The native code does not check this.
    if (this.#database.status !== "open") throw new Error("the engine is closed");
    const batch = this.#open();
    await batch._write({ sync: true });
    batch._clear();
    const isReused = this.#bytes <= this.#reusedBytesMax;
    this.#bytes = 0;
    if (isReused) return;
    this.#batch = undefined;
    await batch.close();
  }

  #open(): ChainedBatch {
    this.#batch ??= this.#database.batch() as unknown as ChainedBatch;
    return this.#batch;
  }
}
