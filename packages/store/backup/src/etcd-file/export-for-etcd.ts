import { type FileHandle, open, rm } from "node:fs/promises";
import { FIRST_GROUP, type Millis, type Revision, type Row } from "@holdfast/base";
import { renameDurably } from "@holdfast/base/node";
import { encodeStoredEvent, encodeStoredLease } from "@holdfast/protocol";
import {
  deadlineOf,
  isDeadlineId,
  LEASE_TTL_SECONDS_MAX,
  type TtlTime,
} from "@holdfast/protocol/commands";
import {
  type BlockEvent,
  type ExportedRow,
  exportedRow,
  resumeTtlClock,
  rowLayout,
} from "@holdfast/state-machine";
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

export interface ExportOptions extends Omit<SnapshotListener, "rows"> {
  /**
   * Returns the time that a key with a TTL has left, in ms.
   *
   * @param savedMs what it had left at the snapshot's last entry
   * @param ageMs the time since that entry, by this machine's clock
   */
  remainingMs(savedMs: Millis, ageMs: Millis): Millis;
}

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
  options: ExportOptions,
): Promise<SnapshotSummary> {
  const unfinished = `${target}${UNFINISHED}`;
  await rm(unfinished, { force: true });
  const file = await open(unfinished, "wx+", 0o600);
  try {
    const summary = await writeDatabase(source, file, options);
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
  { remainingMs, ...listener }: ExportOptions,
): Promise<SnapshotSummary> {
  const database = new BoltFile(file);
  const layout = rowLayout(FIRST_GROUP);
  const ttls = new Map<bigint, number>();
  let clock: TtlTime | undefined;
  const events = database.bucket("key");
  // In etcd, each deadline is a lease with the time that remains.
  const addDeadline = (id: bigint): void => {
    if (clock === undefined || !isDeadlineId(id) || ttls.has(id)) return;
    const ageMs = resumeTtlClock(clock, Date.now()).timeMs - clock.timeMs;
    const seconds = Math.ceil(remainingMs(deadlineOf(id) - clock.timeMs, ageMs) / 1000);
    ttls.set(id, Math.min(Math.max(1, seconds), LEASE_TTL_SECONDS_MAX));
  };
  const add = async (exported: ExportedRow | undefined): Promise<void> => {
    if (exported?.kind === "lease") ttls.set(exported.id, exported.ttlSeconds);
    if (exported?.kind === "ttl-clock") clock = exported.clock;
    if (exported?.kind === "current") addDeadline(exported.lease);
    if (exported?.kind !== "events") return;
    for (const event of exported.events)
      await events.add(eventKey(event), encodeStoredEvent(event));
  };
  const rows = async (given: readonly Row[]): Promise<void> => {
    for (const row of given) await add(exportedRow(row, layout));
  };
  const summary = await readSnapshotFile(source, { ...listener, rows });
  await events.end();
  const leaseBucket = database.bucket("lease");
  // The keys of a bucket are ordered like unsigned numbers.
  for (const unsigned of BigUint64Array.from(ttls.keys()).sort()) {
    const id = BigInt.asIntN(64, unsigned);
    await leaseBucket.add(leaseKey(id), encodeStoredLease(id, ttls.get(id) ?? 0));
  }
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
