import { readdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { codeOf, HoldfastError } from "@holdfast/base";
import { explainIfUnusable } from "../files/files-unusable.ts";
import { nodeFiles } from "../files/node-files.ts";
import { spaceLimitOf } from "../storage-errors.ts";
import { segmentNumberOf } from "../wal/segment-files.ts";
import { FORMAT_FILE, hasFormatFile } from "./format-files.ts";

/**
 * etcd keeps its data in a directory of this name. A file in that place makes etcd fail, which
 * would otherwise start without keys.
 */
const ETCD_MEMBER = "member";
const STORE_PARTS = /^(store|wal|damaged|state\.\d+)$/;

/**
 * The directory belongs to another node, cluster or program, or this version cannot read its
 * identity.
 */
export class WrongDirectoryError extends HoldfastError {
  readonly code = "WRONG_DIRECTORY";
  readonly outcome = "not-applied";
}

/** The data or the nodes of an earlier build need another step of the upgrade guide first. */
export class EarlierBuildError extends HoldfastError {
  readonly code = "EARLIER_BUILD";
  readonly outcome = "not-applied";
}

/** etcd wrote the directory. */
class EtcdDirectoryError extends HoldfastError {
  readonly code = "ETCD_DIRECTORY";
  readonly outcome = "not-applied";
}

/**
 * Rejects a data directory that belongs to etcd, a development build or another program. It only
 * lists names, because LevelDB changes the files that it opens.
 *
 * @throws EarlierBuildError, EtcdDirectoryError, WrongDirectoryError
 */
export async function checkDirectoryFormat(path: string): Promise<void> {
  const names = await namesIn(path);
  const ofMember = names.includes(ETCD_MEMBER) ? await namesIn(join(path, ETCD_MEMBER)) : [];
  const hasEtcd = ofMember.includes("snap") || ofMember.includes("wal");
  if (hasEtcd && hasFormatFile(names)) {
    throw new EtcdDirectoryError(
      `${path} contains both Holdfast and etcd data, and was left untouched. etcd has run here without Holdfast's keys. ` +
        `To continue with Holdfast's data, stop etcd and move ${join(path, ETCD_MEMBER)} aside: it contains only what clients wrote to etcd`,
    );
  }
  if (hasEtcd) {
    throw new EtcdDirectoryError(
      `${path} contains etcd data, and was left untouched. To migrate the data, run etcdctl snapshot save against etcd, ` +
        "then holdfast backup restore-cluster or holdfast-etcdutl snapshot restore into an empty directory",
    );
  }
  if (hasFormatFile(names)) return;
  if (await isOfDevelopmentBuild(path)) {
    throw new EarlierBuildError(
      `${path} has the format of a development build before version 0.1.0, and was left untouched. ` +
        "To convert it, stop all nodes, move their data directories into a new directory OLD, and run: " +
        "holdfast backup restore-cluster OLD --config CLUSTER_FILE --bump-revision 0",
    );
  }
  for (const part of names.filter((name) => STORE_PARTS.test(name))) {
    // An operator may have prepared the directory as a mount point.
    if ((await namesIn(join(path, part))).every((name) => name === "lost+found")) continue;
    throw new WrongDirectoryError(
      `${join(path, part)} contains files, but ${path} has no file ${FORMAT_FILE}, and was left untouched: give the node a directory of its own`,
    );
  }
}

/** Whether a directory has a node's identity and WAL, but none of the files that releases add. */
export async function isOfDevelopmentBuild(path: string): Promise<boolean> {
  const names = await namesIn(path);
  if (hasFormatFile(names) || names.includes(ETCD_MEMBER)) return false;
  if (!(await namesIn(join(path, "store"))).includes("CURRENT")) return false;
  return (await namesIn(join(path, "wal"))).some((name) => segmentNumberOf(name) !== undefined);
}

/**
 * Durably marks a directory with this build's format. Call this before the directory gets a store.
 */
export async function markDirectoryFormat(path: string): Promise<void> {
  const names = await namesIn(path);
  const wanted = hasFormatFile(names) ? [ETCD_MEMBER] : [FORMAT_FILE, ETCD_MEMBER];
  const missing = wanted.filter((name) => !names.includes(name));
  if (missing.length === 0) return;
  for (const name of missing) {
    await writeFile(join(path, name), "", { flush: true }).catch((failure: unknown) => {
      // A node must start on a full disk too. Its next start tries again.
      if (name === ETCD_MEMBER && spaceLimitOf(failure) !== undefined) return;
      throw explainIfUnusable(failure, path);
    });
  }
  await nodeFiles(path).syncDirectory("");
}

async function namesIn(path: string): Promise<readonly string[]> {
  try {
    return await readdir(path);
  } catch (error) {
    if (["ENOENT", "ENOTDIR"].includes(codeOf(error))) return [];
    throw explainIfUnusable(error, path);
  }
}
