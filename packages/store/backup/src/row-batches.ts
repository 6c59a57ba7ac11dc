import type { Row } from "@holdfast/base";
import type { Engine } from "@holdfast/storage";

/** The size of a batch of rows, in bytes. */
const BATCH_BYTES = 512 * 1024;

/** Writes rows to a new state in large batches. */
export class RowBatches {
  readonly #engine: Pick<Engine, "writeDurably">;
  #batch: Row[] = [];
  #batchBytes = 0;

  constructor(engine: Pick<Engine, "writeDurably">) {
    this.#engine = engine;
  }

  /** Resolves when the next rows may follow. */
  async write(rows: readonly Row[]): Promise<void> {
    for (const row of rows) {
      this.#batch.push(row);
      this.#batchBytes += row.key.length + row.value.length;
    }
    if (this.#batchBytes >= BATCH_BYTES) await this.flush();
  }

  async flush(): Promise<void> {
    const batch = this.#batch;
    this.#batch = [];
    this.#batchBytes = 0;
    if (batch.length > 0) await this.#engine.writeDurably(batch);
  }
}
