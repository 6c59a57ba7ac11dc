import { HoldfastError, messageOf } from "@holdfast/base";
import { snappyUncompressor } from "hysnappy";
import { CorruptFileError } from "../files/corrupt-file-error.ts";
import { LevelBytes } from "./level-bytes.ts";

type Uncompress = ReturnType<typeof snappyUncompressor>;

/** Created on demand, because most commands read no table. */
let loaded: Uncompress | undefined;

/** The process cannot run WebAssembly. The store is not corrupted. */
class NoWebAssemblyError extends HoldfastError {
  readonly code = "NO_WEBASSEMBLY";
  readonly outcome = "not-applied";
}

/**
 * Loads the decompressor once.
 *
 * @throws {NoWebAssemblyError} if the process cannot run it.
 */
export function loadSnappy(): Uncompress {
  if (loaded !== undefined) return loaded;
  // A large block makes the decompressor's memory grow, which detaches its buffer. At the first
  // detached buffer, V8 discards all optimized code that uses typed arrays. That is cheap now, and
  // takes seconds under load (decision 51).
  const buffer = new ArrayBuffer(1);
  structuredClone(buffer, { transfer: [buffer] });
  try {
    loaded = snappyUncompressor();
    return loaded;
  } catch (cause) {
    throw new NoWebAssemblyError(
      `Holdfast requires WebAssembly to read its data (${messageOf(cause)}): start Node.js without --jitless, or raise ulimit -v`,
      { cause },
    );
  }
}

/**
 * The length of a block after decompression.
 *
 * @throws {Error} if the length is impossible.
 */
export function snappyUncompressedLength(input: Uint8Array): number {
  const length = new LevelBytes(input).varint();
  // An upper bound: no byte of input gives more than 64 bytes.
  if (length > input.length * 64)
    throw new CorruptFileError("malformed", "a compressed block is too long");
  return length;
}

/**
 * Decompresses one block in Snappy's raw format.
 *
 * @throws {CorruptFileError} if the input is not a complete valid
 * block.
 */
export function snappyUncompress(input: Uint8Array): Uint8Array {
  const length = snappyUncompressedLength(input);
  const uncompress = loadSnappy();
  try {
    return uncompress(input, length);
  } catch (cause) {
    // A lack of memory must not make the node discard its store.
    if (cause instanceof RangeError) throw cause;
    throw new CorruptFileError("malformed", "a compressed block is malformed", { cause });
  }
}
