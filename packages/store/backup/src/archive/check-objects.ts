import { decodeSnapshotFile } from "../snapshot-file/read-snapshot-file.ts";
import { SnapshotFileCorruptError } from "../snapshot-file/snapshot-format.ts";
import { type BackupStore, unlessRemoved } from "../store/backup-store.ts";
import { type ArchiveBlock, corruptionError, decodeBlocks, hashEntries } from "./archive-blocks.ts";
import { type ArchiveObject, corruptionMarkOf, nameOf } from "./archive-objects.ts";
import { decodeRecord, writeRecord } from "./archive-records.ts";
import type { History } from "./history.ts";

/**
 * Checks every byte of a history, and returns its size. Marks the corrupted objects, and removes
 * the marks of repaired ones.
 *
 * @throws SnapshotFileCorruptError with the name of the first corrupted object
 */
export async function checkObjects(
  history: History,
  store: BackupStore,
  signal?: AbortSignal,
): Promise<number> {
  let bytes = 0;
  const read = async function* (name: string): AsyncGenerator<Uint8Array> {
    for await (const piece of store.read(name)) {
      signal?.throwIfAborted();
      bytes += piece.length;
      yield piece;
    }
  };
  let corruption: SnapshotFileCorruptError | undefined;
  for (const object of history.objects) {
    try {
      await unlessRemoved(checkObject(object, read(nameOf(object))));
      if (object.isCorrupt) await store.remove(corruptionMarkOf(object));
    } catch (error) {
      if (!(error instanceof SnapshotFileCorruptError)) throw error;
      await markCorrupt(store, object, error);
      corruption ??= error;
    }
  }
  if (corruption !== undefined) throw corruption;
  return bytes;
}

/**
 * Tells the leader that it cannot count on an object. The caller reports the corruption, also if
 * the store rejects the mark.
 */
export function markCorrupt(
  store: BackupStore,
  object: ArchiveObject,
  { message }: SnapshotFileCorruptError,
): Promise<void> {
  return writeRecord(store, corruptionMarkOf(object), { message }).catch(() => undefined);
}

/**
 * Decodes an object of the log, and checks that it has exactly the entries in its name.
 *
 * @throws SnapshotFileCorruptError
 */
export async function* checkedBlocks(
  object: ArchiveObject,
  content: AsyncIterable<Uint8Array>,
): AsyncGenerator<ArchiveBlock> {
  let hash = object.hashBefore;
  for await (const block of decodeBlocks(nameOf(object), content)) {
    hash = hashEntries(hash, block.entries);
    yield block;
  }
  if (hash !== object.hash) throw corruptionError(nameOf(object));
}

/** @throws SnapshotFileCorruptError */
export async function checkObject(
  object: ArchiveObject,
  content: AsyncIterable<Uint8Array>,
): Promise<void> {
  const { kind } = object;
  if (kind === "snapshots") await decodeSnapshotFile(nameOf(object), content);
  else if (kind === "hashes" || kind === "drills") await decodeRecord(nameOf(object), content);
  else for await (const _ of checkedBlocks(object, content));
}
