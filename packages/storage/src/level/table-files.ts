import { close, closeSync, openSync, readSync } from "node:fs";
import { descriptorShares } from "@holdfast/base/node";
import { DiskWaits } from "../disk-waits.ts";
import { CorruptFileError } from "../files/corrupt-file-error.ts";

/** Maximum number of open tables in a process. Further ones are opened for each read. */
export const OPEN_TABLES_MAX: number = descriptorShares().tables;
/**
 * The time after which all tables are closed, in ms. An open file keeps its disk space after
 * LevelDB has removed it.
 */
export const OPEN_TABLE_MS = 1_000;

/**
 * Reads table files synchronously. Opening a file costs twice as much as reading a block, so this
 * class keeps files open for a moment.
 */
export class TableFiles {
  /** The open-file limit is per process, so all instances share this count. */
  static #openInProcess = 0;
  readonly waits: DiskWaits = new DiskWaits();
  readonly #open = new Map<string, number>();
  #timer: NodeJS.Timeout | undefined;

  /**
   * Fills `bytes` from `offset` on.
   *
   * @throws {CorruptFileError} if the file is too short, or the
   * system's error.
   */
  read(path: string, offset: number, bytes: Uint8Array): void {
    const count = this.waits.timed(() => {
      const file = this.#open.get(path) ?? this.#openFile(path);
      try {
        return readSync(file, bytes, 0, bytes.length, offset);
      } finally {
        if (!this.#open.has(path)) closeSync(file);
      }
    });
    if (count < bytes.length) {
      throw new CorruptFileError("truncated", "the table has a truncated block", {
        file: path,
        offset,
      });
    }
  }

  closeAll(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    // Closing a removed file frees its blocks, which can wait for the disk. Nothing was written, so
    // no error matters.
    for (const file of this.#open.values()) close(file, () => undefined);
    TableFiles.#openInProcess -= this.#open.size;
    this.#open.clear();
  }

  #openFile(path: string): number {
    const file = openSync(path, "r");
    if (TableFiles.#openInProcess < OPEN_TABLES_MAX) {
      TableFiles.#openInProcess++;
      this.#open.set(path, file);
    }
    this.#timer ??= setTimeout(() => this.closeAll(), OPEN_TABLE_MS).unref();
    return file;
  }
}
