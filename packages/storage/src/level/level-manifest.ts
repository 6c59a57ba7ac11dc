import { open, readFile } from "node:fs/promises";
import { join } from "node:path";
import { codeOf } from "@holdfast/base";
import { CorruptFileError } from "../files/corrupt-file-error.ts";
import { BLOCK_BYTES, ENDS_RECORD, HEADER_BYTES, recordsOf } from "./level-logs.ts";
import { type ManifestTable, VersionEdit } from "./version-edit.ts";

/** The size of one read. A manifest grows with each compaction until LevelDB opens again. */
const STEP_BYTES = 4 * BLOCK_BYTES;
const CURRENT = /^(MANIFEST-\d+)\n$/;

/**
 * The files of a LevelDB directory that contain its rows.
 *
 * Ignores a corrupted end of the manifest, as LevelDB does. The caller compares the result with the
 * files to find out whether the corruption was only an incomplete write.
 */
export class LevelManifest {
  /** By their numbers. */
  readonly tables: Map<number, ManifestTable> = new Map();
  /** The oldest log with rows that are in no table; 0 if there was none yet. */
  log = 0;
  /** The end of the last complete edit. */
  end = 0;
  readonly name: string;
  readonly #path: string;

  private constructor(directory: string, name: string) {
    this.name = name;
    this.#path = join(directory, name);
  }

  /**
   * Returns `undefined` if the directory contains no database yet.
   *
   * @throws {CorruptFileError} or the system's error.
   */
  static async read(directory: string): Promise<LevelManifest | undefined> {
    const current = await textIfThere(join(directory, "CURRENT"));
    if (current === undefined) return undefined;
    const name = CURRENT.exec(current)?.[1];
    if (name === undefined)
      throw new CorruptFileError("malformed", "it does not reference a manifest", {
        file: join(directory, "CURRENT"),
      });
    const manifest = new LevelManifest(directory, name);
    await manifest.update().catch((failure: unknown) => {
      if (codeOf(failure) !== "ENOENT") throw failure;
      throw new CorruptFileError("missing", "CURRENT references this file, but it is missing", {
        file: join(directory, name),
      });
    });
    return manifest;
  }

  /**
   * Reads the edits that LevelDB has appended since the last call. LevelDB begins a new manifest
   * only when it opens. Calls do not overlap.
   */
  async update(): Promise<void> {
    let edit = new VersionEdit();
    for await (const { bytes, type, end } of recordsFrom(this.#path, this.end)) {
      edit.push(bytes, ENDS_RECORD.has(type));
      if (!ENDS_RECORD.has(type)) continue;
      for (const number of edit.deleted) this.tables.delete(number);
      for (const table of edit.added) this.tables.set(table.number, table);
      this.log = edit.log ?? this.log;
      this.end = end;
      edit = new VersionEdit();
    }
  }
}

/** Ends before the first corrupted record. The bytes of a record are valid until the next one. */
async function* recordsFrom(path: string, from: number) {
  const file = await open(path, "r");
  try {
    const { size } = await file.stat();
    const start = from - (from % BLOCK_BYTES);
    const step = new Uint8Array(Math.max(0, Math.min(STEP_BYTES, size - start)));
    for (let offset = start; offset < size; offset += STEP_BYTES) {
      const { bytesRead } = await file.read(step, 0, step.length, offset);
      for (const { at, end, type, isGood } of recordsOf(step.subarray(0, bytesRead))) {
        if (offset + at < from) continue;
        if (!isGood) return;
        yield { bytes: step.subarray(at + HEADER_BYTES, end), type, end: offset + end };
      }
      if (bytesRead < STEP_BYTES) return;
    }
  } finally {
    await file.close();
  }
}

async function textIfThere(path: string): Promise<string | undefined> {
  return readFile(path, "latin1").catch((failure: unknown) => {
    if (codeOf(failure) === "ENOENT") return undefined;
    throw failure;
  });
}
