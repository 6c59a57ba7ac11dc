import { type ByteString, emptyBytes, toByteString } from "@holdfast/base";
import { CorruptFileError } from "../files/corrupt-file-error.ts";
import { KEY_TRAILER_BYTES, LevelBytes } from "./level-bytes.ts";

/**
 * The part of a table's first and last key that stays in memory. It has the same order against each
 * shorter key as the whole key has.
 */
export const TABLE_KEY_BYTES_MAX: number = 4 * 1024;
/** Enough for the numbers of a field, or for the length and the kept part of a key. */
const AHEAD_BYTES = TABLE_KEY_BYTES_MAX + 16;

/** A table that LevelDB uses. It is complete and never changes. */
export interface ManifestTable {
  readonly number: number;
  readonly level: number;
  readonly bytes: number;
  /** Its first and its last key, up to {@link TABLE_KEY_BYTES_MAX}. */
  readonly smallest: ByteString;
  readonly largest: ByteString;
  /** The whole length of both keys. */
  readonly boundaryBytes: number;
}

// The fields of a version edit (LevelDB's version_edit.cc).
const COMPARATOR = 1;
const LOG_NUMBER = 2;
const NEXT_FILE_NUMBER = 3;
const LAST_SEQUENCE = 4;
const COMPACT_POINTER = 5;
const DELETED_FILE = 6;
const NEW_FILE = 7;
const PREVIOUS_LOG_NUMBER = 9;

/**
 * One change in a manifest. It has two whole keys for each new table, so it can be nearly as large
 * as those tables. This class decodes it record by record.
 */
export class VersionEdit {
  log: number | undefined;
  /** The numbers of tables. A table that moves to another level is deleted, and then added. */
  readonly deleted: number[] = [];
  readonly added: ManifestTable[] = [];
  readonly #decoding = this.#decode();
  #input = new LevelBytes(emptyBytes());
  /** The bytes of earlier records that are not decoded yet. */
  #rest = emptyBytes();
  #hasLast = false;

  /**
   * Keeps no view of `record`. The fields are complete after the last one.
   *
   * @throws {CorruptFileError}
   */
  push(record: Uint8Array, isLast: boolean): void {
    this.#input = new LevelBytes(
      this.#rest.length === 0 ? record : Buffer.concat([this.#rest, record]),
    );
    this.#hasLast = isLast;
    this.#decoding.next();
    this.#rest = new Uint8Array(this.#input.take(this.#input.left));
  }

  *#decode(): Generator<void, void> {
    for (yield* this.#fill(); !this.#input.isAtEnd; yield* this.#fill()) yield* this.#field();
  }

  *#field(): Generator<void, void> {
    const input = this.#input;
    const field = input.varint();
    switch (field) {
      case COMPARATOR:
        input.string();
        break;
      case LOG_NUMBER:
        this.log = input.varint();
        break;
      case NEXT_FILE_NUMBER:
      case LAST_SEQUENCE:
      case PREVIOUS_LOG_NUMBER:
        input.varint();
        break;
      case COMPACT_POINTER:
        input.varint();
        yield* this.#key();
        break;
      case DELETED_FILE:
        input.varint();
        this.deleted.push(input.varint());
        break;
      case NEW_FILE:
        this.added.push(yield* this.#table());
        break;
      default:
        throw new CorruptFileError("malformed", `a manifest has an unknown field ${field}`);
    }
  }

  *#table(): Generator<void, ManifestTable> {
    const input = this.#input;
    const [level, number, bytes] = [input.varint(), input.varint(), input.varint()];
    const [first, last] = [yield* this.#key(), yield* this.#key()];
    const boundaryBytes = first.length + last.length;
    return { level, number, bytes, smallest: first.key, largest: last.key, boundaryBytes };
  }

  *#key(): Generator<void, { readonly key: ByteString; readonly length: number }> {
    yield* this.#fill();
    const length = this.#input.varint();
    const kept = Math.max(0, Math.min(length - KEY_TRAILER_BYTES, TABLE_KEY_BYTES_MAX));
    const key = toByteString(this.#input.take(kept));
    let skipped = length - kept;
    while (skipped > this.#input.left && !this.#hasLast) {
      skipped -= this.#input.take(this.#input.left).length;
      yield;
    }
    this.#input.skip(skipped);
    return { key, length };
  }

  /** Waits for further records until the input has {@link AHEAD_BYTES}. */
  *#fill(): Generator<void, void> {
    while (this.#input.left < AHEAD_BYTES && !this.#hasLast) yield;
  }
}
