import { readdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { codeOf, EarlierBuildError, HoldfastError } from "@holdfast/base";
import { explainIfUnusable } from "../files/files-unusable.ts";
import { nodeFiles } from "../files/node-files.ts";

/** The file is empty, so that neither a crash nor a damaged sector can change what it says. */
const FORMAT_FILE = "format-1";
const STORE_PARTS = /^(store|wal|damaged|state\.\d+)$/;

/** The names of files that show LevelDB or a write-ahead log. */
const STORE_FILE = /^CURRENT$|\.wal$/;

/**
 * The directory belongs to another node, cluster or program, or this version cannot read its
 * identity.
 */
export class WrongDirectoryError extends HoldfastError {
  readonly code = "WRONG_DIRECTORY";
  readonly outcome = "not-applied";
}

/** etcd wrote the directory. */
class EtcdDirectoryError extends HoldfastError {
  readonly code = "ETCD_DIRECTORY";
  readonly outcome = "not-applied";
}

/**
 * Refuses a data directory of etcd, of an earlier build or of another program. It only lists names,
 * because LevelDB changes the files that it opens.
 *
 * @throws EtcdDirectoryError, EarlierBuildError, WrongDirectoryError
 */
export async function checkDirectoryFormat(path: string): Promise<void> {
  const names = await namesIn(path);
  const ofMember = names.includes("member") ? await namesIn(join(path, "member")) : [];
  if (ofMember.includes("snap") || ofMember.includes("wal")) {
    throw new EtcdDirectoryError(
      `${path} contains data of etcd, and was left untouched. To move the data, run etcdctl snapshot save against etcd, ` +
        "then holdfast snapshot restore into an empty directory",
    );
  }
  if (names.includes(FORMAT_FILE)) return;
  let foreign: string | undefined;
  for (const part of names.filter((name) => STORE_PARTS.test(name))) {
    const files = await namesIn(join(path, part));
    if (files.some((name) => STORE_FILE.test(name))) {
      throw new EarlierBuildError(
        `the directory ${path} has no file ${FORMAT_FILE}, so it`,
        "run its cluster with that build",
      );
    }
    // An operator may have prepared the directory as a mount point.
    if (files.some((name) => name !== "lost+found")) foreign = join(path, part);
  }
  if (foreign !== undefined)
    throw new WrongDirectoryError(
      `${foreign} contains other files: give the node a directory of its own`,
    );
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
