import { RowDecoder } from "./row-decoder.ts";
import type { RowEncoder } from "./row-encoder.ts";

const VERSION = 1;
const ROW_BYTES = 1 + 8;

/** Encodes the value of a `page` row: the number of keys in one page of the key index. */
export function encodePage(encoder: RowEncoder, count: number): Uint8Array {
  return encoder.begin(ROW_BYTES).byte(VERSION).varint(count).finish();
}

/** @throws CorruptRowError on bytes that {@link encodePage} never makes */
export function decodePage(row: Uint8Array): number {
  return new RowDecoder(row, "page").version(VERSION).varint();
}
