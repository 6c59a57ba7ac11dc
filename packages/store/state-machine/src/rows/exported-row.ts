import type { ByteString, Revision, Row } from "@holdfast/base";
import type { TtlTime } from "@holdfast/protocol/commands";
import { readyCount } from "../queues/queue-table.ts";
import { type BlockEvent, BlockTable, readBlockEvent } from "./block.ts";
import { decodeCurrent } from "./current-row.ts";
import { decodeLease, idOfLease } from "./lease-row.ts";
import { decodeQueue } from "./queue-row.ts";
import { blockOf, keyOfCurrent, type RowLayout } from "./row-layout.ts";
import { decodeTtlClock } from "./ttl-clock-row.ts";

/** The data of a row that another store can import. */
export type ExportedRow =
  | {
      readonly kind: "lease";
      readonly id: bigint;
      readonly ttlSeconds: number;
      readonly writtenAtMs?: number | undefined;
    }
  /** It precedes the keys. */
  | { readonly kind: "ttl-clock"; readonly clock: TtlTime }
  /** A key that exists, and the revision of the event with its value. */
  | {
      readonly kind: "current";
      readonly key: ByteString;
      readonly modRevision: Revision;
      readonly lease: bigint;
    }
  /** Changes in the order of their revisions, some of which may be compacted already. */
  | { readonly kind: "events"; readonly events: readonly BlockEvent[] };

/**
 * Returns the data of a lease, the TTL clock, a key or a block; `undefined` for all other rows,
 * which only refer to blocks or belong to this cluster.
 *
 * @throws CorruptRowError
 */
export function exportedRow({ key, value }: Row, layout: RowLayout): ExportedRow | undefined {
  if (key >= layout.leasePrefix && key < layout.leaseEnd) {
    const { ttlSeconds, writtenAtMs } = decodeLease(value);
    return { kind: "lease", id: idOfLease(layout, key), ttlSeconds, writtenAtMs };
  }
  if (key === layout.ttlClockKey) return { kind: "ttl-clock", clock: decodeTtlClock(value) };
  if (key >= layout.currentPrefix && key < layout.currentEnd) {
    const { modRevision, lease } = decodeCurrent(value);
    return { kind: "current", key: keyOfCurrent(layout, key), modRevision, lease };
  }
  if (key < layout.blockPrefix || key >= layout.blockEnd) return undefined;
  const id = blockOf(layout, key);
  const table = new BlockTable(value);
  const events: BlockEvent[] = [];
  for (let ordinal = 0; ordinal < table.count; ordinal++) {
    if (!table.isGarbageCollected(ordinal)) events.push(readBlockEvent(id, value, ordinal));
  }
  return { kind: "events", events };
}

/**
 * Returns the name of a queue and the number of its jobs, which no other store can import;
 * `undefined` for the rows of anything else.
 *
 * @throws CorruptRowError
 */
export function jobsInRow(
  { key, value }: Row,
  { queuePrefix, queueEnd }: RowLayout,
): { readonly queue: ByteString; readonly jobs: number } | undefined {
  if (key < queuePrefix || key >= queueEnd) return undefined;
  const state = decodeQueue(value);
  const jobs = readyCount(state) + state.delayed + state.running + state.dead;
  return { queue: key.slice(queuePrefix.length), jobs };
}
