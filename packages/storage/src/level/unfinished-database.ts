import { readdir, readFile, rm, stat } from "node:fs/promises";
import { join } from "node:path";
import { syncParentDirectory } from "@holdfast/base/node";
import { LevelManifest } from "./level-manifest.ts";

/** LevelDB replaces this manifest before its first open returns, and so before any write. */
const INITIAL_CURRENT = "MANIFEST-000001\n";
const DATA_FILE = /^\d+\.(log|ldb|sst|values)$/;

/**
 * Lets LevelDB recreate a database whose creation was interrupted by a power cut. LevelDB 1.20
 * points `CURRENT` at its first manifest without syncing it, and then reports corruption forever.
 * A directory with even one byte of data is left alone.
 */
export async function resetUnfinishedDatabase(directory: string): Promise<void> {
  const current = join(directory, "CURRENT");
  // `checkLevelFiles` reports an unreadable file.
  if ((await readFile(current, "latin1").catch(() => "")) !== INITIAL_CURRENT) return;
  // We hold no lock yet. A process that is creating the database right now has a valid manifest.
  if ((await LevelManifest.read(directory))?.end !== 0) return;
  const names = (await readdir(directory)).filter((name) => DATA_FILE.test(name));
  const paths = names.map((name) => join(directory, name));
  for (const path of paths) if ((await stat(path)).size > 0) return;
  // `CURRENT` goes last, because a log without it counts as corruption.
  for (const path of [...paths, current]) {
    await rm(path);
    await syncParentDirectory(path);
  }
}
