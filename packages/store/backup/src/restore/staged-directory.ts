import { readdir, rename, rm, rmdir } from "node:fs/promises";
import { join, resolve } from "node:path";
import { codeOf, HoldfastError } from "@holdfast/base";
import {
  explainIfUnusable,
  hasNeverJoined,
  lockDirectory,
  makeDirectory,
  nodeFiles,
  RESTORING,
} from "@holdfast/storage";

/** Snapshots can be restored only to empty directories. */
export class DirectoryNotEmptyError extends HoldfastError {
  readonly code = "DIRECTORY_NOT_EMPTY";
  readonly outcome = "not-applied";
}

/**
 * What a directory may have before a restore: the directory of a new file system, and the files of
 * an interrupted restore.
 */
const NO_DATA: readonly string[] = ["lost+found", RESTORING];

/**
 * A node's directory during a restore. The new files are prepared inside it, because it may be a
 * mount point, which cannot be replaced. No node starts from the directory until {@link finish}.
 */
export class StagedDirectory {
  /** Where the new files are prepared. */
  readonly staging: string;
  readonly #path: string;
  readonly #moved: string[] = [];
  #existed = true;

  constructor(path: string) {
    this.#path = resolve(path);
    this.staging = join(this.#path, RESTORING);
  }

  /**
   * Returns the files of a node that has started without data. A restore replaces them.
   *
   * @throws DirectoryNotEmptyError, DirectoryInUseError, FilesUnusableError
   */
  async checkIsEmpty(): Promise<readonly string[]> {
    const names = await readdir(this.#path).catch((failure: unknown) => {
      if (codeOf(failure) !== "ENOENT") throw explainIfUnusable(failure, this.#path);
      this.#existed = false;
      return [];
    });
    const others = names.filter((name) => !NO_DATA.includes(name));
    if (others.length === 0 || (await hasNeverJoined(this.#path, others))) return others;
    throw new DirectoryNotEmptyError(
      `${this.#path} is not empty: a snapshot can be restored only to nodes without data. Choose another directory, or move its files aside and keep them: they may be newer than the snapshot`,
    );
  }

  /** @throws DirectoryInUseError if another restore is running, FilesUnusableError */
  async begin(): Promise<void> {
    await makeDirectory(this.staging);
    await (await lockDirectory(this.staging)).close();
    for (const name of await readdir(this.staging)) await remove(join(this.staging, name));
  }

  /** Moves the new files to their places, durably. */
  async fill(): Promise<void> {
    for (const name of await this.checkIsEmpty()) await remove(join(this.#path, name));
    for (const name of await readdir(this.staging)) {
      await rename(join(this.staging, name), join(this.#path, name));
      this.#moved.push(name);
    }
    await nodeFiles(this.#path).syncDirectory("");
  }

  async finish(): Promise<void> {
    await rmdir(this.staging);
    await nodeFiles(this.#path).syncDirectory("");
  }

  /** Deletes what the restore has created, and nothing else. */
  async discard(): Promise<void> {
    for (const name of [...this.#moved, RESTORING]) await remove(join(this.#path, name));
    if (!this.#existed) await rmdir(this.#path).catch(() => undefined);
  }
}

/** Whether a restore may fill this directory. @throws FilesUnusableError */
export function isEmptyDirectory(path: string): Promise<boolean> {
  return new StagedDirectory(path).checkIsEmpty().then(
    () => true,
    (failure) => (failure instanceof DirectoryNotEmptyError ? false : Promise.reject(failure)),
  );
}

function remove(path: string): Promise<void> {
  return rm(path, { recursive: true, force: true });
}
