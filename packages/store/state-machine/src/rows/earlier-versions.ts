import type { Revision } from "@holdfast/base";
import { RowDecoder } from "./row-decoder.ts";
import type { RowEncoder } from "./row-encoder.ts";
import type { EventReference } from "./row-layout.ts";

/**
 * A `current` row lists its key's earlier versions in up to this many bytes, which is enough for
 * about eight. A longer list moves to a `history` row (decision 48). The limit is not part of the
 * format.
 */
export const EARLIER_BYTES_MAX = 64;

/** A version of a key that a later change has replaced. It is never a deletion. */
export interface EarlierVersion extends EventReference {
  readonly modRevision: Revision;
}

export const NO_EARLIER_VERSIONS: Uint8Array = new Uint8Array(0);

const VERSION_BYTES_MAX = 4 * 8;

/** Returns a copy of an encoded list with one more version at its end. */
export function withVersion(
  encoder: RowEncoder,
  list: Uint8Array,
  version: EarlierVersion,
): Uint8Array {
  return encoder
    .begin(list.length + VERSION_BYTES_MAX)
    .raw(list)
    .varint(version.modRevision)
    .varint(version.modRevision - version.blockRevision)
    .varint(version.blockSub)
    .varint(version.ordinal)
    .finish();
}

/**
 * Decodes a list, oldest version first.
 *
 * @throws CorruptRowError
 */
export function decodeEarlierVersions(list: Uint8Array): readonly EarlierVersion[] {
  const decoder = new RowDecoder(list, "current or history");
  const versions: EarlierVersion[] = [];
  while (!decoder.isAtEnd) {
    const modRevision = decoder.varint();
    const blockRevision = modRevision - decoder.varint();
    const blockSub = decoder.varint();
    versions.push({ modRevision, blockRevision, blockSub, ordinal: decoder.varint() });
  }
  return versions;
}

/** The newest version of a list up to a revision; `undefined` if all are later. */
export function earlierVersionAt(list: Uint8Array, revision: Revision): EarlierVersion | undefined {
  return decodeEarlierVersions(list).findLast(({ modRevision }) => modRevision <= revision);
}
