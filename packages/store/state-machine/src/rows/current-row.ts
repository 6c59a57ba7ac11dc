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
  /**
   * The encoded versions since the key's last `history` row; `undefined` if this version has a
   * `history` row.
   */
  readonly earlier: Uint8Array | undefined;
}

const VERSION = 1;
const INLINE = 1;
const LEASED = 2;
const LISTS_EARLIER = 4;
/** Only in the key index: the stored row has the value. */
const SHORT = 8;
const FLAGS_AT = 1;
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
/** The varints that follow the flags. */
const VARINT_FIELDS = 6;
/** A value of this many bytes, such as a counter, adds too little to a row to remove it. */
const KEPT_VALUE_BYTES = 8;

/**
 * Returns a `current` row without its value. Both rows describe the same version, whose block has
 * the value too (decision 52).
 */
export function shortCurrentRow(row: Uint8Array): Uint8Array {
  const flags = row[FLAGS_AT] as number;
  if ((flags & INLINE) === 0) return row;
  // Each put calls this, and a decoded record would cost more than the rest.
  const decoder = new RowDecoder(row, "current", FLAGS_AT + 1);
  for (let field = 0; field < VARINT_FIELDS;) if (decoder.byte() < 0x80) field++;
  if ((flags & LEASED) !== 0) decoder.skip(8);
  if ((flags & LISTS_EARLIER) !== 0) decoder.skip(decoder.varint());
  const end = decoder.position;
  if (row.length - end <= KEPT_VALUE_BYTES) return row;
  const short = SHORT_ROWS.copyOf(row, 0, end);
  short[FLAGS_AT] = (flags & ~INLINE) | SHORT;
  return short;
}

/** Whether {@link shortCurrentRow} has removed the value. */
export function isShortRow(row: Uint8Array): boolean {
  return ((row[FLAGS_AT] as number) & SHORT) !== 0;
}

/** @throws CorruptRowError on bytes that {@link encodeCurrent} never makes */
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
