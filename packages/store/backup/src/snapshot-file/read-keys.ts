import {
  type ByteString,
  FIRST_GROUP,
  type Revision,
  type Row,
  toByteString,
} from "@holdfast/base";
import {
  deadlineOf,
  FIRST_LEGACY_SHARED_ID,
  isDeadlineId,
  type TtlTime,
} from "@holdfast/protocol/commands";
import { type BlockEvent, exportedRow, resumeTtlClock, rowLayout } from "@holdfast/state-machine";
import { readSnapshot } from "../etcd-file/read-snapshot.ts";
import type { SnapshotListener, SnapshotSummary } from "./read-snapshot-file.ts";

/** The latest entry of a key. */
export interface FoundKey extends BlockEvent {
  /** Set if the key was written with a TTL. Without a date, the TTL counts from now. */
  readonly lifetime?: { readonly ttlSeconds: number; readonly writtenAtMs?: number | undefined };
}

export interface KeysListener extends Pick<SnapshotListener, "progress" | "keyspace"> {
  /**
   * Receives entries in the order of their last changes. The next ones are read after the promise
   * resolves.
   */
  found(entries: readonly FoundKey[]): Promise<void>;
  /** The time from which the remaining TTLs count, in ms since 1970. */
  wallMs(): number;
}

/**
 * Reads the latest entries of all keys with a prefix from a snapshot file. Checks the whole file
 * first, so `found` receives no corrupted entries.
 *
 * @throws SnapshotFileCorruptError
 */
export async function readKeys(
  file: string,
  prefix: Uint8Array,
  { found, progress, keyspace, wallMs }: KeysListener,
): Promise<SnapshotSummary> {
  const layout = rowLayout(FIRST_GROUP);
  const start = toByteString(prefix);
  const revisions = new Map<ByteString, Revision>();
  const leases = new Map<bigint, NonNullable<FoundKey["lifetime"]>>();
  let clock: TtlTime | undefined;
  const withLifetime = (event: BlockEvent): FoundKey => {
    const lifetime = leases.get(event.lease);
    if (lifetime === undefined && clock !== undefined && isDeadlineId(event.lease))
      return {
        ...event,
        lifetime: { ttlSeconds: remainingTtlSeconds(event.lease, clock, wallMs()) },
      };
    const isShared = lifetime?.writtenAtMs !== undefined || hasSharedLease(event);
    return lifetime && isShared ? { ...event, lifetime } : event;
  };
  const reportHalf = (half: number) => (bytes: number, ofBytes: number) =>
    progress?.(half * ofBytes + bytes, 2 * ofBytes);
  const collect = async (rows: readonly Row[]): Promise<void> => {
    for (const row of rows.filter(({ key }) => key < layout.blockPrefix)) {
      const exported = exportedRow(row, layout);
      if (exported?.kind === "lease") leases.set(exported.id, exported);
      if (exported?.kind === "ttl-clock") clock = exported.clock;
      if (exported?.kind !== "current" || !exported.key.startsWith(start)) continue;
      revisions.set(exported.key, exported.modRevision);
    }
  };
  const select = async (rows: readonly Row[]): Promise<void> => {
    for (const row of rows) {
      if (row.key < layout.blockPrefix) continue;
      const exported = exportedRow(row, layout);
      if (exported?.kind !== "events") continue;
      const latest = exported.events.filter(
        ({ key, modRevision }) => revisions.get(toByteString(key)) === modRevision,
      );
      if (latest.length > 0) await found(latest.map(withLifetime));
    }
  };
  const summary = await readSnapshot(file, { keyspace, rows: collect, progress: reportHalf(0) });
  if (revisions.size > 0)
    await readSnapshot(file, { keyspace, rows: select, progress: reportHalf(1) });
  return summary;
}

/**
 * Whether a key was written with a TTL, and not with the lease of a client. The id of a legacy
 * shared lease follows from the revision of its first key (decision 60).
 */
export function hasSharedLease(key: Pick<BlockEvent, "lease" | "modRevision">): boolean {
  const first = key.lease - FIRST_LEGACY_SHARED_ID;
  return isDeadlineId(key.lease) || (first >= 0 && first <= key.modRevision);
}

/**
 * The seconds from `wallMs` until the deadline in a lease id, rounded up; 0 or less if it has
 * passed.
 *
 * @param clock the TTL clock of the snapshot that has the key
 */
function remainingTtlSeconds(id: bigint, clock: TtlTime, wallMs: number): number {
  return Math.ceil((deadlineOf(id) - resumeTtlClock(clock, wallMs).timeMs) / 1000);
}
