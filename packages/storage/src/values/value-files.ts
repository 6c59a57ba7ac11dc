import { messageOf } from "@holdfast/base";
import type { CheckpointFile } from "../engine.ts";
import { CorruptFileError, type CorruptionKind } from "../files/corrupt-file-error.ts";
import type { StoreFile } from "../files.ts";
import { StateCorruptError } from "../storage-errors.ts";
import type { FileList } from "./file-list.ts";
import type { ValueDeps } from "./value-options.ts";
import type { ValuePointer } from "./value-pointer.ts";
import { ValueRecord } from "./value-record.ts";

const NAME = /^\d+\.values$/;
/** Records that follow each other are read together, up to this size. */
const JOINED_READ_BYTES_MAX = 256 * 1024;

/** Synchronous reads of records up to this size reuse one buffer, and copy only the value. */
const SMALL_RECORD_BYTES_MAX = 16 * 1024;
/** No value fills most of it, so {@link ValueRecord.valueAt} never returns a view of it. */
const SMALL_RECORD = new Uint8Array(2 * SMALL_RECORD_BYTES_MAX);

/** The records of some pointers, which one read fetches. */
interface Run {
  readonly file: number;
  readonly from: number;
  to: number;
  readonly pointers: ValuePointer[];
}

interface Reader {
  /** Later files did not exist when it began, so it cannot see them. */
  readonly lastNumber: number;
  readonly ended: Promise<void>;
  end(): void;
}

/** The open value files of a state. Each read verifies its record (decision 84). */
export class ValueFiles {
  readonly #deps: ValueDeps;
  readonly #open = new Map<number, StoreFile>();
  readonly #readers = new Set<Reader>();
  /** The sizes of the files that stay only for readers, by the end of their removal. */
  readonly #retired = new Map<Promise<void>, number>();
  readonly #calls = new Set<Promise<unknown>>();
  #held = 0;
  #lastNumber = 0;
  #isClosed = false;

  private constructor(deps: ValueDeps) {
    this.#deps = deps;
  }

  /**
   * Opens the listed files, and removes what a crash has left beside and after them.
   *
   * @throws {StateCorruptError} if a file is missing or too short.
   */
  static async open(deps: ValueDeps, listed: FileList["files"]): Promise<ValueFiles> {
    const files = new ValueFiles(deps);
    try {
      await files.#recover(listed);
      return files;
    } catch (error) {
      await files.close();
      throw error;
    }
  }

  get retiredBytes(): number {
    let total = 0;
    for (const bytes of this.#retired.values()) total += bytes;
    return total;
  }

  /** No file has a higher number. */
  get lastNumber(): number {
    return this.#lastNumber;
  }

  /** Whether a retired file still waits for a reader. */
  get isHeld(): boolean {
    return this.#held > 0;
  }

  /** Resolves when the files that are retired now have left the disk. */
  async removed(): Promise<void> {
    await Promise.all(this.#retired.keys());
  }

  isPinned(number: number): boolean {
    return this.#readersOf(number).length > 0;
  }

  /** Keeps the current files on disk until the returned function is called. */
  hold(): () => void {
    const { promise: ended, resolve: end } = Promise.withResolvers<void>();
    const reader = { lastNumber: this.#lastNumber, ended, end };
    this.#readers.add(reader);
    return () => {
      this.#readers.delete(reader);
      end();
    };
  }

  /** Creates an empty file with a durable name, and returns its number. */
  async create(): Promise<number> {
    const { files, directory } = this.#deps;
    const number = ++this.#lastNumber;
    const options = { create: true, durableWrites: false };
    await this.#call(async () => {
      this.#open.set(number, await files.open(this.#pathOf(number), options));
      await files.syncDirectory(directory);
    });
    return number;
  }

  write(number: number, offset: number, bytes: Uint8Array): Promise<void> {
    return this.#call(() => this.#file(number).writeAt(offset, bytes));
  }

  sync(number: number): Promise<void> {
    return this.#call(() => this.#file(number).sync());
  }

  /** Removes a file once its readers have ended. No durable row may point to it. */
  retire(number: number, bytes: number): void {
    const readers = this.#readersOf(number);
    const held = Math.min(1, readers.length);
    this.#held += held;
    const removed = Promise.all(readers.map(({ ended }) => ended))
      .then(() => {
        this.#held -= held;
        return this.#call(() => this.#remove(number));
      })
      .catch((failure: unknown) => {
        if (this.#isClosed) return;
        const fields = { file: this.#pathOf(number), why: messageOf(failure) };
        this.#deps.logger.warn(
          fields,
          "failed to remove a value file; will retry at the next start",
        );
      })
      .finally(() => this.#retired.delete(removed));
    this.#retired.set(removed, bytes);
  }

  /** Removes the files that a failed batch has created. */
  discardAfter(last: number): void {
    for (const number of this.#open.keys()) if (number > last) this.retire(number, 0);
  }

  /** @throws {StateCorruptError} */
  valueSync(pointer: ValuePointer): Uint8Array {
    const { file, offset, recordBytes } = pointer;
    const scratch = recordBytes <= SMALL_RECORD_BYTES_MAX ? SMALL_RECORD : undefined;
    const read = () => this.#file(file).readAtSync(offset, recordBytes, scratch);
    const bytes = this.#deps.waits?.timed(read) ?? read();
    return this.verified(pointer, () => new ValueRecord(bytes).valueAt(pointer));
  }

  /** @throws {StateCorruptError} */
  async values(pointers: readonly ValuePointer[]): Promise<Uint8Array[]> {
    const sorted = pointers.toSorted((a, b) => a.file - b.file || a.offset - b.offset);
    const values = (await Promise.all(runsOf(sorted).map((run) => this.#readRun(run)))).flat();
    const byPointer = new Map(sorted.map((pointer, at) => [pointer, values[at]]));
    return pointers.map((pointer) => byPointer.get(pointer) as Uint8Array);
  }

  read(number: number, offset: number, length: number): Promise<Uint8Array> {
    return this.#call(() => this.#file(number).readAt(offset, length));
  }

  /** The first `bytes` of a file, which the caller must {@link hold}. */
  forCheckpoint(number: number, bytes: number): CheckpointFile {
    const read = async (offset: number, length: number): Promise<Uint8Array> => {
      const found = await this.read(number, offset, length);
      if (found.length < length)
        throw this.corruptionError(number, "truncated", `it has less than its ${bytes} bytes`);
      return found;
    };
    return { name: nameOf(number), bytes, read };
  }

  /** Runs `decode`, and reports its errors about the format as corruption at this place. */
  verified<Result>(place: Pick<ValuePointer, "file" | "offset">, decode: () => Result): Result {
    try {
      return decode();
    } catch (error) {
      if (!(error instanceof CorruptFileError)) throw error;
      throw this.corruptionError(place.file, error.kind, error.message, place.offset);
    }
  }

  corruptionError(
    number: number,
    kind: CorruptionKind,
    found: string,
    offset?: number,
  ): StateCorruptError {
    const cause = new CorruptFileError(kind, found, { file: nameOf(number), offset });
    return new StateCorruptError(this.#deps.path, { cause });
  }

  missing(number: number): StateCorruptError {
    const cause = CorruptFileError.missing(nameOf(number));
    return new StateCorruptError(this.#deps.path, { cause });
  }

  /** Waits for running calls, because the system gives a closed descriptor to the next file. */
  async close(): Promise<void> {
    this.#isClosed = true;
    // Nobody closes the snapshots of an engine that was reopened.
    for (const { end } of this.#readers) end();
    await Promise.allSettled(this.#calls);
    await Promise.all(Array.from(this.#open.values(), (file) => file.close()));
  }

  #readersOf(number: number): readonly Reader[] {
    return [...this.#readers].filter(({ lastNumber }) => number <= lastNumber);
  }

  async #recover(listed: FileList["files"]): Promise<void> {
    const { files, directory } = this.#deps;
    const names = new Set((await files.list(directory)).filter((name) => NAME.test(name)));
    for (const [number, { bytes }] of listed) {
      if (!names.delete(nameOf(number))) throw this.missing(number);
      const file = await files.open(this.#pathOf(number), { create: false, durableWrites: false });
      this.#open.set(number, file);
      this.#lastNumber = number;
      const size = await file.size();
      if (size < bytes)
        throw this.corruptionError(
          number,
          "truncated",
          `it has only ${size} of its ${bytes} bytes`,
        );
      if (size > bytes) await file.truncate(bytes);
    }
    for (const name of names) await files.unlink(`${directory}/${name}`);
  }

  async #readRun({ file, from, to, pointers }: Run): Promise<Uint8Array[]> {
    const bytes = await this.read(file, from, to - from);
    let record: ValueRecord | undefined;
    return pointers.map((pointer, at) =>
      this.verified(pointer, () => {
        const start = pointer.offset - from;
        if (record === undefined || pointer.offset !== pointers[at - 1]?.offset)
          record = new ValueRecord(bytes.subarray(start, start + pointer.recordBytes));
        return record.valueAt(pointer);
      }),
    );
  }

  async #remove(number: number): Promise<void> {
    const file = this.#file(number);
    this.#open.delete(number);
    await file.close();
    await this.#deps.files.unlink(this.#pathOf(number));
  }

  async #call<Result>(job: () => Promise<Result>): Promise<Result> {
    this.#checkOpen();
    const call = this.#deps.gate.run(job);
    this.#calls.add(call);
    try {
      return await call;
    } finally {
      this.#calls.delete(call);
    }
  }

  #file(number: number): StoreFile {
    this.#checkOpen();
    const file = this.#open.get(number);
    if (file === undefined) throw this.missing(number);
    return file;
  }

  #checkOpen(): void {
    if (this.#isClosed) throw new Error("the engine is closed");
  }

  #pathOf(number: number): string {
    return `${this.#deps.directory}/${nameOf(number)}`;
  }
}

export function nameOf(number: number): string {
  return `${String(number).padStart(6, "0")}.values`;
}

function runsOf(pointers: readonly ValuePointer[]): readonly Run[] {
  const runs: Run[] = [];
  for (const pointer of pointers) {
    const { file, offset } = pointer;
    const to = offset + pointer.recordBytes;
    const run = runs.at(-1);
    const follows = run?.file === file && offset >= run.from && offset <= run.to;
    if (follows && to - run.from <= JOINED_READ_BYTES_MAX) {
      run.to = Math.max(run.to, to);
      run.pointers.push(pointer);
    } else runs.push({ file, from: offset, to, pointers: [pointer] });
  }
  return runs;
}
