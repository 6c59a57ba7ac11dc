import { assert, type ByteString, corruptionIn, type Row, type RowScan } from "@holdfast/base";
import type { Checkpoint, CompactionResult, Engine, EngineSnapshot, RowChange } from "../engine.ts";
import { toStorageError } from "../level/level-errors.ts";
import { decodeFileList, FILE_LIST_KEY, type FileList, totalOf } from "./file-list.ts";
import { ValueCollector } from "./value-collector.ts";
import { ValueFiles } from "./value-files.ts";
import type { ValueDeps } from "./value-options.ts";
import { decodePointer, isPointer, POINTER_BYTES } from "./value-pointer.ts";
import { ValueReads, ValueSnapshot } from "./value-reads.ts";
import { ValueScrub } from "./value-scrub.ts";
import { ValueWriter } from "./value-writer.ts";

/** The first and the last rows that show how well the values compress. */
const SAMPLE = { limit: 500, bytesMax: 64 * 1024 } as const;

/**
 * Keeps large values in append-only files, and their pointers in another engine, so that its
 * compactions do not copy them (decision 84). Callers cannot tell where a value is stored.
 */
export class ValueEngine implements Engine {
  readonly #rows: Engine;
  readonly #files: ValueFiles;
  readonly #writer: ValueWriter;
  readonly #collector: ValueCollector;
  readonly #reads: ValueReads;
  readonly #scrub: ValueScrub;
  readonly #waits: ValueDeps["waits"];

  private constructor(
    rows: Engine,
    files: ValueFiles,
    list: FileList | undefined,
    deps: ValueDeps,
  ) {
    this.#rows = rows;
    this.#files = files;
    this.#waits = deps.waits;
    this.#writer = new ValueWriter(rows, files, list, deps);
    this.#reads = new ValueReads(rows, files, this.#writer);
    this.#collector = new ValueCollector(rows, files, this.#writer, deps);
    this.#scrub = new ValueScrub(this, this.#writer, this.#collector, deps);
    this.#collector.check();
  }

  /**
   * Reads no value. The new engine closes `rows`, also if this rejects.
   *
   * @throws {StateCorruptError} if a value file is missing or too short.
   */
  static async open(rows: Engine, deps: ValueDeps): Promise<ValueEngine> {
    assert(deps.limits.valueBytesMin >= POINTER_BYTES, "a pointer is smaller than its value");
    try {
      const row = rows.getSync(FILE_LIST_KEY);
      const list = row && decodeFileList(row);
      const files = await ValueFiles.open(deps, list?.files ?? new Map());
      return new ValueEngine(rows, files, list, deps);
    } catch (error) {
      await rows.close();
      throw corruptionIn(error) ?? toStorageError(error, deps.path);
    }
  }

  get longKeyBytes(): number | undefined {
    return this.#rows.longKeyBytes;
  }

  get pinnedBytes(): number {
    return (this.#rows.pinnedBytes ?? 0) + this.#files.retiredBytes;
  }

  get waitedMs(): number | undefined {
    const { waitedMs } = this.#rows;
    return waitedMs === undefined ? undefined : waitedMs + (this.#waits?.waitedMs ?? 0);
  }

  separateValues(prefix: ByteString): void {
    this.#writer.list ??= { prefix, deletedBytes: 0, files: new Map() };
  }

  async writeDurably(changes: Iterable<RowChange>): Promise<void> {
    await this.#writer.write(() => changes);
    this.#collector.check();
  }

  getSync(key: ByteString): Uint8Array | undefined {
    return this.#reads.getSync(key);
  }

  getMany(keys: readonly ByteString[]): Promise<readonly (Uint8Array | undefined)[]> {
    return this.#reads.getMany(keys).finally(this.#files.hold());
  }

  scan(scan: RowScan): Promise<readonly Row[]> {
    return this.#reads.scan(scan).finally(this.#files.hold());
  }

  snapshot(): EngineSnapshot {
    return new ValueSnapshot(this.#rows.snapshot(), this.#files, this.#writer);
  }

  checkpoint(): Promise<Checkpoint | undefined> {
    return this.#writer.inTurn(async () => {
      const rows = await this.#rows.checkpoint?.();
      if (rows === undefined) return undefined;
      const listed = [...(this.#writer.list?.files ?? [])];
      const values = listed.map(([number, { bytes }]) => this.#files.forCheckpoint(number, bytes));
      const snapshot = new ValueSnapshot(rows.snapshot, this.#files, this.#writer);
      return { ...rows, files: [...values, ...rows.files], snapshot };
    });
  }

  async approximateBytes(): Promise<number> {
    const rowsBytes = await this.#rows.approximateBytes();
    const listed = this.#writer.list?.files ?? new Map();
    return rowsBytes + totalOf(listed, "bytes");
  }

  async uncompressedBytes(): Promise<number> {
    const rowsBytes = await this.#rows.approximateBytes();
    const { list } = this.#writer;
    if (list === undefined) return rowsBytes;
    const range = { from: list.prefix, to: `${list.prefix}\xff`, ...SAMPLE };
    let [valueBytes, liveBytes] = [0, 0];
    for (const reverse of [false, true]) {
      for (const { value } of await this.#rows.scan({ ...range, reverse })) {
        if (!isPointer(value)) continue;
        const pointer = decodePointer(value);
        valueBytes += pointer.valueBytes;
        liveBytes += pointer.liveBytes;
      }
    }
    const ratio = liveBytes === 0 ? 1 : valueBytes / liveBytes;
    return rowsBytes + Math.round(ratio * totalOf(list.files, "liveBytes"));
  }

  compact(onStart?: () => void): Promise<CompactionResult> {
    return this.#collector.compact(onStart);
  }

  async verify(pace: (bytes: number) => Promise<void>): Promise<void> {
    if (corruptionIn(this.#writer.failure) !== undefined) throw this.#writer.failure;
    await this.#scrub.runRound(this.#rows, pace);
  }

  async close(): Promise<void> {
    await this.#collector.stop();
    await this.#writer.idle();
    try {
      await this.#files.close();
    } finally {
      // It has the lock of the directory, so it closes last.
      await this.#rows.close();
    }
  }
}
