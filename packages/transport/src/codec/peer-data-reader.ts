import { MalformedPeerDataError } from "./peer-fields.ts";

/** Limit for nested arrays. The formats in use need four. */
const DEPTH_MAX = 16;
const NUMBER = new DataView(new ArrayBuffer(8));

/**
 * Decodes MessagePack from peers, which has no maps and no extensions (decision 53). Byte strings are views of `bytes`.
 * Integers of 64 bits become `bigint`, which no field accepts.
 *
 * @param start the position of the value
 * @throws MalformedPeerDataError if the bytes are not exactly one valid value
 */
export function unpackPeerData(bytes: Uint8Array, start = 0): unknown {
  const reader = new PeerDataReader(bytes, start);
  const value = reader.value(0);
  reader.end();
  return value;
}

class PeerDataReader {
  readonly #bytes: Uint8Array;
  #at: number;

  constructor(bytes: Uint8Array, start: number) {
    this.#bytes = bytes;
    this.#at = start;
  }

  /** @param depth the number of arrays around the value */
  value(depth: number): unknown {
    const token = this.#bytes[this.#skip(1)] as number;
    if (token < 0x80) return token;
    if (token >= 0x90 && token <= 0x9f) return this.#array(token & 0x0f, depth);
    if (token === 0xcb) return this.#number(8).getFloat64(0);
    if (token >= 0xcc && token <= 0xce) return this.#unsigned(1 << (token - 0xcc));
    if (token >= 0xc4 && token <= 0xc6) return this.#view(this.#unsigned(1 << (token - 0xc4)));
    if (token === 0xdc || token === 0xdd) {
      return this.#array(this.#unsigned(2 << (token - 0xdc)), depth);
    }
    return this.#rareValue(token);
  }

  end(): void {
    const left = this.#bytes.length - this.#at;
    if (left > 0) throw this.#malformed(`${left} bytes too many`);
  }

  #rareValue(token: number): unknown {
    if (token >= 0xe0) return token - 0x100;
    if (token >= 0xa0 && token <= 0xbf) return this.#text(token & 0x1f);
    if (token >= 0xd9 && token <= 0xdb) return this.#text(this.#unsigned(1 << (token - 0xd9)));
    switch (token) {
      case 0xc0:
        return null;
      case 0xc2:
        return false;
      case 0xc3:
        return true;
      case 0xca:
        return this.#number(4).getFloat32(0);
      case 0xcf:
        return this.#number(8).getBigUint64(0);
      case 0xd0:
        return this.#number(1).getInt8(0);
      case 0xd1:
        return this.#number(2).getInt16(0);
      case 0xd2:
        return this.#number(4).getInt32(0);
      case 0xd3:
        return this.#number(8).getBigInt64(0);
      default:
        this.#at--;
        throw this.#malformed("a type that is not allowed");
    }
  }

  /** The array grows with its elements, so a wrong length cannot make the reader allocate memory. */
  #array(length: number, depth: number): readonly unknown[] {
    if (depth >= DEPTH_MAX) throw this.#malformed(`nested deeper than ${DEPTH_MAX} arrays`);
    const elements: unknown[] = [];
    while (elements.length < length) elements.push(this.value(depth + 1));
    return elements;
  }

  #unsigned(width: number): number {
    let value = 0;
    for (let at = this.#skip(width); at < this.#at; at++) {
      value = value * 256 + (this.#bytes[at] as number);
    }
    return value;
  }

  /** Returns the next bytes in a view that the next call overwrites. */
  #number(width: number): DataView {
    const start = this.#skip(width);
    for (let at = 0; at < width; at++) NUMBER.setUint8(at, this.#bytes[start + at] as number);
    return NUMBER;
  }

  #view(length: number): Uint8Array {
    return this.#bytes.subarray(this.#skip(length), this.#at);
  }

  #text(length: number): string {
    const { buffer, byteOffset } = this.#view(length);
    return Buffer.from(buffer, byteOffset, length).toString();
  }

  /** Returns the position before the skipped bytes. */
  #skip(length: number): number {
    const start = this.#at;
    this.#at = Math.min(start + length, this.#bytes.length);
    if (this.#at < start + length) throw this.#malformed("the bytes end too early");
    return start;
  }

  #malformed(what: string): MalformedPeerDataError {
    return new MalformedPeerDataError(`peer data cannot be read: at byte ${this.#at}: ${what}`);
  }
}
