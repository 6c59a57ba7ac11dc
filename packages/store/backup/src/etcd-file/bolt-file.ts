import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import type { FileHandle } from "node:fs/promises";
import { pipeline } from "node:stream/promises";

/** The sizes in bbolt's file format, in bytes. */
const PAGE_BYTES = 4096;
export const HEADER_BYTES = 16;
export const ELEMENT_BYTES = 16;

/** The types of pages. */
export const BRANCH = 1;
export const LEAF = 2;
const META = 4;
/** The flag of a leaf element whose value is a bucket. */
const BUCKET = 1;

export const MAGIC = 0xed0cdaed;
export const FORMAT_VERSION = 2;
const NO_FREE_LIST = 2n ** 64n - 1n;
/** Pages 0 and 1 have the same content. bbolt uses the intact one with the higher transaction. */
const META_PAGES = 2;
export const META_BYTES = 56;
const WRITE_BYTES = 1024 * 1024;

interface Element {
  readonly key: Uint8Array;
  /** For a leaf, the value; for a branch, the number of the child page. */
  readonly value: Uint8Array | number;
  readonly flags: number;
}

/**
 * Writes a new database file of bbolt, the storage library of etcd (go.etcd.io/bbolt, format
 * version 2), from sorted entries. Write the buckets one after the other, in any order.
 */
export class BoltFile {
  readonly #file: FileHandle;
  readonly #buckets: Element[] = [];
  #pages = META_PAGES;
  #waiting: Buffer[] = [Buffer.alloc(META_PAGES * PAGE_BYTES)];
  #waitingBytes = META_PAGES * PAGE_BYTES;

  /** @param file an empty file */
  constructor(file: FileHandle) {
    this.#file = file;
  }

  /** Starts a bucket. End it before you start the next one. */
  bucket(name: string): BoltBucket {
    return new BoltBucket(this, (root) => {
      this.#buckets.push({ key: Buffer.from(name), value: bucketValue(root), flags: BUCKET });
    });
  }

  /** Writes the list of buckets and the meta pages. Returns the SHA-256 of the file. */
  async end(): Promise<Buffer> {
    const byName = this.#buckets.sort((a, b) => Buffer.compare(a.key, b.key));
    let root = 0;
    const list = new BoltBucket(this, (page) => {
      root = page;
    });
    for (const bucket of byName) await list.addElement(bucket);
    await list.end();
    await this.#flush();
    const meta = Buffer.concat([this.#metaPage(0, root), this.#metaPage(1, root)]);
    await this.#file.write(meta, 0, meta.length, 0);
    const hash = createHash("sha256");
    await pipeline(createReadStream("", { fd: this.#file.fd, autoClose: false, start: 0 }), hash);
    return hash.digest();
  }

  /** Writes a page, which may span several pages of the file. Returns its number. */
  async writePage(type: number, elements: readonly Element[]): Promise<number> {
    const number = this.#pages;
    const page = encodePage(type, number, elements);
    this.#pages += page.length / PAGE_BYTES;
    this.#waiting.push(page);
    this.#waitingBytes += page.length;
    if (this.#waitingBytes >= WRITE_BYTES) await this.#flush();
    return number;
  }

  async #flush(): Promise<void> {
    const waiting = this.#waiting;
    this.#waiting = [];
    this.#waitingBytes = 0;
    await this.#file.appendFile(Buffer.concat(waiting));
  }

  #metaPage(number: number, root: number): Buffer {
    const page = Buffer.alloc(PAGE_BYTES);
    writeHeader(page, { number, type: META, count: 0 });
    let at = HEADER_BYTES;
    for (const value of [MAGIC, FORMAT_VERSION, PAGE_BYTES, 0]) at = page.writeUInt32LE(value, at);
    for (const value of [BigInt(root), 0n, NO_FREE_LIST, BigInt(this.#pages), BigInt(number)]) {
      at = page.writeBigUInt64LE(value, at);
    }
    page.writeBigUInt64LE(fnv1a(page.subarray(HEADER_BYTES, HEADER_BYTES + META_BYTES)), at);
    return page;
  }
}

/** Writes the entries of one bucket as a B+ tree. */
export class BoltBucket {
  readonly #file: BoltFile;
  readonly #ended: (root: number) => void;
  readonly #leaves: PageFiller;

  constructor(file: BoltFile, ended: (root: number) => void) {
    this.#file = file;
    this.#ended = ended;
    this.#leaves = new PageFiller(file, LEAF);
  }

  /** Adds an entry. The keys must ascend in the order of their bytes. */
  add(key: Uint8Array, value: Uint8Array): Promise<void> {
    return this.addElement({ key, value, flags: 0 });
  }

  addElement(element: Element): Promise<void> {
    return this.#leaves.add(element);
  }

  async end(): Promise<void> {
    let level = await this.#leaves.end();
    while (level.length > 1) {
      const branches = new PageFiller(this.#file, BRANCH);
      for (const child of level) await branches.add(child);
      level = await branches.end();
    }
    this.#ended(level[0]?.value as number);
  }
}

/** Divides the elements of one level of a tree into pages. */
class PageFiller {
  readonly #file: BoltFile;
  readonly #type: number;
  /** The pages that were written, as elements of the level above. */
  readonly #written: Element[] = [];
  /**
   * The last full page. It also takes the last element if that would be alone: bbolt wants at least
   * two in a page.
   */
  #full: Element[] = [];
  #current: Element[] = [];
  #bytes = HEADER_BYTES;

  constructor(file: BoltFile, type: number) {
    this.#file = file;
    this.#type = type;
  }

  async add(element: Element): Promise<void> {
    const bytes = elementBytes(element);
    if (this.#bytes + bytes > PAGE_BYTES && this.#current.length >= 2) {
      if (this.#full.length > 0) await this.#write(this.#full);
      this.#full = this.#current;
      this.#current = [];
      this.#bytes = HEADER_BYTES;
    }
    this.#current.push(element);
    this.#bytes += bytes;
  }

  /** Returns an element for each page, and at least one. */
  async end(): Promise<readonly Element[]> {
    const isAlone = this.#current.length === 1;
    const last = isAlone ? [[...this.#full, ...this.#current]] : [this.#full, this.#current];
    for (const page of last) if (page.length > 0) await this.#write(page);
    if (this.#written.length === 0) await this.#write([]);
    return this.#written;
  }

  async #write(elements: readonly Element[]): Promise<void> {
    const value = await this.#file.writePage(this.#type, elements);
    this.#written.push({ key: elements[0]?.key ?? Buffer.alloc(0), value, flags: 0 });
  }
}

function elementBytes({ key, value }: Element): number {
  return ELEMENT_BYTES + key.length + (typeof value === "number" ? 0 : value.length);
}

function encodePage(type: number, number: number, elements: readonly Element[]): Buffer {
  let bytes = HEADER_BYTES;
  for (const element of elements) bytes += elementBytes(element);
  const page = Buffer.alloc(Math.ceil(bytes / PAGE_BYTES) * PAGE_BYTES);
  writeHeader(page, { number, type, count: elements.length });
  let contentAt = HEADER_BYTES + ELEMENT_BYTES * elements.length;
  for (const [at, { key, value, flags }] of elements.entries()) {
    const elementAt = HEADER_BYTES + ELEMENT_BYTES * at;
    const position = contentAt - elementAt;
    if (typeof value === "number") {
      page.writeUInt32LE(position, elementAt);
      page.writeUInt32LE(key.length, elementAt + 4);
      page.writeBigUInt64LE(BigInt(value), elementAt + 8);
    } else {
      page.writeUInt32LE(flags, elementAt);
      page.writeUInt32LE(position, elementAt + 4);
      page.writeUInt32LE(key.length, elementAt + 8);
      page.writeUInt32LE(value.length, elementAt + 12);
      page.set(value, contentAt + key.length);
    }
    page.set(key, contentAt);
    contentAt += elementBytes({ key, value, flags }) - ELEMENT_BYTES;
  }
  return page;
}

function writeHeader(
  page: Buffer,
  {
    number,
    type,
    count,
  }: { readonly number: number; readonly type: number; readonly count: number },
): void {
  page.writeBigUInt64LE(BigInt(number), 0);
  page.writeUInt16LE(type, 8);
  page.writeUInt16LE(count, 10);
  page.writeUInt32LE(page.length / PAGE_BYTES - 1, 12);
}

function bucketValue(root: number): Buffer {
  const value = Buffer.alloc(16);
  value.writeBigUInt64LE(BigInt(root));
  return value;
}

/** The 64-bit hash FNV-1a. */
export function fnv1a(bytes: Uint8Array): bigint {
  let hash = 0xcbf29ce484222325n;
  for (const byte of bytes) hash = BigInt.asUintN(64, (hash ^ BigInt(byte)) * 0x100000001b3n);
  return hash;
}
