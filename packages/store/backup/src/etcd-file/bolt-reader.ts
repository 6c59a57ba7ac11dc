import { SnapshotFileCorruptError } from "../snapshot-file/snapshot-format.ts";
import {
  BRANCH,
  ELEMENT_BYTES,
  FORMAT_VERSION,
  fnv1a,
  HEADER_BYTES,
  LEAF,
  MAGIC,
  META_BYTES,
} from "./bolt-file.ts";

/** One page with its overflow pages, in bytes. A leaf has up to four large values. */
const PAGE_BYTES_MAX = 256 * 1024 * 1024;
/** Levels of a tree. Each branch has at least two children, so no real file comes near it. */
const DEPTH_MAX = 64;
/** The value of a bucket starts with its root page and a sequence number. */
const BUCKET_HEADER_BYTES = 16;

/** The bytes of a database. */
export interface BoltSource {
  readonly size: number;
  /** The range is within `size`. */
  read(position: number, bytes: number): Buffer;
}

export type BoltEntry = readonly [key: Buffer, value: Buffer];

/** Whether a file starts like a database of bbolt. */
export function looksLikeBolt(source: BoltSource): boolean {
  return source.size >= HEADER_BYTES + 4 && source.read(HEADER_BYTES, 4).readUInt32LE() === MAGIC;
}

/**
 * Reads the buckets of a database of bbolt. All methods throw {@link SnapshotFileCorruptError} for
 * a malformed file.
 */
export class BoltReader {
  readonly #source: BoltSource;
  readonly #pageBytes: number;
  readonly #buckets = new Map<string, Buffer>();
  /** No page belongs to two trees, so a file that makes the reader exceed its size has a cycle. */
  #bytesRead = 0;

  constructor(source: BoltSource) {
    this.#source = source;
    const first = this.#meta(0);
    const second = this.#meta(first.pageBytes);
    this.#pageBytes = first.pageBytes;
    const { root } = second.transaction > first.transaction ? second : first;
    for (const [name, value] of this.#walk(this.#page(root), 1)) {
      this.#buckets.set(name.toString(), value);
    }
  }

  has(bucket: string): boolean {
    return this.#buckets.has(bucket);
  }

  /**
   * Yields the entries of a bucket, ordered by key; none if it does not exist. Read each bucket
   * only once.
   */
  *entries(bucket: string): Generator<BoltEntry> {
    const value = this.#buckets.get(bucket);
    if (value === undefined) return;
    const root = slice(value, 0, BUCKET_HEADER_BYTES).readBigUInt64LE();
    // A small bucket has its only page in its value.
    const page = root === 0n ? value.subarray(BUCKET_HEADER_BYTES) : this.#page(root);
    let last: Buffer | undefined;
    for (const entry of this.#walk(page, 1)) {
      checkIntact(last === undefined || last.compare(entry[0]) < 0, "its keys are out of order");
      [last] = entry;
      yield entry;
    }
  }

  *#walk(page: Buffer, depth: number): Generator<BoltEntry> {
    const header = slice(page, 0, HEADER_BYTES);
    const type = header.readUInt16LE(8);
    checkIntact((type === LEAF || type === BRANCH) && depth <= DEPTH_MAX, "a tree is malformed");
    const end = HEADER_BYTES + ELEMENT_BYTES * header.readUInt16LE(10);
    let contentEnd = end;
    for (let at = HEADER_BYTES; at < end; at += ELEMENT_BYTES) {
      const element = slice(page, at, ELEMENT_BYTES);
      if (type === BRANCH) {
        yield* this.#walk(this.#page(element.readBigUInt64LE(8)), depth + 1);
        continue;
      }
      const keyAt = at + element.readUInt32LE(4);
      checkIntact(keyAt >= contentEnd, "the entries of a page overlap");
      const key = slice(page, keyAt, element.readUInt32LE(8));
      const value = slice(page, keyAt + key.length, element.readUInt32LE(12));
      contentEnd = keyAt + key.length + value.length;
      yield [key, value];
    }
  }

  #meta(position: number): { pageBytes: number; root: bigint; transaction: bigint } {
    const meta = this.#read(position + HEADER_BYTES, META_BYTES + 8);
    const isIntact = meta.readBigUInt64LE(META_BYTES) === fnv1a(meta.subarray(0, META_BYTES));
    const pageBytes = meta.readUInt32LE(8);
    checkIntact(isIntact && pageBytes > META_BYTES, "a meta page is corrupted");
    checkIntact(meta.readUInt32LE(4) === FORMAT_VERSION, "it has an unknown bbolt format");
    return { pageBytes, root: meta.readBigUInt64LE(16), transaction: meta.readBigUInt64LE(48) };
  }

  #page(number: bigint): Buffer {
    const position = Number(number) * this.#pageBytes;
    const first = this.#read(position, this.#pageBytes);
    checkIntact(first.readBigUInt64LE() === number, `page ${number} is corrupted`);
    const bytes = (1 + first.readUInt32LE(12)) * this.#pageBytes;
    this.#bytesRead += bytes;
    checkIntact(this.#bytesRead <= this.#source.size, "its pages overlap");
    return bytes === first.length ? first : this.#read(position, bytes);
  }

  #read(position: number, bytes: number): Buffer {
    checkIntact(
      position + bytes <= this.#source.size,
      "it references a page past the end of the file",
    );
    checkIntact(bytes <= PAGE_BYTES_MAX, `a page exceeds ${PAGE_BYTES_MAX} bytes`);
    return this.#source.read(position, bytes);
  }
}

function slice(page: Buffer, from: number, bytes: number): Buffer {
  checkIntact(from + bytes <= page.length, "an entry overruns its page");
  return page.subarray(from, from + bytes);
}

/** @throws SnapshotFileCorruptError with `problem`, unless the condition holds */
export function checkIntact(condition: boolean, problem: string): asserts condition {
  if (!condition) throw new SnapshotFileCorruptError(problem);
}
