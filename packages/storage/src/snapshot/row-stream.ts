import { type ByteString, fromByteString, type Row, toByteString } from "@holdfast/base";
import { SnapshotCorruptError } from "./snapshot-chunk.ts";

/** Before each row: the lengths of its key and its value, each in 4 bytes, little-endian. */
const HEADER_BYTES = 8;

/**
 * Encodes rows as a stream and splits it into equal-sized pieces. A row may span several pieces.
 */
export class RowStreamEncoder {
  readonly #pieceBytes: number;
  readonly #done: Uint8Array[] = [];
  #piece: Uint8Array;
  #filled = 0;
  readonly #header = new Uint8Array(HEADER_BYTES);
  readonly #lengths = new DataView(this.#header.buffer);

  constructor(pieceBytes: number) {
    this.#pieceBytes = pieceBytes;
    this.#piece = new Uint8Array(pieceBytes);
  }

  /** The number of complete pieces. */
  get pieces(): number {
    return this.#done.length;
  }

  add({ key, value }: Row): void {
    this.#lengths.setUint32(0, key.length, true);
    this.#lengths.setUint32(4, value.length, true);
    this.#put(this.#header);
    this.#put(fromByteString(key));
    this.#put(value);
  }

  /** Removes the oldest complete piece. */
  take(): Uint8Array | undefined {
    return this.#done.shift();
  }

  /** Removes the incomplete last piece, which may be empty. */
  takeRest(): Uint8Array {
    const rest = this.#piece.subarray(0, this.#filled);
    this.#piece = new Uint8Array(0);
    this.#filled = 0;
    return rest;
  }

  #put(bytes: Uint8Array): void {
    for (let from = 0; from < bytes.length;) {
      const to = Math.min(bytes.length, from + this.#pieceBytes - this.#filled);
      this.#piece.set(
        from === 0 && to === bytes.length ? bytes : bytes.subarray(from, to),
        this.#filled,
      );
      this.#filled += to - from;
      from = to;
      if (this.#filled < this.#pieceBytes) continue;
      this.#done.push(this.#piece);
      this.#piece = new Uint8Array(this.#pieceBytes);
      this.#filled = 0;
    }
  }
}

/** Decodes rows from the pieces of a stream, in order. */
export class RowStreamDecoder {
  readonly #rowBytesMax: number;
  /** The beginning of an incomplete row. */
  #open: Uint8Array[] = [];
  #openBytes = 0;
  #neededBytes = HEADER_BYTES;
  #lastKey: ByteString | undefined;

  constructor(rowBytesMax: number) {
    this.#rowBytesMax = rowBytesMax;
  }

  /** Whether the stream may end here. */
  get isBetweenRows(): boolean {
    return this.#openBytes === 0;
  }

  /**
   * Returns the rows that end in this piece. Their values may be views of it.
   *
   * @throws SnapshotCorruptError if a row is too large, or not in key order
   */
  push(piece: Uint8Array): readonly Row[] {
    const rows: Row[] = [];
    for (let rest = piece; rest.length > 0;) {
      // Only a row that spans pieces is copied.
      const part = this.isBetweenRows
        ? rest
        : rest.subarray(0, this.#neededBytes - this.#openBytes);
      rest = rest.subarray(part.length);
      this.#open.push(part);
      this.#openBytes += part.length;
      if (this.#openBytes < this.#neededBytes) break;
      const bytes = joined(this.#open, this.#openBytes);
      const at = this.#decode(bytes, rows);
      this.#open = at === bytes.length ? [] : [bytes.subarray(at)];
      this.#openBytes = bytes.length - at;
    }
    return rows;
  }

  /** Decodes complete rows and returns the offset of the first incomplete one. */
  #decode(bytes: Uint8Array, rows: Row[]): number {
    const lengths = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
    let at = 0;
    this.#neededBytes = HEADER_BYTES;
    while (bytes.length - at >= HEADER_BYTES) {
      const keyLength = lengths.getUint32(at, true);
      const valueLength = lengths.getUint32(at + 4, true);
      const rowBytes = HEADER_BYTES + keyLength + valueLength;
      if (rowBytes > this.#rowBytesMax) {
        throw new SnapshotCorruptError(
          `a row is ${rowBytes} bytes, which exceeds the limit of ${this.#rowBytesMax}`,
        );
      }
      if (bytes.length - at < rowBytes) {
        this.#neededBytes = rowBytes;
        return at;
      }
      const valueAt = at + HEADER_BYTES + keyLength;
      const key = toByteString(bytes.subarray(at + HEADER_BYTES, valueAt));
      this.#checkOrder(key);
      at += rowBytes;
      rows.push({ key, value: bytes.subarray(valueAt, at) });
    }
    return at;
  }

  #checkOrder(key: ByteString): void {
    if (this.#lastKey !== undefined && key <= this.#lastKey) {
      throw new SnapshotCorruptError("the rows are not in key order");
    }
    this.#lastKey = key;
  }
}

function joined(pieces: readonly Uint8Array[], length: number): Uint8Array {
  const [only] = pieces;
  if (only !== undefined && pieces.length === 1) return only;
  const all = new Uint8Array(length);
  let at = 0;
  for (const piece of pieces) {
    all.set(piece, at);
    at += piece.length;
  }
  return all;
}
