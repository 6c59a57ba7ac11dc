import { readdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { codeOf, EarlierBuildError } from "@holdfast/base";
import { explainIfUnusable } from "../files/files-unusable.ts";
import { nodeFiles } from "../files/node-files.ts";

/** The file is empty, so that neither a crash nor a damaged sector can change what it says. */
const FORMAT_FILE = "format-1";
const STORE_PARTS = /^(store|wal|damaged|state\.\d+)$/;

/**
 * Refuses a data directory of an earlier build. It only lists names, because LevelDB changes the files that it opens.
 *
 * @throws EarlierBuildError
 */
export async function checkDirectoryFormat(path: string): Promise<void> {
  const names = await namesIn(path);
  if (names.includes(FORMAT_FILE)) return;
  for (const part of names.filter((name) => STORE_PARTS.test(name))) {
    // An operator may have prepared the directory as a mount point.
    if ((await namesIn(join(path, part))).every((name) => name === "lost+found")) continue;
    throw new EarlierBuildError(
      `the directory ${path} has no file ${FORMAT_FILE}, so it`,
      "run its cluster with that build",
    );
  }
}

/** Marks a directory durably as one of this build. Call this before the directory gets a store. */
export async function markDirectoryFormat(path: string): Promise<void> {
  if ((await namesIn(path)).includes(FORMAT_FILE)) return;
  await writeFile(join(path, FORMAT_FILE), "", { flush: true }).catch((failure: unknown) => {
    throw explainIfUnusable(failure, path);
  });
  await nodeFiles(path).syncDirectory("");
}

async function namesIn(path: string): Promise<readonly string[]> {
  try {
    return await readdir(path);
  } catch (failure) {
    if (["ENOENT", "ENOTDIR"].includes(codeOf(failure))) return [];
    throw explainIfUnusable(failure, path);
  }
}
