import {
  type ByteString,
  fromByteString,
  isFullScan,
  type LogIndex,
  needScan,
  type Steps,
  toByteString,
} from "@holdfast/base";
import { fromHalves, highHalf, lowHalf } from "./int64.ts";
import { RowDecoder } from "./row-decoder.ts";
import type { RowEncoder } from "./row-encoder.ts";
import { KEY_SCAN_BYTES, type RowLayout } from "./row-layout.ts";

/** A replicated lease. The keys attached to it have their own rows. */
export interface LeaseRecord {
  /** The granted TTL. */
  readonly ttlSeconds: number;
  /**
   * The remaining time at the last renewal or checkpoint. A new leader grants at least this much
   * (decision 13).
   */
  readonly remainingSeconds: number;
  /**
   * The last entry that granted or renewed the lease. An expiry names it, so that a later renewal
   * prevents the expiry.
   */
  readonly renewedIndex: LogIndex;
  /** The number of attached keys. */
  readonly keys: number;
  /** Set while a legacy shared lease takes further keys with a time to live (decision 60). */
  readonly isOpen?: true;
  /** When the last key of a shared lease was written, in ms since 1970 (decision 76). */
  readonly writtenAtMs?: number;
  /** Set for a shared lease while the state has limits. It then ends with its last key. */
  readonly isShared?: true;
  /** The sum of `longKeyBytes` of the keys that were attached while the state had limits. */
  readonly longKeyBytes?: number;
  /** The user whose share the lease counts against. It gives that user no permissions. */
  readonly owner?: ByteString;
  /** Set if the lease was granted from the lock reserve. */
  readonly isReserved?: true;
}

/** The value of an `attachment` row. Its data is in the key. */
export const ATTACHED: Uint8Array = Uint8Array.of(1);

const VERSION = 1;
const BYTES_MAX = 2 + 6 * 8;
const OPEN = 1;
const DATED = 2;
const SHARED = 4;
const LONG_KEYS = 8;
const OWNED = 16;
const RESERVED = 32;
const ID_BYTES = 8;
const ATTACHMENT_ROWS = 500;

export function encodeLease(encoder: RowEncoder, lease: LeaseRecord): Uint8Array {
  encoder
    .begin(BYTES_MAX + (lease.owner?.length ?? 0))
    .byte(VERSION)
    .varint(lease.ttlSeconds)
    .varint(lease.remainingSeconds)
    .varint(lease.renewedIndex)
    .varint(lease.keys);
  const { isOpen, writtenAtMs, isShared, longKeyBytes, owner, isReserved } = lease;
  const flags =
    (isOpen ? OPEN : 0) |
    (writtenAtMs === undefined ? 0 : DATED) |
    (isShared ? SHARED : 0) |
    (longKeyBytes ? LONG_KEYS : 0) |
    (owner === undefined ? 0 : OWNED) |
    (isReserved ? RESERVED : 0);
  if (flags !== 0) encoder.byte(flags);
  if (writtenAtMs !== undefined) encoder.varint(writtenAtMs);
  if (longKeyBytes) encoder.varint(longKeyBytes);
  if (owner !== undefined) encoder.raw(fromByteString(owner));
  return encoder.finish();
}

/** @throws CorruptRowError on bytes that {@link encodeLease} never makes */
export function decodeLease(row: Uint8Array): LeaseRecord {
  const decoder = new RowDecoder(row, "lease").version(VERSION);
  const lease = {
    ttlSeconds: decoder.varint(),
    remainingSeconds: decoder.varint(),
    renewedIndex: decoder.varint(),
    keys: decoder.varint(),
  };
  if (decoder.isAtEnd) return lease;
  const flags = decoder.byte();
  return {
    ...lease,
    ...((flags & OPEN) !== 0 && { isOpen: true }),
    ...((flags & DATED) !== 0 && { writtenAtMs: decoder.varint() }),
    ...((flags & SHARED) !== 0 && { isShared: true }),
    ...((flags & LONG_KEYS) !== 0 && { longKeyBytes: decoder.varint() }),
    ...((flags & OWNED) !== 0 && { owner: toByteString(decoder.rest()) }),
    ...((flags & RESERVED) !== 0 && { isReserved: true }),
  };
}

export function leaseKey(layout: RowLayout, id: bigint): ByteString {
  return layout.leasePrefix + idKey(id);
}

export function idOfLease(layout: RowLayout, rowKey: ByteString): bigint {
  return idAt(rowKey, layout.leasePrefix.length);
}

/** A key and its lease. */
export interface Attachment {
  readonly id: bigint;
  readonly key: ByteString;
}

/** Reads some attachments from `from` on, of positive lease ids below `endId`. */
export function* attachmentsPage(
  layout: RowLayout,
  from: Attachment,
  endId: bigint,
): Steps<readonly Attachment[]> {
  const rows = yield* needScan({
    from: attachmentKey(layout, from.id, from.key),
    to: attachmentKey(layout, endId, ""),
    ...{ limit: ATTACHMENT_ROWS, bytesMax: KEY_SCAN_BYTES, keysOnly: true },
  });
  const at = layout.attachmentPrefix.length;
  return rows.map(({ key }) => ({ id: idAt(key, at), key: key.slice(at + ID_BYTES) }));
}

/** Sorts by lease, then by key. */
export function attachmentKey(layout: RowLayout, id: bigint, key: ByteString): ByteString {
  return layout.attachmentPrefix + idKey(id) + key;
}

/** Some keys of a lease, in order, and whether it may have more. */
export interface AttachedKeys {
  readonly keys: readonly ByteString[];
  readonly more: boolean;
}

/** Reads the first keys of a lease, or those after an earlier page. */
export function* attachedPage(
  layout: RowLayout,
  id: bigint,
  before?: AttachedKeys,
): Steps<AttachedKeys> {
  const next = BigInt.asUintN(64, id) + 1n;
  const last = before?.keys.at(-1);
  const scan = {
    from: attachmentKey(layout, id, last === undefined ? "" : `${last}\0`),
    to: next >> 64n === 0n ? layout.attachmentPrefix + idKey(next) : layout.attachmentEnd,
    ...{ limit: ATTACHMENT_ROWS, bytesMax: KEY_SCAN_BYTES, keysOnly: true },
  };
  const rows = yield* needScan(scan);
  const keys = rows.map(({ key }) => key.slice(layout.attachmentPrefix.length + ID_BYTES));
  return { keys, more: isFullScan(scan, rows) };
}

export function idAt(rowKey: ByteString, start: number): bigint {
  const half = (at: number): number =>
    (rowKey.charCodeAt(at) << 24) |
    (rowKey.charCodeAt(at + 1) << 16) |
    (rowKey.charCodeAt(at + 2) << 8) |
    rowKey.charCodeAt(at + 3);
  return fromHalves(half(start), half(start + 4));
}

/** Eight bytes in two's complement, big-endian. */
export function idKey(id: bigint): ByteString {
  const high = highHalf(id);
  const low = lowHalf(id);
  return String.fromCharCode(
    high >>> 24,
    (high >>> 16) & 0xff,
    (high >>> 8) & 0xff,
    high & 0xff,
    low >>> 24,
    (low >>> 16) & 0xff,
    (low >>> 8) & 0xff,
    low & 0xff,
  );
}
