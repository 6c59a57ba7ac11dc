import { join } from "node:path";
import { LevelBytes } from "./level-bytes.ts";
import { fileName } from "./level-files.ts";
import { FOOTER_BYTES, readFooter, SNAPPY } from "./level-table.ts";
import type { TableFiles } from "./table-files.ts";
import type { ManifestTable } from "./version-edit.ts";

/** The memory budget covers this much for each table, which keys of ordinary length never reach. */
const ORDINARY = { boundaryBytes: 2 * 1024, indexBytes: 512 * 1024 };
/** A compressed block begins with its length, as a varint. */
const LENGTH_BYTES_MAX = 5;

/**
 * Measures the memory that long keys take in LevelDB, which has no limit for it (decision 16).
 * LevelDB keeps the first and the last key of each table. It also keeps the index of each open
 * table, which holds nearly all of each long key that shares a prefix with its neighbor.
 */
export class TableKeyMemory {
  bytes = 0;
  readonly #directory: string;
  readonly #files: TableFiles;
  readonly #measured = new WeakMap<ManifestTable, number>();

  constructor(directory: string, files: TableFiles) {
    this.#directory = directory;
    this.#files = files;
  }

  /** Reads a few bytes of each new table synchronously. */
  update(tables: Iterable<ManifestTable>): void {
    this.bytes = 0;
    for (const table of tables) this.bytes += this.#measured.get(table) ?? this.#measure(table);
  }

  #measure(table: ManifestTable): number {
    const boundaries = Math.max(0, table.boundaryBytes - ORDINARY.boundaryBytes);
    try {
      const bytes = boundaries + Math.max(0, this.#indexBytes(table) - ORDINARY.indexBytes);
      this.#measured.set(table, bytes);
      return bytes;
    } catch {
      // Usually a compaction has removed the table. The table check reports corruption.
      return boundaries;
    }
  }

  #indexBytes({ number, bytes: size }: ManifestTable): number {
    const path = join(this.#directory, fileName(number, "ldb"));
    const read = (offset: number, length: number): Uint8Array => {
      const bytes = new Uint8Array(length);
      this.#files.read(path, offset, bytes);
      return bytes;
    };
    const footerAt = size - FOOTER_BYTES;
    const { index } = readFooter(path, read(footerAt, FOOTER_BYTES), footerAt);
    if (read(index.offset + index.size, 1)[0] !== SNAPPY) return index.size;
    return new LevelBytes(read(index.offset, LENGTH_BYTES_MAX)).varint();
  }
}
