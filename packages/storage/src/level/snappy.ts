import { LevelBytes } from "./level-bytes.ts";

// The kinds of elements, in the two lowest bits of their first byte.
const LITERAL = 0;
const COPY_1 = 1;
/** A literal's first byte has its length minus one. From this number on, it tells how many further bytes have the length. */
const LONG_LITERAL = 60;
/** Up to this many bytes, a loop copies faster than a call of a native function. */
const LOOP_BYTES_MAX = 64;
const WORD_BYTES = 4;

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
  const elements = new LevelBytes(input);
  const length = elements.varint();
  const [source, target] = [viewOf(input), viewOf(output)];
  let filled = 0;
  while (!elements.isAtEnd) {
    const tag = elements.byte();
    const size = sizeOf(tag, elements);
    if (filled + size > length) throw malformed();
    if ((tag & 3) !== LITERAL) repeat(target, filled, offsetOf(tag, elements), size);
    else if (size > LOOP_BYTES_MAX) output.set(elements.take(size), filled);
    else copy(source, elements.skip(size), target, filled, size);
    filled += size;
  }
  if (filled !== length) throw malformed();
  return output;
}

/** The number of bytes that an element produces. */
function sizeOf(tag: number, fields: LevelBytes): number {
  const code = tag >>> 2;
  if ((tag & 3) === COPY_1) return (code & 7) + 4;
  const isLong = (tag & 3) === LITERAL && code >= LONG_LITERAL;
  return (isLong ? fields.fixed(code + 1 - LONG_LITERAL) : code) + 1;
}

/** How far back a copy begins. */
function offsetOf(tag: number, fields: LevelBytes): number {
  const kind = tag & 3;
  return kind === COPY_1 ? ((tag >>> 5) << 8) | fields.byte() : fields.fixed(2 * kind - 2);
}

/** Repeats the bytes that begin `offset` before `to`. They may overlap the new bytes. */
function repeat(bytes: DataView, to: number, offset: number, size: number): void {
  if (offset === 0 || offset > to) throw malformed();
  if (offset >= WORD_BYTES) return copy(bytes, to - offset, bytes, to, size);
  // A short pattern also repeats at a multiple of its length, which is far enough for whole words.
  const distance = WORD_BYTES * offset;
  const single = Math.min(size, distance);
  for (let at = to; at < to + single; at++) bytes.setUint8(at, bytes.getUint8(at - offset));
  copy(bytes, to + single - distance, bytes, to + single, size - single);
}

/** Copies word by word, in ascending order. */
function copy(source: DataView, from: number, target: DataView, to: number, size: number): void {
  let at = 0;
  for (; at + WORD_BYTES <= size; at += WORD_BYTES) {
    target.setInt32(to + at, source.getInt32(from + at, true), true);
  }
  for (; at < size; at++) target.setUint8(to + at, source.getUint8(from + at));
}

function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
}

function malformed(): Error {
  return new Error("corruption: a compressed block is malformed");
}
