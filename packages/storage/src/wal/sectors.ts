/**
 * A disk writes a sector completely or not at all. Byte 0 of each sector is a marker derived from
 * the segment's number, so that after a crash it shows which sectors of a frame were written
 * (decision 14).
 */
export const SECTOR_BYTES = 512;
/** The bytes of a sector without its marker. */
export const SECTOR_PAYLOAD_BYTES: number = SECTOR_BYTES - 1;

const MARKERS = 255;
const LOW = 0x1_0000_0000;

/** A segment's sector marker. It is never 0, the value of an unused sector. */
export function markerOf(segmentNumber: number): number {
  return 1 + (segmentNumber % MARKERS);
}

/** Whether the sectors of two segments cannot be told apart by their markers. */
export function sameMarker(segments: { readonly one: number; readonly other: number }): boolean {
  return markerOf(segments.one) === markerOf(segments.other);
}

/** Writes little-endian values into a frame, before its sectors get their markers. */
export class PayloadWriter {
  readonly #bytes: Uint8Array;
  readonly #view: DataView;
  #at: number;

  constructor(bytes: Uint8Array, at: number) {
    this.#bytes = bytes;
    this.#view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
    this.#at = at;
  }

  get at(): number {
    return this.#at;
  }

  u8(value: number): void {
    this.#bytes[this.#at++] = value;
  }

  u16(value: number): void {
    this.#view.setUint16(this.#at, value, true);
    this.#at += 2;
  }

  u32(value: number): void {
    this.#view.setUint32(this.#at, value, true);
    this.#at += 4;
  }

  u64(value: number): void {
    this.u32((value % LOW) >>> 0);
    this.u32(Math.floor(value / LOW));
  }

  block(block: Uint8Array): void {
    this.#bytes.set(block, this.#at);
    this.#at += block.length;
  }
}

/** A payload ends too early or has an invalid value. Only used inside this package. */
export class InvalidPayloadError extends Error {}

/** Reads what {@link PayloadWriter} wrote: at most `length` bytes without markers. */
export class SectorReader {
  readonly #bytes: Uint8Array;
  #at: number;
  #left: number;

  constructor(bytes: Uint8Array, at: number, length: number) {
    this.#bytes = bytes;
    this.#at = at;
    this.#left = length;
  }

  get left(): number {
    return this.#left;
  }

  u8(): number {
    if (--this.#left < 0) throw new InvalidPayloadError("truncated value in payload");
    if (this.#at % SECTOR_BYTES === 0) this.#at++;
    return this.#bytes[this.#at++] as number;
  }

  u16(): number {
    return this.u8() | (this.u8() << 8);
  }

  u32(): number {
    return (this.u8() | (this.u8() << 8) | (this.u8() << 16) | (this.u8() << 24)) >>> 0;
  }

  u64(): number {
    const low = this.u32();
    const value = this.u32() * LOW + low;
    if (!Number.isSafeInteger(value)) throw new InvalidPayloadError("a number exceeds 2^53 - 1");
    return value;
  }

  /** Returns a copy, so that the result does not keep the whole buffer in memory. */
  block(length: number): Uint8Array {
    this.#claim(length);
    const block = new Uint8Array(length);
    let filled = 0;
    while (filled < length) {
      const run = this.#run(length - filled);
      block.set(this.#bytes.subarray(this.#at, this.#at + run), filled);
      this.#at += run;
      filled += run;
    }
    return block;
  }

  skip(length: number): void {
    this.#claim(length);
    let left = length;
    while (left > 0) {
      const run = this.#run(left);
      this.#at += run;
      left -= run;
    }
  }

  #claim(length: number): void {
    if (length > this.#left) throw new InvalidPayloadError("truncated block in payload");
    this.#left -= length;
  }

  #run(wanted: number): number {
    if (this.#at % SECTOR_BYTES === 0) this.#at++;
    return Math.min(wanted, SECTOR_BYTES - (this.#at % SECTOR_BYTES));
  }
}
