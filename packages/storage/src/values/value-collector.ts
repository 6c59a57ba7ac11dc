import { type Cancel, codeOf, corruptionIn, messageOf, type Row, Semaphore } from "@holdfast/base";
import type { CompactionResult, Engine } from "../engine.ts";
import { type FileUse, totalOf } from "./file-list.ts";
import { nameOf, type ValueFiles } from "./value-files.ts";
import type { ValueDeps } from "./value-options.ts";
import { decodePointer, isPointer } from "./value-pointer.ts";
import { RECORD_HEADER_BYTES, recordBytesAt, ValueRecord } from "./value-record.ts";
import type { ValueWriter } from "./value-writer.ts";

/** The garbage that may stay in value files and in LevelDB, as a share of the rest. */
const GARBAGE_SHARE = { values: 1 / 3, rows: 1 / 4 } as const;
/** A file with this share of live values is not worth copying. */
const FULL_FILE_SHARE = 31 / 32;
/** LevelDB is idle if it gets less than this share of `garbageBytes` during the delay. */
const RESTING_SHARE = 1 / 8;
/** Background collection skips pinned files while readers keep this many retired files. */
const HELD_FILES_MAX = 2;
/**
 * A requested compaction copies pinned files anyway, which relieves the quota but costs disk space.
 * It leaves free this share of the state, plus this many files.
 */
const SPARE_SPACE = { share: 1 / 4, files: 16 } as const;
/** One step looks up the rows of at most this many records. */
const STEP_RECORDS_MAX = 256;

/** A record, and its position in its file. */
type Placed = readonly [offset: number, record: ValueRecord];

/**
 * Reclaims the disk space of deleted rows, without further writes (decision 84). It copies the live
 * values of the emptiest files to the last one, and the writer retires the emptied files. It also
 * lets LevelDB compact after large deletions.
 */
export class ValueCollector {
  readonly #rows: Engine;
  readonly #files: ValueFiles;
  readonly #writer: ValueWriter;
  readonly #deps: ValueDeps;
  readonly #mutex = new Semaphore(1);
  /** Set from the start of the delay until the end of the collection. */
  #cancel: Cancel | undefined;
  /** The size of LevelDB at the last check. */
  #rowsBytes = 0;
  #isStopped = false;

  constructor(rows: Engine, files: ValueFiles, writer: ValueWriter, deps: ValueDeps) {
    this.#rows = rows;
    this.#files = files;
    this.#writer = writer;
    this.#deps = deps;
  }

  /** Call this after each batch. */
  check(): void {
    if (this.#cancel !== undefined || this.#isStopped || this.#writer.failure !== undefined) return;
    if (!this.#hasDeadValues() && !this.#hasDeadRows()) return;
    const { clock, limits } = this.#deps;
    const deletedBefore = this.#deletedBytes;
    const collect = async (): Promise<void> => {
      await this.#collect(deletedBefore).catch((failure: unknown) => this.#failed(failure));
      this.#cancel = undefined;
      this.check();
    };
    this.#cancel = clock.timer(limits.collectionDelayMs, () => void collect());
  }

  /** Compacts LevelDB and collects the value files now. See {@link Engine.compact}. */
  async compact(onStart?: () => void): Promise<CompactionResult> {
    const last = [...this.#listed.keys()].at(-1) ?? 0;
    // LevelDB compacts first, because the copies may need the space that it frees.
    const { heldUntil } = await this.#compactRows(onStart);
    await this.#copyWhile(
      (number, use, freeBytes) =>
        number <= last && (!this.#isDiskLow(freeBytes) || this.#freesSpaceSoon(number, use)),
    );
    if (!this.#files.isHeld) await this.#files.removed();
    if (heldUntil === undefined && !this.#files.isHeld) return { heldUntil };
    return { heldUntil: Promise.all([heldUntil, this.#files.removed()]).then(() => undefined) };
  }

  /**
   * Copies the live values out of files that another process has deleted. The open descriptor may
   * be the last copy, so stopping the member for a rebuild could lose them.
   *
   * @throws {StateCorruptError} if such a file is no longer open, or the directory is gone too.
   */
  async recoverDeletedFiles(): Promise<void> {
    const { files, directory, path, logger } = this.#deps;
    // The newest goes first, so that no copy is appended to a deleted file.
    const numbers = [...this.#listed.keys()].reverse();
    if (numbers.length === 0) return;
    const names = new Set(await files.list(directory));
    for (const number of numbers.filter((one) => !names.has(nameOf(one)))) {
      await this.#mutex.run(async () => {
        const use = this.#listed.get(number);
        if (this.#isStopped || use === undefined) return;
        const fields = {
          code: "value-file-missing",
          event: "scrub",
          file: `${path}/${nameOf(number)}`,
        };
        logger.error(
          fields,
          "a value file is missing: keep the node running until it is recovered",
        );
        if (((await files.freeBytes()) ?? use.bytes) < use.bytes) return;
        await this.#empty(number).catch((error: unknown) => {
          throw codeOf(error) === "ENOENT" ? this.#files.missing(number) : error;
        });
        if (!this.#listed.has(number)) logger.warn(fields, "recovered a deleted value file");
      });
    }
  }

  /** Resolves when the current step has ended. */
  stop(): Promise<void> {
    this.#isStopped = true;
    this.#cancel?.();
    return this.#mutex.run(async () => undefined);
  }

  get #listed(): ReadonlyMap<number, FileUse> {
    return this.#writer.list?.files ?? new Map();
  }

  get #deletedBytes(): number {
    return this.#writer.list?.deletedBytes ?? 0;
  }

  #hasDeadValues(): boolean {
    const liveBytes = totalOf(this.#listed, "liveBytes");
    const allowed = GARBAGE_SHARE.values * liveBytes + this.#deps.limits.garbageBytes;
    return totalOf(this.#listed, "bytes") - liveBytes > allowed;
  }

  #hasDeadRows(): boolean {
    const allowed = Math.max(this.#deps.limits.garbageBytes, GARBAGE_SHARE.rows * this.#rowsBytes);
    return this.#deletedBytes > allowed;
  }

  async #collect(deletedBefore: number): Promise<void> {
    const restingBytes = RESTING_SHARE * this.#deps.limits.garbageBytes;
    const isResting = this.#deletedBytes - deletedBefore < restingBytes;
    await this.#copyWhile(
      (number, use) => this.#freesSpaceSoon(number, use),
      () => this.#hasDeadValues(),
    );
    if (!isResting || this.#isStopped) return;
    this.#rowsBytes = await this.#rows.approximateBytes();
    if (!this.#hasDeadRows()) return;
    const { heldUntil } = await this.#compactRows();
    // LevelDB removes the tables of closed snapshots only at its next compaction.
    heldUntil
      ?.then(() => (this.#isStopped ? undefined : this.#rows.compact?.()))
      .catch((failure: unknown) => this.#failed(failure));
  }

  async #compactRows(onStart?: () => void): Promise<CompactionResult> {
    const deletedBytes = this.#deletedBytes;
    const result = await this.#rows.compact?.(onStart);
    this.#rowsBytes = 0;
    if (deletedBytes > 0) await this.#writer.forgetDeleted(deletedBytes);
    return result ?? { heldUntil: undefined };
  }

  /** Empties the eligible files, those with the lowest share of live values first. */
  #copyWhile(
    isEligible: (number: number, use: FileUse, freeBytes: number) => boolean,
    isDue = () => true,
  ): Promise<void> {
    return this.#mutex.run(async () => {
      while (!this.#isStopped && isDue()) {
        if (!this.#files.isHeld) await this.#files.removed();
        const { files, limits } = this.#deps;
        const freeBytes = (await files.freeBytes()) ?? Number.POSITIVE_INFINITY;
        const [emptiest] = [...this.#listed]
          .filter(
            ([number, use]) =>
              use.liveBytes < FULL_FILE_SHARE * use.bytes && isEligible(number, use, freeBytes),
          )
          .sort(([, a], [, b]) => a.liveBytes / a.bytes - b.liveBytes / b.bytes);
        if (emptiest === undefined || freeBytes < emptiest[1].liveBytes + limits.stepBytes) return;
        await this.#empty(emptiest[0]);
      }
    });
  }

  /** A copy frees nothing while readers keep its source. */
  #freesSpaceSoon(number: number, { bytes }: FileUse): boolean {
    const heldBytesMax = HELD_FILES_MAX * Math.max(bytes, this.#deps.limits.fileBytes);
    return this.#files.retiredBytes <= heldBytesMax || !this.#files.isPinned(number);
  }

  #isDiskLow(freeBytes: number): boolean {
    const { share, files } = SPARE_SPACE;
    return freeBytes < share * totalOf(this.#listed, "bytes") + files * this.#deps.limits.fileBytes;
  }

  async #empty(file: number): Promise<void> {
    await this.#writer.seal(file);
    for (let offset = 0; !this.#isStopped;) {
      const use = this.#listed.get(file);
      if (use === undefined) return;
      if (offset >= use.bytes)
        throw this.#files.corruptionError(file, "malformed", "it has fewer pointers than values");
      const release = this.#files.hold();
      const step = await this.#readStep(file, offset, use.bytes).finally(release);
      // Looks up the rows when this write is dequeued: an earlier batch may have replaced them.
      await this.#writer.write(() => this.#liveRows(file, step.records));
      offset = step.end;
    }
  }

  async #readStep(file: number, from: number, fileBytes: number) {
    const read = (length: number) =>
      this.#files.read(file, from, Math.min(length, fileBytes - from));
    let bytes = await read(Math.max(RECORD_HEADER_BYTES, this.#deps.limits.stepBytes));
    if (recordBytesAt(bytes, 0) > bytes.length) bytes = await read(recordBytesAt(bytes, 0));
    const records: Placed[] = [];
    let at = 0;
    let bodyBytes = 0;
    do {
      const stored = bytes.subarray(at, at + recordBytesAt(bytes, at));
      const offset = from + at;
      const record = this.#files.verified({ file, offset }, () => new ValueRecord(stored));
      records.push([offset, record]);
      bodyBytes += record.bodyBytes;
      at += stored.length;
    } while (
      records.length < STEP_RECORDS_MAX &&
      bodyBytes < this.#deps.limits.stepBytes &&
      at + Math.max(RECORD_HEADER_BYTES, recordBytesAt(bytes, at)) <= bytes.length
    );
    return { records, end: from + at };
  }

  #liveRows(file: number, records: readonly Placed[]): readonly Row[] {
    return records.flatMap(([offset, record]) =>
      record.keys().flatMap((key) => {
        const stored = this.#rows.getSync(key);
        const pointer = stored && isPointer(stored) ? decodePointer(stored) : undefined;
        if (pointer?.file !== file || pointer.offset !== offset) return [];
        return [{ key, value: this.#files.verified(pointer, () => record.valueAt(pointer)) }];
      }),
    );
  }

  /**
   * The next batch or verification reports corruption. The collector retries after other failures.
   */
  #failed(failure: unknown): void {
    if (this.#isStopped) return;
    if (corruptionIn(failure) !== undefined) this.#writer.failure ??= failure;
    const fields = { path: this.#deps.path, why: messageOf(failure) };
    this.#deps.logger.warn(fields, "failed to reclaim the disk space of deleted rows");
  }
}
