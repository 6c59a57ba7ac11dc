import { execFile } from "node:child_process";
import { type StatsFs, statfsSync } from "node:fs";
import { statfs } from "node:fs/promises";
import { resolve } from "node:path";
import { promisify } from "node:util";
import { PLATFORM } from "@holdfast/base/node";

/**
 * ext4, XFS, tmpfs and overlayfs, whose free space Linux has in memory. The thread pool would cost
 * two wake-ups for each check. Other file systems need it, because their server may hang.
 */
const LOCAL_FILE_SYSTEMS: ReadonlySet<number> = new Set([
  0xef53, 0x58465342, 0x01021994, 0x794c7630,
]);
/** A `bsize` above this may be the size of a transfer instead of a block. */
const USUAL_BLOCK_BYTES = 4_096;
const DF_MS_MAX = 5_000;

export interface VolumeSize {
  readonly totalBytes: number;
  readonly freeBytes: number;
}

/** The file system that contains a directory. */
export class Volume {
  readonly #path: string;
  #isLocal = false;
  #blockBytes: Promise<number> | undefined;

  constructor(path: string) {
    this.#path = path;
  }

  /** Resolves with `undefined` if the system does not tell. */
  async size(): Promise<VolumeSize | undefined> {
    try {
      const found = this.#isLocal ? statfsSync(this.#path) : await statfs(this.#path);
      this.#isLocal = LOCAL_FILE_SYSTEMS.has(found.type);
      this.#blockBytes ??= blockBytesOf(this.#path, found);
      const unit = await this.#blockBytes;
      return { totalBytes: found.blocks * unit, freeBytes: found.bavail * unit };
    } catch {
      return undefined;
    }
  }
}

/**
 * The unit of the counts is `frsize` (statvfs(3)). On virtiofs, which Docker Desktop uses for bind
 * mounts, `bsize` is 256 times that. Only recent versions of Node.js report `frsize`
 * (nodejs/node#62277), so the others derive it from the size that `df` shows.
 */
async function blockBytesOf(
  path: string,
  { frsize, bsize, blocks }: StatsFs & { readonly frsize?: number },
): Promise<number> {
  if (frsize) return frsize;
  if (bsize <= USUAL_BLOCK_BYTES || !PLATFORM.isPosix) return bsize;
  const { stdout } = await promisify(execFile)("df", ["-Pk", resolve(path)], {
    timeout: DF_MS_MAX,
  }).catch(() => ({ stdout: "" }));
  // POSIX defines the columns: the name, three sizes in KiB, and a percentage.
  const totalKib = Number(/ (\d+) +\d+ +\d+ +\d+% /.exec(stdout)?.[1]);
  // The size of some file systems changes between two calls.
  const unit = 2 ** Math.round(Math.log2((1024 * totalKib) / blocks));
  return unit > 0 && unit < bsize ? unit : bsize;
}
