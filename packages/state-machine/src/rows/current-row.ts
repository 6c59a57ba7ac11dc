import type { Revision } from "@holdfast/base";
import { RowDecoder } from "./row-decoder.ts";
import { RowEncoder } from "./row-encoder.ts";
import type { EventReference } from "./row-layout.ts";

/**
 * Values up to this many bytes are also stored in the `current` row. So most reads of a latest
 * value need one lookup, and scans need no extra lookups. For larger values this does not pay:
 * LevelDB's compaction would rewrite them with their rows on every member (measured in decision 5).
 * A flag in each row tells where the value is, so this limit may change.
 */
export const INLINE_VALUE_BYTES = 256;

/** The latest version of a key that exists. */
export interface CurrentRecord extends EventReference {
  readonly createRevision: Revision;
  readonly modRevision: Revision;
  readonly version: number;
  readonly lease: bigint;
  /** `undefined` if the value is only in the block. */
  readonly value: Uint8Array | undefined;
  /** The encoded versions since the key's last `history` row; `undefined` if this version has a `history` row. */
  readonly earlier: Uint8Array | undefined;
}

const VERSION = 1;
const INLINE = 1;
const LEASED = 2;
const LISTS_EARLIER = 4;
const HEADER_BYTES_MAX = 2 + 7 * 8 + 8;

export function encodeCurrent(encoder: RowEncoder, record: CurrentRecord): Uint8Array {
  const { value, lease, earlier } = record;
  const flags =
    (value === undefined ? 0 : INLINE) |
    (lease === 0n ? 0 : LEASED) |
    (earlier === undefined ? 0 : LISTS_EARLIER);
  encoder
    .begin(HEADER_BYTES_MAX + (earlier?.length ?? 0) + (value?.length ?? 0))
    .byte(VERSION)
    .byte(flags)
    .varint(record.modRevision)
    .varint(record.modRevision - record.createRevision)
    .varint(record.version)
    .varint(record.modRevision - record.blockRevision)
    .varint(record.blockSub)
    .varint(record.ordinal);
  if (lease !== 0n) encoder.int64(lease);
  if (earlier !== undefined) encoder.varint(earlier.length).raw(earlier);
  if (value !== undefined) encoder.raw(value);
  return encoder.finish();
}

const SHORT_ROWS = new RowEncoder();

/** Returns a `current` row without its value. Both rows describe the same version, whose block has the value too (decision 52). */
export function shortCurrentRow(row: Uint8Array): Uint8Array {
  const record = decodeCurrent(row);
  return record.value === undefined
    ? row
    : encodeCurrent(SHORT_ROWS, { ...record, value: undefined });
}

/** @throws DamagedRowError on bytes that {@link encodeCurrent} never makes */
export function decodeCurrent(row: Uint8Array): CurrentRecord {
  const decoder = new RowDecoder(row, "current").version(VERSION);
  const flags = decoder.byte();
  const modRevision = decoder.varint();
  const createRevision = modRevision - decoder.varint();
  const version = decoder.varint();
  const blockRevision = modRevision - decoder.varint();
  const blockSub = decoder.varint();
  const ordinal = decoder.varint();
  const lease = (flags & LEASED) === 0 ? 0n : decoder.int64();
  const earlier = (flags & LISTS_EARLIER) === 0 ? undefined : decoder.raw(decoder.varint());
  const value = (flags & INLINE) === 0 ? undefined : decoder.rest();
  return {
    createRevision,
    modRevision,
    version,
    lease,
    value,
    earlier,
    blockRevision,
    blockSub,
    ordinal,
  };
}
