import { crc32c, type Revision } from "@holdfast/base";
import type { Files } from "./files.ts";

/** A replica had reached `revision` by `wallMs`, in ms since 1970. */
export interface RevisionTime {
  readonly wallMs: number;
  readonly revision: Revision;
}

const FILE = "revision-times";
const FILE_BYTES_MAX: number = 64 * 1024;
/** Two 64-bit numbers, then their checksum. */
const FIELDS_BYTES = 16;
const RECORD_BYTES: number = FIELDS_BYTES + 4;

/**
 * The file that tells a restarted replica how old its history is (decision 15). It needs no sync:
 * each record is true by itself, and a lost one only keeps history longer.
 */
export class RevisionTimes {
  readonly #files: Files;

  constructor(files: Files) {
    this.#files = files;
  }

  /** Returns the intact records, oldest first. */
  async read(): Promise<readonly RevisionTime[]> {
    if (!(await this.#files.list("")).includes(FILE)) return [];
    const file = await this.#files.open(FILE, { create: false, durableWrites: false });
    const bytes = await file.readAt(0, FILE_BYTES_MAX).finally(() => file.close());
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
    const records: RevisionTime[] = [];
    for (let at = 0; at + RECORD_BYTES <= bytes.length; at += RECORD_BYTES) {
      if (view.getUint32(at + FIELDS_BYTES) === checksumAt(bytes, at))
        records.push({ wallMs: view.getFloat64(at), revision: view.getFloat64(at + 8) });
    }
    return records.sort((a, b) => a.wallMs - b.wallMs);
  }

  /** Replaces the records. Calls must not overlap. */
  async write(records: readonly RevisionTime[]): Promise<void> {
    const bytes = new Uint8Array(records.length * RECORD_BYTES);
    const view = new DataView(bytes.buffer);
    for (const [position, { wallMs, revision }] of records.entries()) {
      const at = position * RECORD_BYTES;
      view.setFloat64(at, wallMs);
      view.setFloat64(at + 8, revision);
      view.setUint32(at + FIELDS_BYTES, checksumAt(bytes, at));
    }
    const file = await this.#files.open(FILE, { create: true, durableWrites: false });
    try {
      await file.writeAt(0, bytes);
      await file.truncate(bytes.length);
    } finally {
      await file.close();
    }
  }
}

function checksumAt(bytes: Uint8Array, at: number): number {
  return crc32c(bytes.subarray(at, at + FIELDS_BYTES));
}
