import { open } from "node:fs/promises";
import type { CheckpointFile } from "../engine.ts";
import { CorruptFileError } from "../files/corrupt-file-error.ts";
import { KEY_TRAILER_BYTES, LevelBytes, PUT, type RowVisitor } from "./level-bytes.ts";
import { levelChecksum } from "./level-logs.ts";
import { snappyUncompress } from "./snappy.ts";

// LevelDB's table format: blocks with trailers, and a footer that points to the last two blocks.
export const FOOTER_BYTES = 48;
const MAGIC = Uint8Array.of(0x57, 0xfb, 0x80, 0x8b, 0x24, 0x75, 0x47, 0xdb);
/** One byte for the compression and four for the checksum, which also covers that byte. */
export const TRAILER_BYTES = 5;
export const SNAPPY = 1;
/** A block ends with its restart points and their count. */
export const RESTART_BYTES = 4;
/** This much is read and verified in one event-loop iteration. */
const STEP_BYTES = 512 * 1024;
/** Scratch buffer for prefix-compressed keys. Larger blocks get their own. */
const KEY = new Uint8Array(8 * 1024);

export interface BlockHandle {
  readonly offset: number;
  /** Without the trailer. */
  readonly size: number;
}

/** Called after each step with the number of bytes read. The caller may delay the next step. */
export type TableThrottle = (bytes: number) => Promise<void>;

/**
 * Verifies all bytes of a table against LevelDB's checksums. LevelDB's reads skip this check: a
 * flipped bit can hide a key or change a value, and one in the filter also hides keys.
 *
 * @throws {CorruptFileError} or the system's error.
 */
export async function checkLevelTable(path: string, pace: TableThrottle): Promise<void> {
  const file = await open(path, "r");
  try {
    const read = async (offset: number, length: number): Promise<Uint8Array> => {
      const bytes = Buffer.allocUnsafe(length);
      for (let filled = 0; filled < length;) {
        const { bytesRead } = await file.read(bytes, filled, length - filled, offset + filled);
        if (bytesRead === 0)
          throw new CorruptFileError("truncated", "the table has a truncated block", {
            file: path,
            offset,
          });
        filled += bytesRead;
      }
      return bytes;
    };
    await checkTableFile({ name: path, bytes: (await file.stat()).size, read }, pace);
  } finally {
    await file.close();
  }
}

/** Like {@link checkLevelTable}. Passes each version of each row to `visit`, except deletions. */
export function checkTableFile(
  file: CheckpointFile,
  pace: TableThrottle,
  visit?: RowVisitor,
): Promise<void> {
  return new TableCheck(file, pace, visit).run();
}

class TableCheck {
  readonly #path: string;
  readonly #file: CheckpointFile;
  readonly #pace: TableThrottle;
  readonly #visit: RowVisitor | undefined;

  constructor(file: CheckpointFile, pace: TableThrottle, visit: RowVisitor | undefined) {
    this.#path = file.name;
    this.#file = file;
    this.#pace = pace;
    this.#visit = visit;
  }

  async run(): Promise<void> {
    const footerAt = this.#file.bytes - FOOTER_BYTES;
    if (footerAt < 0) throw this.#corruption(0, "the table is too short");
    const footer = await this.#read(footerAt, FOOTER_BYTES);
    const { metaIndex, index } = readFooter(this.#path, footer, footerAt);
    const blocks = placesIn(await this.#block(index));
    const dataEnd = blocks.reduce((end, block) => {
      if (block.offset !== end)
        throw this.#corruption(index.offset, "the index does not cover all bytes");
      return endOf(block);
    }, 0);
    // Only the filter block may be between the last data block and the meta index.
    const filterBytes = metaIndex.offset - dataEnd;
    if (filterBytes !== 0) {
      blocks.push({ offset: dataEnd, size: filterBytes - TRAILER_BYTES });
    }
    await this.#checkAll([...blocks, metaIndex], dataEnd);
  }

  /** Reads adjacent blocks together, up to the step size. */
  async #checkAll(blocks: readonly BlockHandle[], dataEnd: number): Promise<void> {
    for (let first = 0; first < blocks.length;) {
      const from = blocks[first]?.offset ?? 0;
      let last = first;
      while (last + 1 < blocks.length && endOf(blocks[last + 1]) - from <= STEP_BYTES) last++;
      const step = blocks.slice(first, last + 1);
      const bytes = await this.#read(from, endOf(step.at(-1)) - from);
      for (const block of step) {
        checkBlock(this.#path, bytes, block, from);
        if (this.#visit !== undefined && block.offset < dataEnd)
          forEachBlockRow(contentOf(bytes, block, from), this.#visit);
      }
      await this.#pace(bytes.length);
      first = last + 1;
    }
  }

  async #block(place: BlockHandle): Promise<Uint8Array> {
    const bytes = await this.#read(place.offset, place.size + TRAILER_BYTES);
    checkBlock(this.#path, bytes, place, place.offset);
    return contentOf(bytes, place, place.offset);
  }

  async #read(offset: number, length: number): Promise<Uint8Array> {
    if (length < 0) throw this.#corruption(offset, "a block has a negative length");
    if (offset + length > this.#file.bytes)
      throw this.#corruption(offset, "a block extends past the end of the table");
    return this.#file.read(offset, length);
  }

  #corruption(offset: number, found: string): Error {
    return new CorruptFileError("malformed", found, { file: this.#path, offset });
  }
}

/** Returns the places that the footer at offset `at` names. */
export function readFooter(
  path: string,
  bytes: Uint8Array,
  at: number,
): { readonly metaIndex: BlockHandle; readonly index: BlockHandle } {
  const invalid = (found: string) =>
    new CorruptFileError("malformed", found, { file: path, offset: at });
  const magicAt = FOOTER_BYTES - MAGIC.length;
  if (!MAGIC.every((byte, place) => byte === bytes[magicAt + place])) {
    throw invalid("the footer is invalid");
  }
  const fields = new LevelBytes(bytes.subarray(0, magicAt));
  const places = { metaIndex: placeIn(fields), index: placeIn(fields) };
  while (!fields.isAtEnd) if (fields.byte() !== 0) throw invalid("the footer is corrupted");
  // The last blocks are adjacent, so no byte remains unverified.
  if (places.index.offset !== endOf(places.metaIndex) || endOf(places.index) !== at) {
    throw invalid("the footer does not match the blocks of the table");
  }
  return places;
}

/** Verifies the checksum of a block. `bytes` are those of the table from offset `from` on. */
export function checkBlock(
  path: string,
  bytes: Uint8Array,
  { offset, size }: BlockHandle,
  from: number,
): void {
  const typeAt = offset - from + size;
  const stored = new LevelBytes(bytes, typeAt + 1).fixed(TRAILER_BYTES - 1);
  if (stored !== levelChecksum(bytes, offset - from, typeAt + 1)) {
    throw new CorruptFileError("checksum", "block checksum mismatch", { file: path, offset });
  }
}

function contentOf(bytes: Uint8Array, { offset, size }: BlockHandle, from: number): Uint8Array {
  const content = bytes.subarray(offset - from, offset - from + size);
  return bytes[offset - from + size] === SNAPPY ? snappyUncompress(content) : content;
}

/** Each key is stored as the length that it shares with the previous one, and its other bytes. */
function forEachBlockRow(block: Uint8Array, visit: RowVisitor): void {
  const entries = new LevelBytes(block.subarray(0, entriesEnd(block)));
  // No key is longer than its block.
  const key = block.length <= KEY.length ? KEY : new Uint8Array(block.length);
  for (let length = 0; !entries.isAtEnd;) {
    const shared = entries.varint();
    const ownBytes = entries.varint();
    const valueBytes = entries.varint();
    if (shared > length || shared + ownBytes < KEY_TRAILER_BYTES)
      throw new CorruptFileError("malformed", "a table has an invalid key");
    length = shared;
    for (let at = entries.skip(ownBytes); at < entries.at;) key[length++] = block[at++] as number;
    const stored = entries.take(valueBytes);
    const keyBytes = length - KEY_TRAILER_BYTES;
    if (key[keyBytes] === PUT) visit(key.subarray(0, keyBytes), stored);
  }
}

/** The end of a block's entries, where its restart points begin. */
export function entriesEnd(block: Uint8Array): number {
  const restarts = new LevelBytes(block, block.length - RESTART_BYTES).fixed(RESTART_BYTES);
  return block.length - RESTART_BYTES * (restarts + 1);
}

function endOf(block: BlockHandle | undefined): number {
  return block === undefined ? 0 : block.offset + block.size + TRAILER_BYTES;
}

export function placeIn(fields: LevelBytes): BlockHandle {
  return { offset: fields.varint(), size: fields.varint() };
}

/** The blocks that an index block lists, in order. */
function placesIn(index: Uint8Array): BlockHandle[] {
  const entries = new LevelBytes(index.subarray(0, entriesEnd(index)));
  const places: BlockHandle[] = [];
  while (!entries.isAtEnd) {
    entries.varint();
    const keyBytes = entries.varint();
    const valueBytes = entries.varint();
    entries.take(keyBytes);
    places.push(placeIn(new LevelBytes(entries.take(valueBytes))));
  }
  return places;
}
