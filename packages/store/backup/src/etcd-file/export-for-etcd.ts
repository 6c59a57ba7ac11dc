import { type FileHandle, open, rm } from "node:fs/promises";
import { FIRST_GROUP, type Revision, type Row } from "@holdfast/base";
import { renameDurably } from "@holdfast/base/node";
import { encodeStoredEvent, encodeStoredLease } from "@holdfast/protocol";
import { type BlockEvent, exportedRow, rowLayout } from "@holdfast/state-machine";
import {
  readSnapshotFile,
  type SnapshotListener,
  type SnapshotSummary,
} from "../snapshot-file/read-snapshot-file.ts";
import { BoltFile } from "./bolt-file.ts";

/** The suffix of the file until it is complete. */
const UNFINISHED = ".part";
/** Follows the revision in a key of the bucket `key`, if the entry is a deletion. */
const TOMBSTONE = "t";

/**
 * Converts a snapshot file into a snapshot of etcd, with all keys, leases and revisions that are
 * not compacted. Users and roles are left out, because etcd cannot check the hashes of their
 * passwords. Returns a summary with the size of the new file.
 *
 * @throws SnapshotFileCorruptError
 */
export async function exportForEtcd(
  source: string,
  target: string,
  listener: Omit<SnapshotListener, "rows"> = {},
): Promise<SnapshotSummary> {
  const unfinished = `${target}${UNFINISHED}`;
  await rm(unfinished, { force: true });
  const file = await open(unfinished, "wx+", 0o600);
  try {
    const summary = await writeDatabase(source, file, listener);
    const { size: fileBytes } = await file.stat();
    await file.sync();
    await file.close();
    await renameDurably(unfinished, target);
    return { ...summary, fileBytes };
  } catch (error) {
    await file.close();
    await rm(unfinished, { force: true });
    throw error;
  }
}

async function writeDatabase(
  source: string,
  file: FileHandle,
  listener: SnapshotListener,
): Promise<SnapshotSummary> {
  const database = new BoltFile(file);
  const layout = rowLayout(FIRST_GROUP);
  // All leases come before the first event.
  const leases: [key: Buffer, value: Uint8Array][] = [];
  const events = database.bucket("key");
  const rows = async (given: readonly Row[]): Promise<void> => {
    for (const row of given) {
      const exported = exportedRow(row, layout);
      if (exported?.kind === "lease") {
        const { id, ttlSeconds } = exported;
        leases.push([leaseKey(id), encodeStoredLease(id, ttlSeconds)]);
      } else if (exported?.kind === "events") {
        for (const event of exported.events)
          await events.add(eventKey(event), encodeStoredEvent(event));
      }
    }
  };
  const summary = await readSnapshotFile(source, { ...listener, rows });
  await events.end();
  const leaseBucket = database.bucket("lease");
  for (const [key, value] of leases) await leaseBucket.add(key, value);
  await leaseBucket.end();
  const meta = database.bucket("meta");
  const { compactRevision } = summary;
  if (compactRevision > 0) {
    // With a finished compaction, etcd continues at least at this revision, also if there is no
    // later change. Its next compaction removes the versions that the snapshot still has.
    const at = revisionKey(compactRevision, 0);
    await meta.add(Buffer.from("finishedCompactRev"), at);
    await meta.add(Buffer.from("scheduledCompactRev"), at);
  }
  await meta.end();
  await file.appendFile(await database.end());
  return summary;
}

function eventKey({ kind, modRevision, sub }: BlockEvent): Buffer {
  const key = revisionKey(modRevision, sub);
  return kind === "delete" ? Buffer.concat([key, Buffer.from(TOMBSTONE)]) : key;
}

function revisionKey(revision: Revision, sub: number): Buffer {
  const key = Buffer.alloc(17, "_");
  key.writeBigUInt64BE(BigInt(revision));
  key.writeBigUInt64BE(BigInt(sub), 9);
  return key;
}

function leaseKey(id: bigint): Buffer {
  const key = Buffer.alloc(8);
  key.writeBigInt64BE(id);
  return key;
}
