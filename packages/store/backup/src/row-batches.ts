import type { Row } from "@holdfast/base";
import type { Engine } from "@holdfast/storage";

/** The default size of a batch of rows, in bytes. */
const BATCH_BYTES = 512 * 1024;
/** Small rows take several times their size in memory. */
const BATCH_ROWS = 16_384;

/** Writes rows to a new state in large batches. The caller fills one while another is written. */
export class RowBatches {
  readonly #engine: Pick<Engine, "writeDurably">;
  readonly #fullBytes: number;
  #batch: Row[] = [];
  #batchBytes = 0;
  #writing: Promise<void> = Promise.resolve();

  constructor(engine: Pick<Engine, "writeDurably">, batchBytes: number = BATCH_BYTES) {
    this.#fullBytes = batchBytes;
    this.#engine = engine;
  }

  /** Resolves when the next rows may follow. Rejects if an earlier batch has failed. */
  async write(rows: readonly Row[]): Promise<void> {
    for (const row of rows) {
      this.#batch.push(row);
      this.#batchBytes += row.key.length + row.value.length;
    }
    if (this.#batchBytes >= this.#fullBytes || this.#batch.length >= BATCH_ROWS)
      await this.#startBatch();
  }

  /** Resolves when all rows are durable. */
  async flush(): Promise<void> {
    await this.#startBatch();
    await this.#writing;
  }

  /** Resolves when no batch is being written, so that the engine may be closed. Never rejects. */
  idle(): Promise<void> {
    return this.#writing.catch(() => undefined);
  }

  async #startBatch(): Promise<void> {
    await this.#writing;
    const batch = this.#batch;
    this.#batch = [];
    this.#batchBytes = 0;
    if (batch.length > 0) this.#writing = this.#engine.writeDurably(batch);
    // The next call reports a failure, which must not count as unhandled until then.
    void this.idle();
  }
}
