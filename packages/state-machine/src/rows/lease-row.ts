import type { ByteString, LogIndex } from "@holdfast/base";
import { RowDecoder } from "./row-decoder.ts";
import type { RowEncoder } from "./row-encoder.ts";
import type { RowLayout } from "./row-layout.ts";

/** A replicated lease. The keys attached to it have their own rows. */
export interface LeaseRecord {
  /** The granted time to live. */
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
  /** Set while a shared lease takes further keys with a time to live (decision 60). */
  readonly isOpen?: true;
  /** When the last key of a shared lease was written, in ms since 1970 (decision 76). */
  readonly writtenAtMs?: number;
}

/** The value of an `attachment` row. Its data is in the key. */
export const ATTACHED: Uint8Array = Uint8Array.of(1);

const VERSION = 1;
const BYTES_MAX = 2 + 5 * 8;
const OPEN = 1;
const DATED = 2;
const ID_BYTES = 8;

export function encodeLease(encoder: RowEncoder, lease: LeaseRecord): Uint8Array {
  encoder
    .begin(BYTES_MAX)
    .byte(VERSION)
    .varint(lease.ttlSeconds)
    .varint(lease.remainingSeconds)
    .varint(lease.renewedIndex)
    .varint(lease.keys);
  const flags = lease.isOpen ? OPEN : 0;
  if (lease.writtenAtMs !== undefined) encoder.byte(flags | DATED).varint(lease.writtenAtMs);
  else if (flags !== 0) encoder.byte(flags);
  return encoder.finish();
}

/** @throws DamagedRowError on bytes that {@link encodeLease} never makes */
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
  };
}

export function leaseKey(layout: RowLayout, id: bigint): ByteString {
  return layout.leasePrefix + idKey(id);
}

export function idOfLease(layout: RowLayout, rowKey: ByteString): bigint {
  let id = 0n;
  for (let at = 0; at < ID_BYTES; at++) {
    id = (id << 8n) | BigInt(rowKey.charCodeAt(layout.leasePrefix.length + at));
  }
  return BigInt.asIntN(64, id);
}

/** Sorts by lease, then by key. */
export function attachmentKey(layout: RowLayout, id: bigint, key: ByteString): ByteString {
  return layout.attachmentPrefix + idKey(id) + key;
}

/** The user's key in an `attachment` row. */
export function keyOfAttachment(layout: RowLayout, rowKey: ByteString): ByteString {
  return rowKey.slice(layout.attachmentPrefix.length + ID_BYTES);
}

/** The bounds of the `attachment` rows of one lease. */
export function attachmentBounds(
  layout: RowLayout,
  id: bigint,
): { readonly from: ByteString; readonly to: ByteString } {
  const next = BigInt.asUintN(64, id) + 1n;
  const isLast = next >> 64n !== 0n;
  return {
    from: layout.attachmentPrefix + idKey(id),
    to: isLast ? layout.attachmentEnd : layout.attachmentPrefix + idKey(next),
  };
}

/** Eight bytes in two's complement, big-endian. */
function idKey(id: bigint): ByteString {
  const high = Number(BigInt.asUintN(32, id >> 32n));
  const low = Number(BigInt.asUintN(32, id));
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
