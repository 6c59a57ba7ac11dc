import { createHash, randomUUID } from "node:crypto";
import { type FileHandle, open, rm } from "node:fs/promises";
import { messageOf, renameDurably } from "@holdfast/protocol/runtime";
import { malformedResponseError, RequestError, rejected } from "../core/base/request-error.ts";

/** Writes snapshots to a new file. All file errors have the code `FILE_UNUSABLE`. */
export class SnapshotFileWriter {
  readonly #path: string;
  readonly #file: FileHandle;
  #size = 0;

  private constructor(path: string, file: FileHandle) {
    this.#path = path;
    this.#file = file;
  }

  /** Resolves when what `fill` has written is durable. */
  static async write<Result>(
    path: string,
    fill: (writer: SnapshotFileWriter) => Promise<Result>,
  ): Promise<Result> {
    // Another user may have created this file in a shared directory, and could read it.
    await onDisk(path, rm(path, { force: true }));
    const file = await onDisk(path, open(path, "ax", 0o600));
    try {
      const result = await fill(new SnapshotFileWriter(path, file));
      await onDisk(path, file.sync());
      return result;
    } finally {
      await file.close();
    }
  }

  async append(bytes: Uint8Array): Promise<void> {
    await onDisk(this.#path, this.#file.writeFile(bytes));
    this.#size += bytes.length;
  }

  /** Appends a whole snapshot or nothing, and returns its size. Its last part is its SHA-256. */
  async appendSnapshot(parts: AsyncIterable<Uint8Array>): Promise<number> {
    const start = this.#size;
    const hash = createHash("sha256");
    let last: Uint8Array = new Uint8Array();
    try {
      for await (const part of parts) {
        await this.append(part);
        hash.update(last);
        last = Buffer.from(part);
      }
      if (hash.digest().equals(last)) return this.#size - start;
      throw malformedResponseError("a snapshot with a hash mismatch", undefined);
    } catch (error) {
      await onDisk(this.#path, this.#file.truncate(start));
      this.#size = start;
      throw error;
    }
  }
}

/** Replaces the file at `path` atomically, or leaves it unchanged. Calls may overlap. */
export async function saveFile(
  path: string,
  fill: (writer: SnapshotFileWriter) => Promise<unknown>,
): Promise<void> {
  const unfinished = `${path}.${randomUUID().slice(0, 8)}.part`;
  try {
    await SnapshotFileWriter.write(unfinished, fill);
    await onDisk(path, renameDurably(unfinished, path));
  } finally {
    await rm(unfinished, { force: true }).catch(() => undefined);
  }
}

function onDisk<Result>(path: string, work: Promise<Result>): Promise<Result> {
  return work.catch((cause: unknown) => {
    throw new RequestError({ ...rejected("FILE_UNUSABLE", `${path}: ${messageOf(cause)}`), cause });
  });
}
