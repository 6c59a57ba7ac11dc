import { Level } from "level";
import { toOpeningError } from "./level-errors.ts";
import { checkLevelFiles } from "./level-files.ts";
import { loadSnappy } from "./snappy.ts";

const BATCH_ROWS = 1000;
const EMPTY = Buffer.alloc(0);

/** A LevelDB directory whose rows need not have the format of an engine. Opening changes it. */
export class RawDatabase {
  readonly #level: Level<Buffer, Buffer>;

  private constructor(level: Level<Buffer, Buffer>) {
    this.#level = level;
  }

  /** @throws DirectoryLockedError, StateCorruptError, DiskFullError, FilesUnusableError */
  static async open(directory: string): Promise<RawDatabase> {
    loadSnappy();
    try {
      await checkLevelFiles(directory);
      const options = { keyEncoding: "buffer", valueEncoding: "buffer" };
      const level = new Level<Buffer, Buffer>(directory, options);
      await level.open();
      return new RawDatabase(level);
    } catch (error) {
      throw toOpeningError(error, directory);
    }
  }

  get(key: Buffer): Promise<Buffer | undefined> {
    return this.#level.get(key);
  }

  /** Yields all rows as they are stored, except the one with the empty key. */
  async *rows(): AsyncGenerator<readonly (readonly [key: Buffer, value: Buffer])[]> {
    // The iterators of `classic-level` need a database with a row.
    if ((await this.get(EMPTY)) === undefined) await this.#level.put(EMPTY, EMPTY);
    const iterator = this.#level.iterator({ gte: Buffer.of(0) });
    while (true) {
      const rows = await iterator.nextv(BATCH_ROWS);
      if (rows.length === 0) return;
      yield rows;
    }
  }

  /** Also ends the iterations. */
  close(): Promise<void> {
    return this.#level.close();
  }
}
