import { closeSync, existsSync, fstatSync, openSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { DirectoryInUseError, explainIfUnusable, makeDirectory } from "@holdfast/storage";

const OPEN_FILES = "/dev/fd";

/**
 * Refuses a directory that a thread of this process uses, under whatever path. Returns the function
 * that ends the claim.
 *
 * LevelDB's lock keeps other processes out. But it is a POSIX lock, which a process loses when it
 * closes any descriptor of the file, and LevelDB does that when it refuses a second attempt. So a
 * claim is an open descriptor of another file: all threads see it, and it cannot outlive its
 * process. Windows has neither the list nor the problem.
 */
export async function claimDirectory(path: string): Promise<() => void> {
  await makeDirectory(path);
  let own: number;
  try {
    own = openSync(join(path, "embedded"), "a");
  } catch (failure) {
    throw explainIfUnusable(failure, path);
  }
  const file = fileOf(own);
  const descriptors = existsSync(OPEN_FILES) ? readdirSync(OPEN_FILES).map(Number) : [];
  if (descriptors.some((other) => other !== own && fileOf(other) === file)) {
    closeSync(own);
    throw new DirectoryInUseError(
      `${path} is already open in this process: share that store, or close it first`,
    );
  }
  return () => closeSync(own);
}

function fileOf(descriptor: number): string | undefined {
  try {
    const { dev, ino } = fstatSync(descriptor, { bigint: true });
    return `${dev}:${ino}`;
  } catch {
    // It was closed after the listing.
    return undefined;
  }
}
