import type { KeyspaceLimits } from "@holdfast/protocol/commands";
import { RowDecoder } from "./row-decoder.ts";
import { RowEncoder } from "./row-encoder.ts";

const VERSION = 1;
const BYTES_MAX = 1 + 2 * 8;

export function encodeLimits({ revisionBytes, items }: KeyspaceLimits): Uint8Array {
  return new RowEncoder()
    .begin(BYTES_MAX)
    .byte(VERSION)
    .varint(revisionBytes)
    .varint(items)
    .finish();
}

/** @throws DamagedRowError on bytes that {@link encodeLimits} never makes */
export function decodeLimits(row: Uint8Array): KeyspaceLimits {
  const decoder = new RowDecoder(row, "limits").version(VERSION);
  return { revisionBytes: decoder.varint(), items: decoder.varint() };
}
