import { fromByteString, type LogIndex, toByteString } from "@holdfast/base";
import type { UserName } from "@holdfast/protocol/commands";
import { RowDecoder } from "./row-decoder.ts";
import type { RowEncoder } from "./row-encoder.ts";

/** The replicated data of a session without its results (decision 29). */
export interface SessionHead {
  /** The client has all results below this sequence number. */
  readonly ackedBelow: number;
  /** The last entry with a batch of this session. */
  readonly lastIndex: LogIndex;
  /** Empty until a user has sent a batch. */
  readonly owner: UserName;
}

const VERSION = 1;
const BYTES_MAX = 1 + 2 * 8;

export function encodeSessionHead(encoder: RowEncoder, head: SessionHead): Uint8Array {
  const { owner } = head;
  encoder
    .begin(BYTES_MAX + owner.length)
    .byte(VERSION)
    .varint(head.ackedBelow)
    .varint(head.lastIndex);
  if (owner !== "") encoder.raw(fromByteString(owner));
  return encoder.finish();
}

/** @throws CorruptRowError on bytes that {@link encodeSessionHead} never makes */
export function decodeSessionHead(row: Uint8Array): SessionHead {
  const decoder = new RowDecoder(row, "session").version(VERSION);
  return {
    ackedBelow: decoder.varint(),
    lastIndex: decoder.varint(),
    owner: toByteString(decoder.rest()),
  };
}
