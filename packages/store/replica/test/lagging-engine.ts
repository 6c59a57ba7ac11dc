import type { ByteString, Row, RowScan } from "@holdfast/base";
import { type Engine, type EngineSnapshot, MemoryEngine, type RowChange } from "@holdfast/storage";

/** Delays the reads of an engine. */
export interface Lag {
  /** Called for each synchronous read. It may advance the clock. */
  onSyncRead(): void;
  /** Awaited before an asynchronous read returns its result, which was read before. */
  beforeAsyncResult(): Promise<void>;
}

/** An engine in memory whose reads take as long as a test wants. */
export class LaggingEngine implements Engine {
  readonly #rows = new MemoryEngine();
  readonly #lag: Lag;
  syncReads = 0;
  asyncReads = 0;
  /** Whether new snapshots behave like LevelDB's old ones. */
  pinsSnapshots = false;

  constructor(lag: Lag) {
    this.#lag = lag;
  }

  getSync(key: ByteString): Uint8Array | undefined {
    this.syncReads++;
    this.#lag.onSyncRead();
    return this.#rows.getSync(key);
  }

  getMany(keys: readonly ByteString[]): Promise<readonly (Uint8Array | undefined)[]> {
    return this.#asynchronously(keys.length, this.#rows.getMany(keys));
  }

  scan(scan: RowScan): Promise<readonly Row[]> {
    return this.#asynchronously(0, this.#rows.scan(scan));
  }

  snapshot(): EngineSnapshot {
    const frozen = this.#rows.snapshot();
    return {
      readsNeedThreadPool: this.pinsSnapshots,
      getSync: (key) => {
        this.syncReads++;
        this.#lag.onSyncRead();
        return frozen.getSync(key);
      },
      getMany: (keys) => this.#asynchronously(keys.length, frozen.getMany(keys)),
      scan: (scan) => this.#asynchronously(0, frozen.scan(scan)),
      cursor: (stepBytes) => frozen.cursor(stepBytes),
      close: () => frozen.close(),
    };
  }

  writeDurably(changes: Iterable<RowChange>): Promise<void> {
    return this.#rows.writeDurably(changes);
  }

  approximateBytes(): Promise<number> {
    return this.#rows.approximateBytes();
  }

  close(): Promise<void> {
    return this.#rows.close();
  }

  async #asynchronously<Result>(rows: number, read: Promise<Result>): Promise<Result> {
    this.asyncReads += rows;
    const result = await read;
    await this.#lag.beforeAsyncResult();
    return result;
  }
}
