import { FORMAT_VERSION, type MessageField, packFields } from "./message-codec.ts";

const INT64 = 0xd3;
/** The maximum size of a number, or of the type and length before a byte string. */
const HEAD_BYTES_MAX = 9;
/** If a message uses less than this share of its buffer, the used part is copied. */
const WORTH_KEEPING = 0.8;

/**
 * Writes a message value by value. It needs no array for the fields of each value, which makes large messages several
 * times faster. The bytes are the same as those of `encodeMessage`.
 */
export class MessageWriter {
  #bytes: Uint8Array;
  #at = 1;

  /** Starts a message of about `bytesExpected` bytes. */
  constructor(bytesExpected: number, version: number = FORMAT_VERSION) {
    this.#bytes = new Uint8Array(bytesExpected + HEAD_BYTES_MAX);
    this.#bytes[0] = version;
  }

  get length(): number {
    return this.#at;
  }

  /** Makes room for about `bytes` more, so that a large value is not copied each time the buffer grows. */
  expect(bytes: number): this {
    this.#reserve(bytes);
    return this;
  }

  /** Starts an array. Its `length` elements must follow. */
  array(length: number): this {
    this.#reserve(0);
    if (length < 16) return this.#byte(0x90 | length);
    if (length < 0x1_0000) return this.#byte(0xdc).#uint16(length);
    return this.#byte(0xdd).#uint32(length);
  }

  /** Writes a whole number from 0 to 2^53 - 1. */
  whole(value: number): this {
    this.#reserve(0);
    if (value < 0x80) return this.#byte(value);
    if (value < 0x100) return this.#byte(0xcc).#byte(value);
    if (value < 0x1_0000) return this.#byte(0xcd).#uint16(value);
    if (value <= 0xffff_ffff) return this.#byte(0xce).#uint32(value);
    this.#byte(INT64).#uint32(Math.floor(value / 0x1_0000_0000));
    return this.#uint32(value % 0x1_0000_0000);
  }

  boolean(value: boolean): this {
    this.#reserve(0);
    return this.#byte(value ? 0xc3 : 0xc2);
  }

  bytes(value: Uint8Array): this {
    this.#bytesHead(value.length);
    this.#bytes.set(value, this.#at);
    this.#at += value.length;
    return this;
  }

  /** Writes a string of the code units 0–255 as bytes. */
  byteString(value: string): this {
    this.#bytesHead(value.length);
    const bytes = this.#bytes;
    const start = this.#at;
    for (let at = 0; at < value.length; at++) bytes[start + at] = value.charCodeAt(at);
    this.#at = start + value.length;
    return this;
  }

  /** Writes any value. */
  field(value: MessageField): this {
    if (typeof value === "number" && value >>> 0 === value) return this.whole(value);
    if (typeof value === "boolean") return this.boolean(value);
    if (typeof value !== "object") return this.#rareNumber(value);
    if (!Array.isArray(value)) return this.bytes(value as Uint8Array);
    this.array(value.length);
    for (const element of value) this.field(element);
    return this;
  }

  #rareNumber(value: number | bigint): this {
    // An array of one element has a head of one byte.
    const packed = packFields([value]).subarray(1);
    this.#reserve(packed.length);
    this.#bytes.set(packed, this.#at);
    this.#at += packed.length;
    return this;
  }

  /** The message, as a view of a buffer that may be much larger. */
  written(): Uint8Array {
    return this.#bytes.subarray(0, this.#at);
  }

  finish(): Uint8Array {
    const written = this.written();
    return this.#at < this.#bytes.length * WORTH_KEEPING ? written.slice() : written;
  }

  #bytesHead(length: number): this {
    this.#reserve(length);
    if (length < 0x100) return this.#byte(0xc4).#byte(length);
    if (length < 0x1_0000) return this.#byte(0xc5).#uint16(length);
    return this.#byte(0xc6).#uint32(length);
  }

  /** Makes room for a value with `bytes` bytes after its head. */
  #reserve(bytes: number): void {
    const needed = this.#at + HEAD_BYTES_MAX + bytes;
    if (needed <= this.#bytes.length) return;
    const larger = new Uint8Array(Math.max(needed, 2 * this.#bytes.length));
    larger.set(this.#bytes.subarray(0, this.#at));
    this.#bytes = larger;
  }

  #byte(value: number): this {
    this.#bytes[this.#at++] = value;
    return this;
  }

  #uint16(value: number): this {
    return this.#byte(value >>> 8).#byte(value);
  }

  #uint32(value: number): this {
    return this.#uint16(value >>> 16).#uint16(value);
  }
}
