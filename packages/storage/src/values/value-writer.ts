import { assert, type ByteString, fromByteString, type Row, Semaphore } from "@holdfast/base";
import type { Engine, RowChange } from "../engine.ts";
import {
  encodeFileList,
  FILE_LIST_KEY,
  type FileList,
  type FileUse,
  totalOf,
} from "./file-list.ts";
import { PointerCache } from "./pointer-cache.ts";
import type { ValueFiles } from "./value-files.ts";
import { POINTER_CACHE_BYTES, type ValueDeps } from "./value-options.ts";
import { decodePointer, encodePointer, isPointer, type ValuePointer } from "./value-pointer.ts";
import {
  encodeRecord,
  RECORD_KEY_BYTES_MAX,
  recordBytesMax,
  rowsByRecord,
} from "./value-record.ts";

/** A file may grow to the size of all files divided by this, so that most files can stay open. */
const FILES_PER_STATE = 256;
/** Offsets have 32 bits. */
const FILE_BYTES_MAX = 1024 ** 3;
/** In one event-loop iteration, the writer looks at this many rows, or reads this many. */
const SLICE = { rows: 4_096, reads: 256 } as const;
/** What LevelDB adds to a row. */
const ROW_OVERHEAD_BYTES = 12;

/** The changes of the rows that can be pointers. */
type Separable = Map<ByteString, Uint8Array | undefined>;

/**
 * Writes the batches of a state with value files, one at a time (decision 84).
 *
 * Ordering rules: (1) a value and the name of its file are durable before its pointer; (2) the list
 * of files changes in the same batch as the pointers; (3) a file is retired after the batch that
 * removes its last pointer is durable.
 */
export class ValueWriter {
  /** As of the last durable batch; `undefined` while the state has the format of version 0.2.0. */
  list: FileList | undefined;
  /** Corruption, or a failed LevelDB batch. The writer then rejects all further batches. */
  failure: unknown;
  readonly pointers: PointerCache;
  readonly #rows: Engine;
  readonly #files: ValueFiles;
  readonly #deps: ValueDeps;
  readonly #mutex = new Semaphore(1);
  /** No value is appended to the files up to this number. */
  #sealed = 0;

  constructor(rows: Engine, files: ValueFiles, list: FileList | undefined, deps: ValueDeps) {
    this.#rows = rows;
    this.#files = files;
    this.list = list;
    this.#deps = deps;
    this.pointers = new PointerCache(deps.pointerCacheBytes ?? POINTER_CACHE_BYTES);
  }

  /** Calls `changes` when the earlier batches are durable. No other batch comes in between. */
  write(changes: () => Iterable<RowChange>): Promise<void> {
    return this.inTurn(() =>
      this.list ? this.#separate(changes(), this.list) : this.#commit(changes()),
    );
  }

  /** Resolves when no batch can append to the file any more. */
  seal(number: number): Promise<void> {
    this.#sealed = Math.max(this.#sealed, number);
    return this.idle();
  }

  idle(): Promise<void> {
    return this.#mutex.run(async () => undefined);
  }

  /** Records that LevelDB has compacted this many of the deleted bytes. */
  forgetDeleted(bytes: number): Promise<void> {
    return this.inTurn(async () => {
      if (this.list === undefined) return;
      const list = { ...this.list, deletedBytes: Math.max(0, this.list.deletedBytes - bytes) };
      await this.#commit([{ key: FILE_LIST_KEY, value: encodeFileList(list) }]);
      this.list = list;
    });
  }

  /** Runs `job` between two batches. */
  inTurn<Result>(job: () => Promise<Result>): Promise<Result> {
    return this.#mutex.run(async () => {
      if (this.failure !== undefined) throw this.failure;
      return job();
    });
  }

  async #commit(changes: Iterable<RowChange>): Promise<void> {
    try {
      await this.#rows.writeDurably(changes);
    } catch (error) {
      this.failure = error;
      throw error;
    }
  }

  async #separate(changes: Iterable<RowChange>, before: FileList): Promise<void> {
    const prefix = fromByteString(before.prefix);
    const separable: Separable = new Map();
    let { deletedBytes } = before;
    let count = 0;
    for (const change of changes) {
      const key = change.keyBytes ?? fromByteString(change.key);
      if (startsWith(key, prefix)) separable.set(change.key, change.value);
      // LevelDB keeps the row and its tombstone.
      if (change.value === undefined) deletedBytes += 2 * (key.length + ROW_OVERHEAD_BYTES);
      if (++count % SLICE.rows === 0) await this.#deps.eventLoop.next();
    }
    if (count === 0) return;
    const files = new Map(before.files);
    const replacedBytes = await this.#release(separable, files);
    const large = this.#largeOf(separable);
    const lastBefore = this.#files.lastNumber;
    await this.#append(large, files, separable).catch((failure: unknown) => {
      this.#files.discardAfter(lastBefore);
      throw failure;
    });
    const emptied = [...files].filter(([, { liveBytes }]) => liveBytes === 0);
    for (const [number] of emptied) files.delete(number);
    // A small value is also in the row of its key.
    const list = { ...before, files, deletedBytes: deletedBytes + 2 * replacedBytes };
    const isChanged = large.length > 0 || replacedBytes > 0;
    if (isChanged) separable.set(FILE_LIST_KEY, encodeFileList(list));
    await this.#commit(isChanged ? replacing(changes, prefix, separable) : changes);
    this.list = list;
    for (const [number, { bytes }] of emptied) this.#files.retire(number, bytes);
    this.#cachePointers(large, separable);
  }

  #cachePointers(large: readonly Row[], separable: Separable): void {
    this.pointers.endBatch();
    for (const { key } of large)
      this.pointers.set(key, decodePointer(separable.get(key) as Uint8Array));
  }

  /** Subtracts the values that the changes replace. Returns the size of their rows in LevelDB. */
  async #release(separable: Separable, files: Map<number, FileUse>): Promise<number> {
    let replacedBytes = 0;
    let count = 0;
    for (const key of separable.keys()) {
      if (++count % SLICE.reads === 0) await this.#deps.eventLoop.next();
      this.pointers.invalidate(key);
      const stored = this.#rows.getSync(key);
      if (stored === undefined) continue;
      replacedBytes += key.length + stored.length;
      if (!isPointer(stored)) continue;
      const { file, liveBytes } = decodePointer(stored);
      const use = files.get(file);
      if (use === undefined || use.liveBytes < liveBytes)
        throw this.#files.corruptionError(file, "malformed", "it has more pointers than values");
      files.set(file, { bytes: use.bytes, liveBytes: use.liveBytes - liveBytes });
    }
    return replacedBytes;
  }

  #largeOf(separable: Separable): readonly Row[] {
    const large: Row[] = [];
    for (const [key, value] of separable) {
      if (value === undefined) continue;
      // A reader would mistake a value that begins like a pointer for one.
      if (value.length < this.#deps.limits.valueBytesMin && !isPointer(value)) continue;
      assert(key.length <= RECORD_KEY_BYTES_MAX, "the rows with the prefix have short keys");
      large.push({ key, value });
    }
    return large;
  }

  /** Makes the values durable, and replaces them with their pointers in `separable`. */
  async #append(
    rows: readonly Row[],
    files: Map<number, FileUse>,
    separable: Separable,
  ): Promise<void> {
    const { fileBytes, stepBytes } = this.#deps.limits;
    const share = totalOf(files, "bytes") / FILES_PER_STATE;
    const fullBytes = Math.min(FILE_BYTES_MAX, Math.max(fileBytes, share));
    const records = [...rowsByRecord(rows)];
    const allBytes = records.reduce((sum, record) => sum + recordBytesMax(record), 0);
    let buffer = Buffer.allocUnsafe(Math.min(stepBytes, allBytes));
    for (let next = 0; next < records.length;) {
      const file = await this.#fileWithRoom(files, fullBytes);
      let { bytes, liveBytes } = files.get(file) ?? { bytes: 0, liveBytes: 0 };
      while (next < records.length && bytes < fullBytes) {
        const firstBytes = recordBytesMax(records[next] as readonly Row[]);
        if (firstBytes > buffer.length) buffer = Buffer.allocUnsafe(firstBytes);
        const step = encodeStep(records, next, buffer, { file, offset: bytes });
        await this.#files.write(file, bytes, buffer.subarray(0, step.bytes));
        for (const [key, pointer] of step.pointers) {
          separable.set(key, encodePointer(pointer));
          liveBytes += pointer.liveBytes;
        }
        bytes += step.bytes;
        next += step.records;
      }
      await this.#files.sync(file);
      files.set(file, { bytes, liveBytes });
    }
  }

  async #fileWithRoom(files: FileList["files"], fullBytes: number): Promise<number> {
    const [last = 0, use] = [...files].at(-1) ?? [];
    const hasRoom = use !== undefined && use.bytes < fullBytes && last > this.#sealed;
    return hasRoom ? last : this.#files.create();
  }
}

/** Encodes the records from `first` on, until the buffer is used up before their compression. */
function encodeStep(
  records: readonly (readonly Row[])[],
  first: number,
  buffer: Buffer,
  { file, offset }: Pick<ValuePointer, "file" | "offset">,
) {
  const step = { records: 0, bytes: 0, pointers: new Map<ByteString, ValuePointer>() };
  for (let room = buffer.length; first + step.records < records.length; step.records++) {
    const rows = records[first + step.records] as readonly Row[];
    room -= recordBytesMax(rows);
    if (room < 0) break;
    const place = { file, offset: offset + step.bytes };
    const pointers = encodeRecord(rows, buffer.subarray(step.bytes), place);
    for (const [at, { key }] of rows.entries())
      step.pointers.set(key, pointers[at] as ValuePointer);
    step.bytes += (pointers[0] as ValuePointer).recordBytes;
  }
  return step;
}

/** The changes without those that have the prefix, and then `separable`. */
function replacing(
  changes: Iterable<RowChange>,
  prefix: Uint8Array,
  separable: Separable,
): Iterable<RowChange> {
  return {
    *[Symbol.iterator]() {
      for (const change of changes)
        if (!startsWith(change.keyBytes ?? fromByteString(change.key), prefix)) yield change;
      for (const [key, value] of separable) yield { key, value };
    },
  };
}

function startsWith(key: Uint8Array, prefix: Uint8Array): boolean {
  for (let at = prefix.length - 1; at >= 0; at--) if (key[at] !== prefix[at]) return false;
  return true;
}
