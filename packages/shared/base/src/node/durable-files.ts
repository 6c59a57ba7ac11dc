import { type FileHandle, mkdir, open, rename } from "node:fs/promises";
import { dirname, resolve } from "node:path";
import { codeOf } from "../error.ts";
import { PLATFORM } from "./platform.ts";

/** Creates or overwrites a file, then fsyncs it and its directory. The write is not atomic. */
export async function writeFileDurably(path: string, text: string, mode?: number): Promise<void> {
  const file = await open(path, "w", mode);
  try {
    await file.writeFile(text);
    await syncIfSupported(file);
  } finally {
    await file.close();
  }
  await syncParentDirectory(path);
}

/** Renames an already synced file within its directory, and fsyncs that directory. */
export async function renameDurably(from: string, to: string): Promise<void> {
  await rename(from, to);
  await syncParentDirectory(to);
}

/** Like `mkdir -p`, but fsyncs the parent of each new directory. */
export async function makeDirectoryDurably(path: string): Promise<void> {
  const first = await mkdir(resolve(path), { recursive: true });
  if (first === undefined) return;
  for (let created = resolve(path); created.startsWith(first); created = dirname(created))
    await syncParentDirectory(created);
}

/**
 * Makes the directory entry of `path` durable. Like PostgreSQL, it skips a directory that cannot be
 * synced: on Windows, without read permission, or on a file system without directory fsync.
 */
export async function syncParentDirectory(path: string): Promise<void> {
  if (!PLATFORM.syncsDirectories) return;
  try {
    const directory = await open(dirname(path));
    await syncIfSupported(directory).finally(() => directory.close());
  } catch (error) {
    if (codeOf(error) !== "EACCES") throw error;
  }
}

async function syncIfSupported(file: FileHandle): Promise<void> {
  await file.sync().catch((error: unknown) => {
    if (!["EINVAL", "ENOTSUP"].includes(codeOf(error))) throw error;
  });
}
