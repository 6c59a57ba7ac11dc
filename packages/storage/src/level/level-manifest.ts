import { open, readFile } from "node:fs/promises";
import { join } from "node:path";
import { type ByteString, codeOf, toByteString } from "@holdfast/base";
import { LevelBytes } from "./level-bytes.ts";
import { BLOCK_BYTES, HEADER_BYTES, recordsOf } from "./level-logs.ts";

/** A table that LevelDB uses. It is complete and never changes. */
export interface ManifestTable {
  readonly number: number;
  readonly level: number;
  readonly bytes: number;
  /** Its first and its last key. */
  readonly smallest: ByteString;
  readonly largest: ByteString;
}

/** LevelDB appends a sequence number and a type to each key. */
export const KEY_TRAILER_BYTES = 8;

// The fields of a version edit (LevelDB's version_edit.cc).
const COMPARATOR = 1;
const LOG_NUMBER = 2;
const NEXT_FILE_NUMBER = 3;
const LAST_SEQUENCE = 4;
const COMPACT_POINTER = 5;
const DELETED_FILE = 6;
const NEW_FILE = 7;
const PREVIOUS_LOG_NUMBER = 9;

const CURRENT = /^(MANIFEST-\d+)\n$/;

/**
 * The files of a LevelDB directory that contain its rows.
 *
 * Ignores a damaged end of the manifest, as LevelDB does. The caller compares the result with the
 * files to find out whether the damage was only an incomplete write.
 */
export class LevelManifest {
  /** By their numbers. */
  readonly tables: Map<number, ManifestTable> = new Map();
  /** The oldest log with rows that are in no table; 0 if there was none yet. */
  log = 0;
  readonly #path: string;
  /** The end of the last complete edit. */
  #end = 0;

  private constructor(path: string) {
    this.#path = path;
  }

  /**
   * Returns `undefined` if the directory contains no database yet.
   *
   * @throws {Error} with a message that begins with "corruption", or the system's error.
   */
  static async read(directory: string): Promise<LevelManifest | undefined> {
    const current = await textIfThere(join(directory, "CURRENT"));
    if (current === undefined) return undefined;
    const name = CURRENT.exec(current)?.[1];
    if (name === undefined) throw new Error(`corruption: ${directory}/CURRENT names no manifest`);
    const manifest = new LevelManifest(join(directory, name));
    await manifest.update().catch((failure: unknown) => {
      if (codeOf(failure) !== "ENOENT") throw failure;
      throw new Error(`corruption: ${directory}/CURRENT names ${name}, which does not exist`);
    });
    return manifest;
  }

  /**
   * Reads the edits that LevelDB has appended since the last call, and returns whether there were
   * any. LevelDB begins a new manifest only when it opens. Calls do not overlap.
   */
  async update(): Promise<boolean> {
    const before = this.#end;
    const start = before - (before % BLOCK_BYTES);
    const bytes = await readFrom(this.#path, start);
    let parts: Uint8Array[] = [];
    for (const { at, end, type, isGood } of recordsOf(bytes)) {
      if (start + at < before) continue;
      if (!isGood) break;
      parts.push(bytes.subarray(at + HEADER_BYTES, end));
      const isComplete = type === 1 || type === 4;
      if (!isComplete) continue;
      this.log = applyEdit(new LevelBytes(Buffer.concat(parts)), this.tables) ?? this.log;
      this.#end = start + end;
      parts = [];
    }
    return this.#end > before;
  }
}

async function readFrom(path: string, start: number): Promise<Uint8Array> {
  const file = await open(path, "r");
  try {
    const bytes = new Uint8Array(Math.max(0, (await file.stat()).size - start));
    const { bytesRead } = await file.read(bytes, 0, bytes.length, start);
    return bytes.subarray(0, bytesRead);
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

/** Returns the edit's log number, if it has one. */
function applyEdit(edit: LevelBytes, tables: Map<number, ManifestTable>): number | undefined {
  let log: number | undefined;
  while (!edit.isAtEnd) {
    const field = edit.varint();
    switch (field) {
      case COMPARATOR:
        edit.string();
        break;
      case LOG_NUMBER:
        log = edit.varint();
        break;
      case NEXT_FILE_NUMBER:
      case LAST_SEQUENCE:
      case PREVIOUS_LOG_NUMBER:
        edit.varint();
        break;
      case COMPACT_POINTER:
        edit.varint();
        edit.string();
        break;
      case DELETED_FILE:
        edit.varint();
        tables.delete(edit.varint());
        break;
      case NEW_FILE: {
        const level = edit.varint();
        const number = edit.varint();
        const bytes = edit.varint();
        tables.set(number, { number, level, bytes, smallest: keyIn(edit), largest: keyIn(edit) });
        break;
      }
      default:
        throw new Error(`corruption: a manifest has an unknown field ${field}`);
    }
  }
  return log;
}

function keyIn(edit: LevelBytes): ByteString {
  return toByteString(edit.string().subarray(0, -KEY_TRAILER_BYTES));
}
