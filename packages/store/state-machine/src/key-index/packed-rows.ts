import { type ByteString, type Row, scannedBytes, sliceByteString } from "@holdfast/base";
import { RowEncoder } from "../rows/row-encoder.ts";

/**
 * An entry is the length of its key (4 bytes), the length of its row (4 bytes), the key and the
 * row.
 */
const HEADER_BYTES = 8;
const ROW_LENGTH = 4;
/** A new buffer has this many times the size of its entries. */
const GROWTH = 1.5;
/**
 * A full buffer stays if it has at least this many times the size of its entries. Otherwise it
 * would soon be full again.
 */
const ROOM_MIN = 1.2;

const COPIES = new RowEncoder();
let scratch = new Uint8Array(0);

/**
 * Sorted rows in one buffer, so that the garbage collector has no work with them. A write appends
 * an entry. When the buffer is full, the live entries move to its start.
 */
export class PackedRows {
  #bytes = new Uint8Array(0);
  #view = new DataView(this.#bytes.buffer);
  /** Where the live entries start, in the order of their keys. */
  #starts = new Int32Array(0);
  #end = 0;
  /** The position that {@link get} has found last. A write usually follows a read of its key. */
  #found = 0;
  size = 0;
  /** The size of the live entries. */
  liveBytes = 0;

  /** The {@link memory} of a {@link slice} with these rows. */
  static memoryOf(rows: readonly Row[]): number {
    const entries = scannedBytes(rows) + HEADER_BYTES * rows.length;
    return ROOM_MIN * entries + Int32Array.BYTES_PER_ELEMENT * rows.length;
  }

  /** The allocated memory, in bytes. */
  get memory(): number {
    return this.#bytes.length + this.#starts.byteLength;
  }

  /** The number of keys below `key`. */
  rank(key: ByteString): number {
    const at = this.#search(key);
    return at < 0 ? ~at : at;
  }

  /** Returns a copy of the key's row. */
  get(key: ByteString): Uint8Array | undefined {
    const at = this.#search(key);
    this.#found = at < 0 ? ~at : at;
    return at < 0 ? undefined : this.rowAt(at);
  }

  keyAt(at: number): ByteString {
    const start = this.#starts[at] as number;
    const key = start + HEADER_BYTES;
    return sliceByteString(this.#bytes, key, key + this.#view.getInt32(start));
  }

  /** Returns a copy. */
  rowAt(at: number): Uint8Array {
    const start = this.#starts[at] as number;
    const row = start + HEADER_BYTES + this.#view.getInt32(start);
    const length = this.#view.getInt32(start + ROW_LENGTH);
    return COPIES.copyOf(this.#bytes, row, row + length);
  }

  /** Copies the key's new row. */
  set(key: ByteString, row: Uint8Array): void {
    const start = this.#append(key, row);
    const at = this.#search(key, Math.min(this.#found, this.size - 1));
    if (at < 0) this.#insert(~at, start);
    else {
      this.liveBytes -= this.#bytesAt(at);
      this.#starts[at] = start;
    }
  }

  delete(key: ByteString): void {
    const at = this.#search(key);
    if (at < 0) return;
    this.liveBytes -= this.#bytesAt(at);
    this.#starts.copyWithin(at, at + 1, this.size--);
  }

  /** Returns a copy of the rows at the positions `[from, to)`. */
  slice(from: number, to: number): PackedRows {
    const part = new PackedRows();
    part.#starts = this.#starts.slice(from, to);
    part.size = to - from;
    for (let at = from; at < to; at++) part.liveBytes += this.#bytesAt(at);
    part.#packFrom(this, new Uint8Array(Math.ceil(ROOM_MIN * part.liveBytes)));
    return part;
  }

  /**
   * Returns the position of a key, or else the bitwise complement of its rank. Tries `guess` first.
   */
  #search(key: ByteString, guess: number = this.size >>> 1): number {
    const bytes = this.#bytes;
    let low = 0;
    let high = this.size;
    // All keys between two keys have the prefix that both share with `key`, so a comparison skips
    // it.
    let sharedBelow = 0;
    let sharedAbove = 0;
    for (let middle = guess; low < high; middle = (low + high) >>> 1) {
      const start = this.#starts[middle] as number;
      const length = this.#view.getInt32(start);
      const first = start + HEADER_BYTES;
      const end = Math.min(length, key.length);
      let at = Math.min(sharedBelow, sharedAbove);
      while (at < end && bytes[first + at] === key.charCodeAt(at)) at++;
      const order =
        at < end ? (bytes[first + at] as number) - key.charCodeAt(at) : length - key.length;
      if (order === 0) return middle;
      if (order < 0) {
        low = middle + 1;
        sharedBelow = at;
      } else {
        high = middle;
        sharedAbove = at;
      }
    }
    return ~low;
  }

  #bytesAt(at: number): number {
    return entryBytes(this.#view, this.#starts[at] as number);
  }

  #insert(at: number, start: number): void {
    if (this.size === this.#starts.length) {
      const starts = new Int32Array(Math.ceil(GROWTH * (this.size + 1)));
      starts.set(this.#starts);
      this.#starts = starts;
    }
    this.#starts.copyWithin(at + 1, at, this.size++);
    this.#starts[at] = start;
  }

  #append(key: ByteString, row: Uint8Array): number {
    const length = HEADER_BYTES + key.length + row.length;
    if (this.#end + length > this.#bytes.length) {
      const needed = this.liveBytes + length;
      const stays = this.#bytes.length >= ROOM_MIN * needed;
      this.#packFrom(this, stays ? this.#bytes : new Uint8Array(Math.ceil(GROWTH * needed)));
    }
    const bytes = this.#bytes;
    const start = this.#end;
    this.#view.setInt32(start, key.length);
    this.#view.setInt32(start + ROW_LENGTH, row.length);
    for (let at = 0; at < key.length; at++) bytes[start + HEADER_BYTES + at] = key.charCodeAt(at);
    bytes.set(row, start + HEADER_BYTES + key.length);
    this.#end += length;
    this.liveBytes += length;
    return start;
  }

  /**
   * Moves the entries from the buffer of `source` to the start of `bytes`. Copies within one buffer
   * need no view for each entry.
   */
  #packFrom(source: PackedRows, bytes: Uint8Array<ArrayBuffer>): void {
    const packed = source.#end;
    if (scratch.length < 2 * packed) scratch = new Uint8Array(3 * packed);
    scratch.set(source.#bytes.subarray(0, packed));
    let end = 0;
    for (let at = 0; at < this.size; at++) {
      const start = this.#starts[at] as number;
      const length = entryBytes(source.#view, start);
      scratch.copyWithin(packed + end, start, start + length);
      this.#starts[at] = end;
      end += length;
    }
    bytes.set(scratch.subarray(packed, packed + end));
    this.#bytes = bytes;
    this.#view = new DataView(bytes.buffer);
    this.#end = end;
  }
}

function entryBytes(view: DataView, start: number): number {
  return HEADER_BYTES + view.getInt32(start) + view.getInt32(start + ROW_LENGTH);
}
