import { type FileHandle, open, readdir } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { codeOf } from "@holdfast/base";
import type { Checkpoint, CheckpointFile } from "../engine.ts";
import { CorruptFileError } from "../files/corrupt-file-error.ts";
import { toStorageError } from "./level-errors.ts";
import { fileName } from "./level-files.ts";
import type { LevelDeps, LevelSnapshot } from "./level-snapshot.ts";

/** How often a checkpoint looks for a moment in which no compaction is being committed. */
const PIN_ATTEMPTS_MAX = 20;
const PIN_RETRY_MS = 5;
const LEVELS = 7;

/** The files of a LevelDB directory at one moment. It copies nothing (decision 7). */
export class LevelCheckpoint {
  readonly #deps: LevelDeps;
  /** The logs and the manifest, which LevelDB may delete, and the table that is being read. */
  readonly #handles = new Map<string, Promise<FileHandle>>();
  #table: string | undefined;
  #isClosed = false;

  private constructor(deps: LevelDeps) {
    this.#deps = deps;
  }

  /** No batch may be written until this resolves. Compactions may continue. */
  static async take(deps: LevelDeps, takeSnapshot: () => LevelSnapshot): Promise<Checkpoint> {
    const checkpoint = new LevelCheckpoint(deps);
    try {
      return await checkpoint.#take(takeSnapshot);
    } catch (error) {
      await checkpoint.#close();
      throw toStorageError(error, deps.directory);
    }
  }

  async #take(takeSnapshot: () => LevelSnapshot): Promise<Checkpoint> {
    const { directory, tables } = this.#deps;
    const { manifest } = tables;
    // The logs go first: LevelDB deletes one only after the manifest has named a later one.
    const logs = await this.#openLogs();
    await this.#open(manifest.name).catch((failure: unknown) => {
      throw codeOf(failure) === "ENOENT" ? this.#missing(manifest.name) : failure;
    });
    for (let attempt = 1; attempt <= PIN_ATTEMPTS_MAX; attempt++) {
      await tables.update();
      const { end, log } = manifest;
      const needed = logs.filter(({ name }) => Number.parseInt(name, 10) >= log);
      if (!needed.some(({ name }) => name === fileName(log, "log")))
        throw this.#missing(fileName(log, "log"));
      const current = Buffer.from(`${manifest.name}\n`);
      const files: CheckpointFile[] = [
        ...Array.from(manifest.tables.values(), ({ number, bytes }) =>
          this.#file(fileName(number, "ldb"), bytes),
        ),
        ...needed,
        this.#file(manifest.name, end),
        { name: "CURRENT", bytes: current.length, read: async (at) => current.subarray(at) },
      ];
      const snapshot = await this.#pinTables(takeSnapshot);
      if (snapshot !== undefined) {
        void snapshot.closed.then(() => this.#close());
        return { path: directory, files, snapshot };
      }
      await setTimeout(PIN_RETRY_MS);
    }
    throw new Error(`LevelDB was committing a compaction in ${PIN_ATTEMPTS_MAX} attempts`);
  }

  /**
   * Returns a snapshot whose iterators keep the manifest's tables on disk; `undefined` if LevelDB
   * uses other tables. It appends an edit to the manifest before it applies it, and each edit of
   * the tables changes their number in some level.
   */
  async #pinTables(takeSnapshot: () => LevelSnapshot): Promise<LevelSnapshot | undefined> {
    const { tables } = this.#deps;
    const database = this.#deps.database as unknown as { getProperty(name: string): string };
    const { end } = tables.manifest;
    const counts = new Array<number>(LEVELS).fill(0);
    for (const { level } of tables.manifest.tables.values()) (counts[level] as number)++;
    const isApplied = counts.every(
      (count, level) => database.getProperty(`leveldb.num-files-at-level${level}`) === `${count}`,
    );
    if (!isApplied) return undefined;
    const snapshot = takeSnapshot();
    let isPinned = false;
    try {
      await snapshot.pin();
      await tables.update();
      isPinned = tables.manifest.end === end;
      return isPinned ? snapshot : undefined;
    } finally {
      if (!isPinned) await snapshot.close();
    }
  }

  async #openLogs(): Promise<readonly CheckpointFile[]> {
    const logs: CheckpointFile[] = [];
    for (const name of await readdir(this.#deps.directory)) {
      if (!/^\d+\.log$/.test(name)) continue;
      try {
        logs.push(this.#file(name, (await (await this.#open(name)).stat()).size));
      } catch (error) {
        if (codeOf(error) !== "ENOENT") throw error;
      }
    }
    return logs;
  }

  #file(name: string, bytes: number): CheckpointFile {
    const { gate, directory } = this.#deps;
    const read = (offset: number, length: number): Promise<Uint8Array> =>
      gate
        .run(() => this.#read(name, offset, length))
        .catch((failure: unknown) => Promise.reject(toStorageError(failure, directory)));
    return { name, bytes, read };
  }

  async #read(name: string, offset: number, length: number): Promise<Uint8Array> {
    const file = await (this.#handles.get(name) ?? this.#openTable(name));
    const bytes = Buffer.allocUnsafeSlow(length);
    for (let filled = 0; filled < length;) {
      const { bytesRead } = await file.read(bytes, filled, length - filled, offset + filled);
      if (bytesRead === 0)
        throw new CorruptFileError("truncated", "unexpected end of file", {
          file: name,
          offset: offset + filled,
        });
      filled += bytesRead;
    }
    return bytes;
  }

  async #openTable(name: string): Promise<FileHandle> {
    if (this.#table !== undefined) await this.#closeFile(this.#table);
    this.#table = name;
    return this.#open(name).catch((failure: unknown) => {
      // An engine that was closed no longer pins its tables.
      const isPinned = !this.#isClosed && this.#deps.database.status === "open";
      throw codeOf(failure) === "ENOENT" && isPinned ? this.#missing(name) : failure;
    });
  }

  async #open(name: string): Promise<FileHandle> {
    if (this.#isClosed) throw new Error("the checkpoint is closed");
    const opening = open(join(this.#deps.directory, name), "r");
    this.#handles.set(name, opening);
    opening.catch(() => this.#handles.delete(name));
    return opening;
  }

  #missing(name: string): Error {
    return CorruptFileError.missing(join(this.#deps.directory, name));
  }

  async #closeFile(name: string): Promise<void> {
    const handle = this.#handles.get(name);
    this.#handles.delete(name);
    // Nothing was written, so a failure loses nothing.
    await handle?.then((file) => file.close()).catch(() => undefined);
  }

  async #close(): Promise<void> {
    this.#isClosed = true;
    for (const name of [...this.#handles.keys()]) await this.#closeFile(name);
  }
}
