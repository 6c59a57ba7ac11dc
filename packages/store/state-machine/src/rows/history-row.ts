import type { Revision } from "@holdfast/base";
import { RowDecoder } from "./row-decoder.ts";
import type { RowEncoder } from "./row-encoder.ts";
import type { EventReference } from "./row-layout.ts";

/** Refers to the event of a key at one revision. */
export interface HistoryEvent extends EventReference {
  readonly tombstone: boolean;
}

/** The row for the change of a key at one revision. */
export interface HistoryRecord {
  /**
   * `undefined` if this version is in the key's `current` row or in the list of its next `history`
   * row.
   */
  readonly event: HistoryEvent | undefined;
  /** The encoded versions before this change that have no rows of their own. */
  readonly earlier: Uint8Array;
}

const VERSION = 1;
const TOMBSTONE = 1;
const NO_EVENT = 2;
const HEADER_BYTES_MAX = 2 + 3 * 8;

export function encodeHistory(
  encoder: RowEncoder,
  revision: Revision,
  { event, earlier }: HistoryRecord,
): Uint8Array {
  encoder.begin(HEADER_BYTES_MAX + earlier.length).byte(VERSION);
  if (event === undefined) encoder.byte(NO_EVENT);
  else {
    encoder
      .byte(event.tombstone ? TOMBSTONE : 0)
      .varint(revision - event.blockRevision)
      .varint(event.blockSub)
      .varint(event.ordinal);
  }
  return encoder.raw(earlier).finish();
}

/** @throws CorruptRowError on bytes that {@link encodeHistory} never makes */
export function decodeHistory(row: Uint8Array, revision: Revision): HistoryRecord {
  const decoder = new RowDecoder(row, "history").version(VERSION);
  const flags = decoder.byte();
  if ((flags & NO_EVENT) !== 0) return { event: undefined, earlier: decoder.rest() };
  const event = {
    tombstone: (flags & TOMBSTONE) !== 0,
    blockRevision: revision - decoder.varint(),
    blockSub: decoder.varint(),
    ordinal: decoder.varint(),
  };
  return { event, earlier: decoder.rest() };
}
