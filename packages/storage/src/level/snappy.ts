import { snappyUncompressor } from "hysnappy";
import { LevelBytes } from "./level-bytes.ts";

/** Created for the first block, because most commands read no table. */
let uncompress: ReturnType<typeof snappyUncompressor> | undefined;

/**
 * The length of a block after decompression.
 *
 * @throws {Error} if the length is impossible.
 */
export function unsnappyLength(input: Uint8Array): number {
  const length = new LevelBytes(input).varint();
  // An upper bound: no byte of input gives more than 64 bytes.
  if (length > input.length * 64) throw new Error("corruption: a compressed block is too long");
  return length;
}

/**
 * Decompresses one block in Snappy's raw format.
 *
 * @throws {Error} whose message begins with "corruption" if the input is not a complete valid block.
 */
export function unsnappy(input: Uint8Array): Uint8Array {
  const length = unsnappyLength(input);
  uncompress ??= snappyUncompressor();
  try {
    return uncompress(input, length);
  } catch (cause) {
    // A lack of memory must not make the node discard its store.
    if (cause instanceof RangeError) throw cause;
    throw new Error("corruption: a compressed block is malformed", { cause });
  }
}
