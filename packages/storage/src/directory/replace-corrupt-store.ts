import { readdir, stat } from "node:fs/promises";
import { join } from "node:path";
import { corruptionIn, type Logger, type LogIndex, type Random } from "@holdfast/base";
import type { Engine } from "../engine.ts";
import { nodeFiles } from "../files/node-files.ts";
import type { Files } from "../files.ts";
import { markDirectoryFormat } from "./directory-format.ts";
import { lockDirectory } from "./directory-lock.ts";
import type { NodePlace } from "./store-identity.ts";
import { newStoreId, readIdentity, type StoreIdentity, writeIdentity } from "./store-identity.ts";

/** The subdirectory with the corrupted store, until the new store votes. */
export const CORRUPT_STORE = "damaged";
/** The first store that the node has kept after a rebuild, once it needs `damaged/` again. */
const KEPT = "kept";
const STORE = "store";
/** The parts of a store, except its identity. */
const STORE_PARTS = /^(wal|state\.\d+)$/;

export interface StoreCorruption {
  /** What is wrong with the store. */
  readonly why: string;
  /** The last entry that the store knew to be committed; 0 if that is unknown. */
  readonly committed: LogIndex;
  /**
   * Whether the store may have data that the other members lack: it only differs from them, or a
   * recovery has excluded it. The node never removes it for space.
   */
  readonly isIntact: boolean;
}

/**
 * Moves a corrupted store to `damaged/` and creates an empty one with a new identity. It writes the
 * new identity before the move, so that the node cannot start as the former member after a crash in
 * between. The directory must not be open.
 *
 * It removes a store that was itself being rebuilt, because that has never voted. It also removes a
 * store if there is no disk space for both, unless it may be the last copy: the caller has checked
 * that a majority of the other members has all committed entries.
 *
 * @param workingBytes The free space that the new store's snapshot must leave.
 */
export async function replaceCorruptStore(
  place: NodePlace,
  corruption: StoreCorruption,
  random: Random,
  logger: Logger,
  workingBytes = 0,
): Promise<void> {
  const { path, name, cluster } = place;
  const { why, committed, isIntact } = corruption;
  const files = nodeFiles(path);
  const { store, former } = await openIdentity(path, files);
  try {
    // The corruption may be that all files were deleted while the node ran.
    await markDirectoryFormat(path);
    // Without an identity, an earlier corrupted store shows that a rebuild was in progress.
    const wasRebuilding =
      former === undefined
        ? (await files.list(CORRUPT_STORE)).includes("wal")
        : former.rebuild !== undefined;
    if (!wasRebuilding && former !== undefined) await clearCorrupt(files);
    const hasSpace = await hasSpaceForBoth(path, files, workingBytes);
    const isMoved = !wasRebuilding && (isIntact || hasSpace);
    const known = Math.max(committed, former?.rebuild?.committed ?? 0);
    const isKept = isIntact || former?.rebuild?.isKept === true;
    const rebuild = { why, committed: known, isKept, isReady: false };
    const identity = { name, cluster, storeId: newStoreId(random), rebuild };
    if (!isMoved) await removeStore(files);
    await writeIdentity(store, identity);
    await finishReplacing(path, store, identity);
    const kept = isMoved ? join(path, CORRUPT_STORE) : undefined;
    logger.warn(
      { code: "corrupt-store-replaced", event: "rebuild", why, kept },
      "replaced the corrupted store; rebuilding it from peers",
    );
    if (isMoved && !hasSpace) {
      logger.error(
        { code: "no-space-for-rebuild", event: "rebuild", kept },
        "the former store may hold the last copy of some writes, and there is not enough disk space for a second store: add space, or move the former store to another disk",
      );
    }
  } finally {
    await store.close();
  }
}

/** A store that is still in `damaged/` after its rebuild may be the last copy of some writes. */
async function clearCorrupt(files: Files): Promise<void> {
  const isFirst = (await files.list(KEPT)).length === 0;
  if (isFirst && (await files.list(CORRUPT_STORE)).includes("wal"))
    await files.rename(CORRUPT_STORE, KEPT);
  else await files.removeDirectory(CORRUPT_STORE);
}

/**
 * Moves the remaining files of the corrupted store, then records in the identity that the new store
 * may be used.
 */
export async function finishReplacing(
  path: string,
  store: Engine,
  identity: StoreIdentity,
): Promise<StoreIdentity> {
  const files = nodeFiles(path);
  await files.makeDirectory(CORRUPT_STORE);
  for (const name of (await files.list("")).filter((found) => STORE_PARTS.test(found))) {
    const target = `${CORRUPT_STORE}/${name}`;
    await files.removeDirectory(target);
    await files.rename(name, target);
  }
  await files.syncDirectory(CORRUPT_STORE);
  await files.syncDirectory("");
  const { why = "", committed = 0, isKept = false } = identity.rebuild ?? {};
  const ready = { ...identity, rebuild: { why, committed, isKept, isReady: true } };
  await writeIdentity(store, ready);
  return ready;
}

/**
 * Opens the database with the identity. If LevelDB cannot open it, moves it to `damaged/` too and
 * creates a new one.
 */
async function openIdentity(
  path: string,
  files: Files,
): Promise<{ readonly store: Engine; readonly former: StoreIdentity | undefined }> {
  try {
    const store = await lockDirectory(path);
    const former = readIdentity(store);
    return { store, former: former === "unreadable" ? undefined : former };
  } catch (error) {
    if (corruptionIn(error) === undefined) throw error;
    await files.makeDirectory(CORRUPT_STORE);
    await files.removeDirectory(`${CORRUPT_STORE}/${STORE}`);
    await files.rename(STORE, `${CORRUPT_STORE}/${STORE}`);
    return { store: await lockDirectory(path), former: undefined };
  }
}

async function removeStore(files: Files): Promise<void> {
  for (const name of (await files.list("")).filter((found) => STORE_PARTS.test(found))) {
    await files.removeDirectory(name);
  }
}

async function hasSpaceForBoth(path: string, files: Files, workingBytes: number): Promise<boolean> {
  const free = await files.freeBytes();
  if (free === undefined) return true;
  let bytes = 0;
  for (const name of (await files.list("")).filter((found) => STORE_PARTS.test(found))) {
    bytes += await bytesBelow(join(path, name));
  }
  return free > bytes + workingBytes;
}

async function bytesBelow(directory: string): Promise<number> {
  const names = await readdir(directory);
  const sizes = await Promise.all(names.map((name) => stat(join(directory, name))));
  return sizes.reduce((sum, { size }) => sum + size, 0);
}
