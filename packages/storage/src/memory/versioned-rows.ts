import type { ByteString } from "@holdfast/base";
import {
  addVersion,
  bytesOfVersion,
  type RowVersion,
  type RowWrite,
  versionAt,
} from "../row-version.ts";
import { SortedKeys } from "../sorted-keys.ts";

/** The rows of the in-memory engine, with the versions that its snapshots need. */
export class VersionedRows {
  readonly #rows = new Map<ByteString, RowVersion>();
  readonly keys: SortedKeys = new SortedKeys();
  /** The approximate memory. */
  bytes = 0;

  /** The newest version of a row, published or not. */
  newest(key: ByteString): RowVersion | undefined {
    return this.#rows.get(key);
  }

  /** The version that a reader at `sequence` sees. */
  at(key: ByteString, sequence: number): RowVersion | undefined {
    return versionAt(this.#rows.get(key), sequence);
  }

  set(key: ByteString, value: Uint8Array | undefined, { sequence, readers }: RowWrite): void {
    const newest = this.#rows.get(key);
    if (newest === undefined) {
      this.bytes += key.length;
      this.keys.add(key);
    }
    const version: RowVersion = { value, sequence, previous: undefined };
    this.bytes += addVersion(version, newest, readers);
    this.#rows.set(key, version);
  }

  /** Removes a row with all its versions. */
  remove(key: ByteString): void {
    let version = this.#rows.get(key);
    if (version === undefined) return;
    this.#rows.delete(key);
    this.keys.remove(key);
    this.bytes -= key.length;
    for (; version !== undefined; version = version.previous) this.bytes -= bytesOfVersion(version);
  }
}
