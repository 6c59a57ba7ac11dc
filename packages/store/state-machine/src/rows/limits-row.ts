import type { KeyspaceLimits } from "@holdfast/protocol/commands";
import { RowDecoder } from "./row-decoder.ts";
import { RowEncoder } from "./row-encoder.ts";

const VERSION = 1;
/** Older builds would ignore trailing fields, but they reject an unknown version. */
const VERSION_WITH_SHARES = 2;
const BYTES_MAX = 1 + 5 * 8;

export function encodeLimits({ revisionBytes, items, shares }: KeyspaceLimits): Uint8Array {
  const encoder = new RowEncoder()
    .begin(BYTES_MAX)
    .byte(shares === undefined ? VERSION : VERSION_WITH_SHARES)
    .varint(revisionBytes)
    .varint(items);
  if (shares !== undefined)
    encoder.varint(shares.poolBytes).varint(shares.leases).varint(shares.sessions);
  return encoder.finish();
}

/** @throws CorruptRowError on bytes that {@link encodeLimits} never makes */
export function decodeLimits(row: Uint8Array): KeyspaceLimits {
  const hasShares = row[0] !== VERSION;
  const decoder = new RowDecoder(row, "limits").version(hasShares ? VERSION_WITH_SHARES : VERSION);
  const limits = { revisionBytes: decoder.varint(), items: decoder.varint() };
  if (!hasShares) return limits;
  const shares = {
    poolBytes: decoder.varint(),
    leases: decoder.varint(),
    sessions: decoder.varint(),
  };
  return { ...limits, shares };
}
