import { randomUUID } from "node:crypto";
import { appendFileSync, closeSync, openSync, readSync, unlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { assert, messageOf } from "@holdfast/base";
import { CannotSortError } from "./import-errors.ts";
import type { CopiedChange } from "./write-changes.ts";

/** Maximum number of keys of one import. Each needs about 100 bytes of memory. */
const KEYS_MAX: number = 10_000_000;
/**
 * A record in the file has the lease (8 bytes) and the length of the key (4), then the key and the
 * value.
 */
const HEADER_BYTES = 12;
const KEY_LENGTH_AT = 8;
const PROGRESS_EVERY_KEYS = 1000;

interface SourceKey {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  readonly lease: bigint;
  readonly createRevision: number;
  readonly modRevision: number;
}

/**
 * Sorts keys by their revisions. etcd cannot do that page by page without reading all keys for each
 * page. The keys and values wait in a temporary file.
 */
export class KeySorter implements Disposable {
  readonly #file: number;
  /** Key n is in the file from position n to position n + 1. */
  readonly #positions: number[] = [0];
  /** Key n has its create revision at 2n, and its mod revision at 2n + 1. */
  readonly #revisions: number[] = [];

  /** @throws CannotSortError */
  constructor() {
    const path = join(tmpdir(), `holdfast-import-${randomUUID()}`);
    this.#file = writing(() => openSync(path, "ax+", 0o600));
    // The values may be secret. A file without a name ends with the process, even after a crash.
    unlinkSync(path);
  }

  /** @throws CannotSortError */
  add(keys: readonly SourceKey[]): void {
    if (this.#count + keys.length > KEYS_MAX) {
      throw new CannotSortError(`the source has more than ${KEYS_MAX} keys; no keys were copied`);
    }
    const parts: Uint8Array[] = [];
    let end = this.#positions.at(-1) ?? 0;
    for (const { key, value, lease, createRevision, modRevision } of keys) {
      const header = Buffer.allocUnsafe(HEADER_BYTES);
      header.writeBigInt64LE(lease);
      header.writeUInt32LE(key.length, KEY_LENGTH_AT);
      parts.push(header, key, value);
      end += HEADER_BYTES + key.length + value.length;
      this.#positions.push(end);
      this.#revisions.push(createRevision, modRevision);
    }
    writing(() => appendFileSync(this.#file, Buffer.concat(parts)));
  }

  /**
   * Yields the shortest history that gives each key its revisions, oldest put first: one put at the
   * create revision, and one at the mod revision if that is later. Both have the latest value.
   */
  *puts(progress: (keys: number, ofKeys: number) => void): Generator<CopiedChange> {
    const revisionAt = (at: number): number => this.#revisions[at] ?? 0;
    const order = Uint32Array.from(this.#revisions.keys())
      .filter((at) => at % 2 === 1 || revisionAt(at) < revisionAt(at + 1))
      .sort((a, b) => revisionAt(a) - revisionAt(b));
    let done = 0;
    for (const at of order) {
      yield this.#read(Math.floor(at / 2), revisionAt(at));
      if (at % 2 === 1 && ++done % PROGRESS_EVERY_KEYS === 0) progress(done, this.#count);
    }
  }

  [Symbol.dispose](): void {
    closeSync(this.#file);
  }

  get #count(): number {
    return this.#positions.length - 1;
  }

  #read(number: number, revision: number): CopiedChange {
    const [position = 0, end = 0] = this.#positions.slice(number, number + 2);
    const record = Buffer.allocUnsafe(end - position);
    const length = readSync(this.#file, record, { position });
    assert(length === record.length, "the temporary file is truncated");
    const valueAt = HEADER_BYTES + record.readUInt32LE(KEY_LENGTH_AT);
    const key = record.subarray(HEADER_BYTES, valueAt);
    return { key, revision, value: record.subarray(valueAt), lease: record.readBigInt64LE() };
  }
}

function writing<Result>(write: () => Result): Result {
  try {
    return write();
  } catch (cause) {
    const what = `the import cannot write a temporary file in ${tmpdir()}`;
    throw new CannotSortError(`${what}: ${messageOf(cause)}; no keys were copied`, { cause });
  }
}
