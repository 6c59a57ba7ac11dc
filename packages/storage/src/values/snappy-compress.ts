/** Offsets of copies have 16 bits, so each fragment is compressed alone. */
const FRAGMENT_BYTES = 65_536;
const HASH_BITS_MAX = 14;
const MATCH_BYTES_MIN = 4;
const COPY_BYTES_MAX = 64;
/** After this many positions without a match, the search skips one byte more in each step. */
const MISSES_PER_STEP = 32;
/** A view costs more than a loop over this many bytes. */
const LOOPED_BYTES_MAX = 60;
/** For each hash of four bytes, their last position in the fragment. */
const POSITIONS = new Uint16Array(1 << HASH_BITS_MAX);

/** The room that {@link snappyInto} needs for an input of this length. */
export function snappyBytesMax(length: number): number {
  return 32 + length + Math.ceil(length / 6);
}

/**
 * Writes `input` in Snappy's raw format to `out`, from `at` on, and returns the end. Like LevelDB's
 * compressor, it passes quickly over bytes that do not repeat (decision 84).
 */
export function snappyInto(input: Uint8Array, out: Uint8Array, at: number): number {
  let end = at;
  let length = input.length;
  for (; length >= 128; length >>>= 7) out[end++] = length | 128;
  out[end++] = length;
  for (let from = 0; from < input.length; from += FRAGMENT_BYTES)
    end = putFragment(input.subarray(from, from + FRAGMENT_BYTES), out, end);
  return end;
}

function putFragment(input: Uint8Array, out: Uint8Array, at: number): number {
  const { length } = input;
  const view = new DataView(input.buffer, input.byteOffset, length);
  const shift = Math.max(32 - HASH_BITS_MAX, Math.clz32(length));
  POSITIONS.fill(0, 0, 2 ** (32 - shift));
  let end = at;
  let written = 0;
  let misses = MISSES_PER_STEP;
  for (let next = 1; next + MATCH_BYTES_MIN <= length;) {
    const word = view.getInt32(next, true);
    const hash = Math.imul(word, 0x1e35a7bd) >>> shift;
    const earlier = POSITIONS[hash] as number;
    POSITIONS[hash] = next;
    if (view.getInt32(earlier, true) !== word) {
      const step = (misses / MISSES_PER_STEP) | 0;
      misses += step;
      next += step;
      continue;
    }
    const matched = matchLength(view, earlier, next);
    end = putLiteral(input, written, next, out, end);
    end = putCopy(next - earlier, matched, out, end);
    next += matched;
    written = next;
    misses = MISSES_PER_STEP;
  }
  return putLiteral(input, written, length, out, end);
}

function matchLength(view: DataView, earlier: number, next: number): number {
  const left = view.byteLength - next;
  let length = MATCH_BYTES_MIN;
  for (; length + 4 <= left; length += 4) {
    const differs = view.getInt32(earlier + length) ^ view.getInt32(next + length);
    if (differs !== 0) return length + (Math.clz32(differs) >>> 3);
  }
  while (length < left && view.getUint8(earlier + length) === view.getUint8(next + length))
    length++;
  return length;
}

function putLiteral(input: Uint8Array, from: number, to: number, out: Uint8Array, at: number) {
  const length = to - from;
  if (length === 0) return at;
  if (length <= LOOPED_BYTES_MAX) {
    out[at] = (length - 1) << 2;
    for (let byte = 0; byte < length; byte++) out[at + 1 + byte] = input[from + byte] as number;
    return at + 1 + length;
  }
  // The tag 61 means that two bytes with the length follow.
  out[at] = 61 << 2;
  out[at + 1] = length - 1;
  out[at + 2] = (length - 1) >>> 8;
  out.set(input.subarray(from, to), at + 3);
  return at + 3 + length;
}

function putCopy(distance: number, length: number, out: Uint8Array, at: number): number {
  if (length < 12 && distance < 2048) {
    out[at] = 1 | ((length - MATCH_BYTES_MIN) << 2) | ((distance >>> 8) << 5);
    out[at + 1] = distance;
    return at + 2;
  }
  let end = at;
  for (let left = length; left > 0; left -= COPY_BYTES_MAX) {
    out[end++] = 2 | ((Math.min(left, COPY_BYTES_MAX) - 1) << 2);
    out[end++] = distance;
    out[end++] = distance >>> 8;
  }
  return end;
}
