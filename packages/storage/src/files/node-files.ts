import * as fs from "node:fs";
import { mkdir, readdir, rename, rm, unlink } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { codeOf } from "@holdfast/base";
import { PLATFORM } from "@holdfast/base/node";
import type { Files, OpenOptions, StoreFile } from "../files.ts";
import { DiskFullError, StateCorruptError, spaceLimitOf } from "../storage-errors.ts";
import { CorruptFileError } from "./corrupt-file-error.ts";
import type { DescriptorCache } from "./descriptor-cache.ts";
import { explainIfUnusable } from "./files-unusable.ts";
import { Volume } from "./volume.ts";

/**
 * The real file system below `rootDirectory`.
 *
 * Reads and writes use the callbacks of `node:fs`, which are measurably faster than its promises.
 * Any lack of disk space rejects with {@link DiskFullError}.
 *
 * @param checkWriter Runs before and after each write, and throws to fail it.
 * @param cache Bounds the open descriptors. Only for files that are never renamed.
 */
export function nodeFiles(
  rootDirectory: string,
  checkWriter?: () => void,
  cache?: DescriptorCache,
): Files {
  const at = (path: string): string => join(rootDirectory, path);
  const volume = new Volume(rootDirectory);
  return {
    durability:
      PLATFORM.writeThroughFlag === 0
        ? `write + fdatasync${PLATFORM.needsFullFsync ? " (F_FULLFSYNC)" : ""}`
        : "O_DSYNC",
    list: (directory) =>
      readdir(at(directory)).catch((cause) => emptyIfMissing(cause, at(directory))),
    makeDirectory: async (directory) => {
      await mkdir(at(directory), { recursive: true }).catch((cause) => fail(cause, at(directory)));
    },
    open: (path, options) => openNodeFile(at(path), options, checkWriter, cache),
    rename: (from, to) => rename(at(from), at(to)).catch((cause) => fail(cause, at(to))),
    unlink: (path) => unlink(at(path)).catch(ignoreMissing),
    // Windows fails this while a file is open, such as a table that a recent read has used.
    removeDirectory: (directory) =>
      rm(at(directory), { recursive: true, force: true, maxRetries: 5 }),
    syncDirectory: (directory) => syncDirectory(at(directory)),
    freeBytes: async () => (await volume.size())?.freeBytes,
  };
}

async function openNodeFile(
  path: string,
  options: OpenOptions,
  checkWriter?: () => void,
  cache?: DescriptorCache,
): Promise<StoreFile> {
  const through = options.durableWrites ? PLATFORM.writeThroughFlag : 0;
  const flags = fs.constants.O_RDWR | (options.create ? fs.constants.O_CREAT : 0) | through;
  const descriptor = await new Promise<number>((resolve, reject) => {
    fs.open(path, flags, 0o600, (cause, opened) =>
      cause === null ? resolve(opened) : reject(toStorageError(cause, path)),
    );
  });
  const fileOf = (opened: number) =>
    new NodeFile(path, opened, options.durableWrites && through === 0, {
      partBytesMax: options.partBytesMax,
      checkWriter,
    });
  const file = fileOf(descriptor);
  return cache?.wrap(file, () => fileOf(reopen(path, flags))) ?? file;
}

function reopen(path: string, flags: number): number {
  try {
    return fs.openSync(path, flags & ~fs.constants.O_CREAT);
  } catch (error) {
    if (codeOf(error) !== "ENOENT") throw explainIfUnusable(error, path);
    throw new StateCorruptError(dirname(path), { cause: CorruptFileError.missing(basename(path)) });
  }
}

interface WriteOptions {
  readonly partBytesMax?: number | undefined;
  readonly checkWriter?: (() => void) | undefined;
}

class NodeFile implements StoreFile {
  readonly name: string;
  readonly #descriptor: number;
  readonly #syncAfterWrite: boolean;
  readonly #partBytesMax: number;
  readonly #checkWriter: (() => void) | undefined;
  #closing: Promise<void> | undefined;

  constructor(
    path: string,
    descriptor: number,
    syncAfterWrite: boolean,
    { partBytesMax = Number.POSITIVE_INFINITY, checkWriter }: WriteOptions = {},
  ) {
    this.name = path;
    this.#descriptor = descriptor;
    this.#syncAfterWrite = syncAfterWrite;
    this.#partBytesMax = partBytesMax;
    this.#checkWriter = checkWriter;
  }

  async size(): Promise<number> {
    return new Promise((resolve, reject) => {
      fs.fstat(this.#descriptor, (cause, stats) =>
        cause === null ? resolve(stats.size) : reject(toStorageError(cause, this.name)),
      );
    });
  }

  async readAt(offset: number, length: number, scratch?: Uint8Array): Promise<Uint8Array> {
    const bytes = scratch?.subarray(0, length) ?? unfilledBytes(length);
    let filled = 0;
    while (filled < length) {
      const read = await this.#readOnce(bytes, filled, offset + filled);
      if (read === 0) break;
      filled += read;
    }
    return bytes.subarray(0, filled);
  }

  readAtSync(offset: number, length: number, scratch?: Uint8Array): Uint8Array {
    const bytes = scratch ?? unfilledBytes(length);
    let filled = 0;
    try {
      for (let read = 1; filled < length && read > 0; filled += read)
        read = fs.readSync(this.#descriptor, bytes, filled, length - filled, offset + filled);
    } catch (cause) {
      fail(cause as NodeJS.ErrnoException, this.name);
    }
    return bytes.subarray(0, filled);
  }

  async writeAt(offset: number, bytes: Uint8Array): Promise<void> {
    this.#checkWriter?.();
    let written = 0;
    while (written < bytes.length) {
      written += await this.#writeOnce(bytes, written, offset + written);
    }
    if (this.#syncAfterWrite) await this.sync();
    // A writer that has begun meanwhile may not have read these bytes.
    this.#checkWriter?.();
  }

  truncate(size: number): Promise<void> {
    return this.#settle((done) => fs.ftruncate(this.#descriptor, size, done));
  }

  sync(): Promise<void> {
    const sync = PLATFORM.needsFullFsync ? fs.fsync : fs.fdatasync;
    return this.#settle((done) => sync(this.#descriptor, done));
  }

  close(): Promise<void> {
    this.#closing ??= this.#settle((done) => fs.close(this.#descriptor, done));
    return this.#closing;
  }

  closeSync(): void {
    fs.closeSync(this.#descriptor);
  }

  #readOnce(bytes: Uint8Array, from: number, offset: number): Promise<number> {
    return new Promise((resolve, reject) => {
      fs.read(this.#descriptor, bytes, from, bytes.length - from, offset, (cause, read) =>
        cause === null ? resolve(read) : reject(toStorageError(cause, this.name)),
      );
    });
  }

  #writeOnce(bytes: Uint8Array, from: number, offset: number): Promise<number> {
    const length = Math.min(bytes.length - from, this.#partBytesMax);
    return new Promise((resolve, reject) => {
      fs.write(this.#descriptor, bytes, from, length, offset, (cause, written) =>
        cause === null ? resolve(written) : reject(toStorageError(cause, this.name)),
      );
    });
  }

  #settle(start: (done: (cause: NodeJS.ErrnoException | null) => void) => void): Promise<void> {
    return new Promise((resolve, reject) => {
      start((cause) => (cause ? reject(toStorageError(cause, this.name)) : resolve()));
    });
  }
}

/** A plain array, because `slice` of a `Buffer` makes no copy. */
function unfilledBytes(length: number): Uint8Array {
  return new Uint8Array(Buffer.allocUnsafeSlow(length).buffer);
}

async function syncDirectory(path: string): Promise<void> {
  if (!PLATFORM.syncsDirectories) return;
  const directory = await new Promise<number>((resolve, reject) => {
    fs.open(path, fs.constants.O_RDONLY, (cause, opened) =>
      cause === null ? resolve(opened) : reject(toStorageError(cause, path)),
    );
  });
  const file = new NodeFile(path, directory, false);
  try {
    await new Promise<void>((resolve, reject) => {
      fs.fsync(directory, (cause) => (cause ? reject(toStorageError(cause, path)) : resolve()));
    });
  } finally {
    await file.close();
  }
}

function toStorageError(cause: NodeJS.ErrnoException, path: string): unknown {
  return spaceLimitOf(cause) === undefined
    ? explainIfUnusable(cause, path)
    : new DiskFullError(path, { cause });
}

function fail(cause: NodeJS.ErrnoException, path: string): never {
  throw toStorageError(cause, path);
}

function emptyIfMissing(cause: NodeJS.ErrnoException, path: string): readonly string[] {
  if (cause.code === "ENOENT") return [];
  throw toStorageError(cause, path);
}

function ignoreMissing(cause: NodeJS.ErrnoException): void {
  if (cause.code !== "ENOENT") throw cause;
}
