import { LevelBytes } from "./level-bytes.ts";

/** Up to this many bytes, a loop copies faster than a call of a native function. */
const LOOP_BYTES_MAX = 16;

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
 * Decompresses one block in Snappy's raw format (google/snappy, format_description.txt). `output` has the length that
 * {@link unsnappyLength} returns.
 *
 * @throws {Error} if the input is not a complete valid block.
 */
export function unsnappy(
  input: Uint8Array,
  output: Uint8Array = new Uint8Array(unsnappyLength(input)),
): Uint8Array {
  const reader = new LevelBytes(input);
  const length = reader.varint();
  let filled = 0;
  while (!reader.isAtEnd) {
    const tag = reader.byte();
    filled +=
      (tag & 3) === 0 ? literal(tag, reader, output, filled) : copy(tag, reader, output, filled);
  }
  if (filled !== length) throw overrun();
  return output;
}

/** Writes bytes of the input from `to` on, and returns their number. */
function literal(tag: number, reader: LevelBytes, output: Uint8Array, to: number): number {
  // Up to 60 bytes the tag contains the length minus one, for more bytes the size of the length field that follows.
  const code = tag >>> 2;
  const size = (code < 60 ? code : reader.fixed(code - 59)) + 1;
  if (to + size > output.length) throw overrun();
  if (size > LOOP_BYTES_MAX) output.set(reader.take(size), to);
  else for (let at = 0; at < size; at++) output[to + at] = reader.byte();
  return size;
}

/** Repeats earlier bytes of the output from `to` on, and returns their number. Source and target may overlap. */
function copy(tag: number, reader: LevelBytes, output: Uint8Array, to: number): number {
  const kind = tag & 3;
  const size = kind === 1 ? ((tag >>> 2) & 7) + 4 : (tag >>> 2) + 1;
  const offset = kind === 1 ? ((tag >>> 5) << 8) | reader.byte() : reader.fixed(2 * kind - 2);
  const from = to - offset;
  if (offset === 0 || from < 0 || to + size > output.length) throw overrun();
  if (size > LOOP_BYTES_MAX && offset >= size) output.copyWithin(to, from, from + size);
  else if (size > LOOP_BYTES_MAX && offset === 1)
    output.fill(output[from] as number, to, to + size);
  else for (let at = 0; at < size; at++) output[to + at] = output[from + at] as number;
  return size;
}

function overrun(): Error {
  return new Error("corruption: a compressed block is malformed");
}
