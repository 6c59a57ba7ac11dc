import type { ByteString, Row, RowOrSize, RowScan } from "@holdfast/base";
import type { EngineCursor, EngineReads, EngineSnapshot } from "../engine.ts";
import { FILE_LIST_KEY } from "./file-list.ts";
import type { ValueFiles } from "./value-files.ts";
import { decodePointer, isPointer, type ValuePointer } from "./value-pointer.ts";
import type { ValueWriter } from "./value-writer.ts";

/** Reads the rows of an engine, and replaces each pointer with its value. */
export class ValueReads implements EngineReads {
  readonly #rows: EngineReads;
  readonly #files: ValueFiles;
  readonly #writer: Pick<ValueWriter, "list" | "pointers">;

  constructor(
    rows: EngineReads,
    files: ValueFiles,
    writer: Pick<ValueWriter, "list" | "pointers">,
  ) {
    this.#rows = rows;
    this.#files = files;
    this.#writer = writer;
  }

  /** @param version The version of the pointer cache that a snapshot was taken at. */
  getSync(key: ByteString, version?: number): Uint8Array | undefined {
    const { pointers } = this.#writer;
    const isCurrent = version === undefined || version === pointers.version;
    const cached = isCurrent ? pointers.get(key) : undefined;
    if (cached !== undefined) return this.#files.valueSync(cached);
    const stored = this.#rows.getSync(key);
    const pointer = this.#pointerIn(key, stored);
    if (pointer === undefined) return stored;
    if (isCurrent) pointers.set(key, pointer);
    return this.#files.valueSync(pointer);
  }

  async getMany(keys: readonly ByteString[]): Promise<readonly (Uint8Array | undefined)[]> {
    const stored = await this.#rows.getMany(keys);
    const pointers = keys.map((key, at) => this.#pointerIn(key, stored[at]));
    const values = await this.#files.values(pointers.filter((one) => one !== undefined));
    let next = 0;
    return stored.map((value, at) => (pointers[at] === undefined ? value : values[next++]));
  }

  async getManyOrSizes(keys: readonly ByteString[]): Promise<readonly RowOrSize[]> {
    const stored = await this.#rows.getMany(keys);
    return keys.map((key, at) => this.#pointerIn(key, stored[at])?.valueBytes ?? stored[at]);
  }

  async scan(scan: RowScan): Promise<readonly Row[]> {
    const visible = scan.to > FILE_LIST_KEY ? { ...scan, to: FILE_LIST_KEY } : scan;
    const rows = await this.#rows.scan(visible);
    return scan.keysOnly === true ? rows : this.resolve(rows, scan.bytesMax);
  }

  /** Returns the first rows with their values, until these have `bytesMax`. */
  async resolve(
    stored: readonly Row[],
    bytesMax: number = Number.POSITIVE_INFINITY,
  ): Promise<readonly Row[]> {
    const rows: Row[] = [];
    const pointers = new Map<number, ValuePointer>();
    let bytes = 0;
    for (const row of stored) {
      const pointer = this.#pointerIn(row.key, row.value);
      if (pointer !== undefined) pointers.set(rows.length, pointer);
      rows.push(row);
      bytes += row.key.length + (pointer?.valueBytes ?? row.value.length);
      if (bytes >= bytesMax) break;
    }
    if (pointers.size === 0) return rows;
    const values = await this.#files.values([...pointers.values()]);
    for (const [next, at] of [...pointers.keys()].entries())
      rows[at] = { key: (rows[at] as Row).key, value: values[next] as Uint8Array };
    return rows;
  }

  #pointerIn(key: ByteString, stored: Uint8Array | undefined): ValuePointer | undefined {
    if (stored === undefined || !isPointer(stored)) return undefined;
    const { list } = this.#writer;
    return list !== undefined && key.startsWith(list.prefix) ? decodePointer(stored) : undefined;
  }
}

/** Keeps the value files that it can see on disk until it is closed and its reads have ended. */
export class ValueSnapshot implements EngineSnapshot {
  readonly #rows: EngineSnapshot;
  readonly #reads: ValueReads;
  readonly #release: () => void;
  readonly #version: number;
  #running = 0;
  #isClosed = false;

  constructor(
    rows: EngineSnapshot,
    files: ValueFiles,
    writer: Pick<ValueWriter, "list" | "pointers">,
  ) {
    this.#rows = rows;
    this.#reads = new ValueReads(rows, files, writer);
    this.#release = files.hold();
    this.#version = writer.pointers.version;
  }

  get readsNeedThreadPool(): boolean {
    return this.#rows.readsNeedThreadPool === true;
  }

  getSync(key: ByteString): Uint8Array | undefined {
    if (this.#isClosed) throw new Error("the snapshot is closed");
    return this.#reads.getSync(key, this.#version);
  }

  getMany(keys: readonly ByteString[]): Promise<readonly (Uint8Array | undefined)[]> {
    return this.#read(() => this.#reads.getMany(keys));
  }

  getManyOrSizes(keys: readonly ByteString[]): Promise<readonly RowOrSize[]> {
    return this.#read(() => this.#reads.getManyOrSizes(keys));
  }

  scan(scan: RowScan): Promise<readonly Row[]> {
    return this.#read(() => this.#reads.scan(scan));
  }

  cursor(stepBytes: number): EngineCursor {
    const cursor = this.#rows.cursor(stepBytes);
    let waiting: readonly Row[] = [];
    const next = async (): Promise<readonly Row[]> => {
      if (waiting.length === 0)
        waiting = (await cursor.next()).filter(({ key }) => key !== FILE_LIST_KEY);
      const rows = await this.#reads.resolve(waiting, stepBytes);
      waiting = waiting.slice(rows.length);
      return rows;
    };
    return { next: () => this.#read(next), close: () => cursor.close() };
  }

  close(): Promise<void> {
    this.#isClosed = true;
    if (this.#running === 0) this.#release();
    return this.#rows.close();
  }

  async #read<Result>(read: () => Promise<Result>): Promise<Result> {
    if (this.#isClosed) throw new Error("the snapshot is closed");
    this.#running++;
    try {
      return await read();
    } finally {
      if (--this.#running === 0 && this.#isClosed) this.#release();
    }
  }
}
