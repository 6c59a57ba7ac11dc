import { closeSync, fstatSync, openSync, statSync } from "node:fs";
import { join } from "node:path";
import { DirectoryInUseError } from "./directory-lock.ts";

/**
 * Detects a second writer that no lock has kept out. Each writer
 * first opens the LevelDB with the identity, and LevelDB then replaces its file `CURRENT`.
 */
export class WriterCheck {
  readonly #directory: string;
  readonly #file: string;
  /** While it is open, no other file gets its inode. */
  readonly #descriptor: number;
  readonly #inode: number;
  #isOpen = true;
  #isReplaced = false;

  /** Call this after `lockDirectory`. */
  constructor(directory: string) {
    this.#directory = directory;
    this.#file = join(directory, "store", "CURRENT");
    this.#descriptor = openSync(this.#file, "r");
    this.#inode = fstatSync(this.#descriptor).ino;
  }

  /** @throws DirectoryInUseError */
  check(): void {
    if (!this.#isOpen) return;
    // A missing file is corruption, which the node can repair.
    const inode = statSync(this.#file, { throwIfNoEntry: false })?.ino ?? this.#inode;
    this.#isReplaced ||= inode !== this.#inode;
    if (!this.#isReplaced) return;
    throw new DirectoryInUseError(
      `another process has opened or replaced ${this.#directory}, so this store has stopped writing: stop one of the two, and restart the other`,
    );
  }

  close(): void {
    this.#isOpen = false;
    closeSync(this.#descriptor);
  }
}
