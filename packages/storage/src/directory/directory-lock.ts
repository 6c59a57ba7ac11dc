import { readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { HoldfastError } from "@holdfast/base";
import { RESERVED_SPACE_PATH } from "../disk-space/reserved-space.ts";
import type { Engine } from "../engine.ts";
import { openLevelEngine } from "../level/level-engine.ts";
import { DirectoryLockedError, DiskFullError } from "../storage-errors.ts";

/** Another process uses the directory. */
export class DirectoryInUseError extends HoldfastError {
  readonly code = "DIRECTORY_IN_USE";
  readonly outcome = "not-applied";
}

export const PID_FILE = "holdfast.pid";
const MIB = 1024 * 1024;

/**
 * Opens the small LevelDB whose lock file locks the directory. LevelDB writes while it opens, so on
 * a full disk this function releases the reserved space and tries again.
 *
 * @throws DirectoryInUseError, StateCorruptError, DiskFullError
 */
export async function lockDirectory(path: string): Promise<Engine> {
  try {
    return await openStore(path);
  } catch (error) {
    if (error instanceof DirectoryLockedError) throw await inUse(path, error);
    if (!(error instanceof DiskFullError)) throw error;
    await rm(join(path, RESERVED_SPACE_PATH), { force: true });
    return openStore(path);
  }
}

/**
 * The development build 69c6e134 takes a placeholder row for corruption, and replaces the node's
 * data with that of its peers. Without one, it cannot read the identity, and exits.
 */
function openStore(path: string): Promise<Engine> {
  const options = { cacheSize: MIB, writeBufferSize: MIB, isScanned: false };
  return openLevelEngine(join(path, "store"), options);
}

export async function inUse(path: string, cause: unknown): Promise<DirectoryInUseError> {
  const pid = await readFile(join(path, PID_FILE), "utf8").catch(() => "");
  const holder = pid.trim() === "" ? "another process" : `process ${pid.trim()}`;
  return new DirectoryInUseError(
    `${path} is in use by ${holder}: only one node can use a directory at a time`,
    { cause },
  );
}
