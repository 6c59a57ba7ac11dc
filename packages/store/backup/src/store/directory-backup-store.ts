import { randomUUID } from "node:crypto";
import { chown, mkdir, open, readdir, rename, rm, stat } from "node:fs/promises";
import { dirname, join, resolve } from "node:path";
import { codeOf, HoldfastError, messageOf, Semaphore } from "@holdfast/base";
import { nodeFiles } from "@holdfast/storage";
import {
  BackupObjectMissingError,
  type BackupStore,
  BackupTargetError,
  type ObjectContent,
} from "./backup-store.ts";

/** The suffix of a file until it is complete. */
const UNFINISHED = ".part";
/** Other programs may have files with the same suffix in the directory. */
const UNFINISHED_NAME = /\.[0-9a-f-]{36}\.part$/;
const NAME_PART = /^[a-z\d][\w.-]*$/i;
/** A process that has not written to its unfinished file for this time has ended, in ms. */
const ABANDONED_MS = 24 * 3_600_000;
const READ_BYTES = 64 * 1024;
/**
 * Calls of the file system that the backups of all keyspaces make at a time. If a share hangs, each
 * keeps one of the four threads that the log needs too.
 */
const CALLS_AT_ONCE = 2;

const calls = new Semaphore(CALLS_AT_ONCE);

/** A node's durable record of how it has found a directory. */
export interface DirectoryUse {
  /** Returns `undefined` before the first use. */
  recorded(): { readonly isMountPoint: boolean } | undefined;
  record(isMountPoint: boolean): Promise<void>;
}

/**
 * Keeps backups as files in a directory, such as a network file system that all nodes mount. A
 * directory that has vanished is an error: if a share is not mounted, a new directory would be on
 * the node's own disk.
 */
export class DirectoryBackupStore implements BackupStore {
  readonly #root: string;
  readonly #use: DirectoryUse | undefined;

  /**
   * @param use lets the store create the directory until its first use. Default: the directory must
   * exist.
   */
  constructor(root: string, use?: DirectoryUse) {
    this.#root = resolve(root);
    this.#use = use;
  }

  async write(name: string, content: ObjectContent): Promise<void> {
    const path = join(this.#root, name);
    const unfinished = `${path}.${randomUUID()}${UNFINISHED}`;
    try {
      const file = await calls.run(async () => {
        await this.#checkRoot();
        await makeDirectory(dirname(path), this.#root);
        return open(unfinished, "wx", 0o600);
      });
      try {
        for await (const bytes of content) await calls.run(() => file.writeFile(bytes));
        await calls.run(() => file.sync());
      } finally {
        await calls.run(() => file.close());
      }
      await calls.run(async () => {
        await giveAway(unfinished, dirname(path));
        await rename(unfinished, path);
        await nodeFiles(dirname(path)).syncDirectory("");
      });
    } catch (error) {
      await calls.run(() => rm(unfinished, { force: true })).catch(() => undefined);
      throw explained(error, path);
    }
  }

  async *read(name: string): AsyncGenerator<Uint8Array> {
    const path = join(this.#root, name);
    try {
      yield* piecesOf(path);
    } catch (error) {
      if (codeOf(error) !== "ENOENT") throw explained(error, path);
      throw new BackupObjectMissingError(this.#root, name, { cause: error });
    }
  }

  async list(prefix: string): Promise<readonly string[]> {
    const directory = prefix.slice(0, prefix.lastIndexOf("/") + 1);
    const names: string[] = [];
    try {
      await calls.run(async () => {
        await this.#checkRoot();
        await this.#collect(directory, prefix, names);
      });
    } catch (error) {
      throw explained(error, join(this.#root, directory));
    }
    return names.sort();
  }

  async remove(name: string): Promise<void> {
    const path = join(this.#root, name);
    await calls
      .run(() => rm(path, { force: true }))
      .catch((failure: unknown) => {
        throw explained(failure, path);
      });
  }

  async #checkRoot(): Promise<void> {
    const root = this.#root;
    const before = this.#use?.recorded();
    if (this.#use !== undefined && before === undefined) await makeDirectory(root);
    const found = await stat(root).catch((failure: unknown) => {
      if (codeOf(failure) !== "ENOENT") throw failure;
      throw new BackupTargetError(`the directory ${root} does not exist`, { cause: failure });
    });
    if (!found.isDirectory()) throw new BackupTargetError(`${root} is not a directory`);
    const isMountPoint = found.dev !== (await stat(dirname(root))).dev;
    if (before?.isMountPoint && !isMountPoint)
      throw new BackupTargetError(
        `${root} is no longer mounted: mount it, or set another backup.target`,
      );
    if (before?.isMountPoint !== isMountPoint) await this.#use?.record(isMountPoint);
  }

  /**
   * Adds the names with `prefix` below `directory`, which is empty or ends with a slash. Deletes
   * abandoned files.
   */
  async #collect(directory: string, prefix: string, names: string[]): Promise<void> {
    const entries = await readdir(join(this.#root, directory), { withFileTypes: true }).catch(
      (failure: unknown) => {
        if (codeOf(failure) === "ENOENT") return [];
        throw failure;
      },
    );
    for (const entry of entries) {
      const name = `${directory}${entry.name}`;
      // Such as `lost+found`, which only root may read.
      if (!name.startsWith(prefix) || !NAME_PART.test(entry.name)) continue;
      if (entry.isDirectory()) await this.#collect(`${name}/`, prefix, names);
      else if (!UNFINISHED_NAME.test(name)) names.push(name);
      else await removeIfAbandoned(join(this.#root, name));
    }
  }
}

async function* piecesOf(path: string): AsyncGenerator<Uint8Array> {
  const file = await calls.run(() => open(path));
  try {
    for (;;) {
      const { buffer, bytesRead } = await calls.run(() => file.read(Buffer.alloc(READ_BYTES)));
      if (bytesRead === 0) return;
      yield buffer.subarray(0, bytesRead);
    }
  } finally {
    await calls.run(() => file.close());
  }
}

async function removeIfAbandoned(path: string): Promise<void> {
  const { mtimeMs } = await stat(path).catch(() => ({ mtimeMs: Number.POSITIVE_INFINITY }));
  // A restore may read from a directory that it cannot change.
  if (Date.now() - mtimeMs > ABANDONED_MS) await rm(path).catch(() => undefined);
}

/** Creates a directory and its parents below `root`, durably. */
async function makeDirectory(path: string, root?: string): Promise<void> {
  const parent = dirname(path);
  if (path === root || path === parent || (await stat(path).catch(() => undefined))) return;
  await makeDirectory(parent, root);
  await mkdir(path, { mode: 0o700 }).catch((failure: unknown) => {
    if (codeOf(failure) !== "EEXIST") throw failure;
  });
  await giveAway(path, parent);
  await nodeFiles(parent).syncDirectory("");
}

/**
 * What root has created gets the owner of `directory`: nodes that run as another user must be able
 * to use it.
 */
async function giveAway(path: string, directory: string): Promise<void> {
  if (process.getuid?.() !== 0) return;
  const { uid, gid } = await stat(directory);
  await chown(path, uid, gid);
}

function explained(failure: unknown, path: string): unknown {
  if (failure instanceof HoldfastError || codeOf(failure) === "") return failure;
  return new BackupTargetError(`${path}: ${messageOf(failure)}`, { cause: failure });
}
