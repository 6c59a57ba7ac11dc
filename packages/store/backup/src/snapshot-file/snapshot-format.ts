import { crc32c, HoldfastError, type LogIndex, type Revision } from "@holdfast/base";

/**
 * All sections of a snapshot file begin at a multiple of this size. etcd's clients check that the
 * file size without the hash is a multiple too.
 */
export const BLOCK_BYTES = 512;
/** The size of the SHA-256 hash at the end of the file. */
export const HASH_BYTES = 32;
export const SNAPSHOT_FILE_VERSION = 1;

/** A snapshot file cannot be read or is corrupted. */
export class SnapshotFileCorruptError extends HoldfastError {
  readonly code = "SNAPSHOT_DAMAGED";
  readonly outcome = "not-applied";
  /** The name of the backup object or the path of the file, if the reader knows it. */
  readonly file: string | undefined;

  constructor(
    message: string,
    options: ErrorOptions & { readonly file?: string | undefined } = {},
  ) {
    super(message, options);
    this.file = options.file;
  }
}

/** A path names no snapshot file: nothing is there, or something else. */
export class NotASnapshotError extends HoldfastError {
  readonly code = "NOT_A_SNAPSHOT";
  readonly outcome = "not-applied";
}

/**
 * The first block: which member sent the state, and up to which entry and revision the state goes.
 */
export interface SnapshotFileHeader {
  readonly clusterId: number;
  /** The member that sent the snapshot. */
  readonly memberId: number;
  readonly appliedIndex: LogIndex;
  readonly appliedTerm: number;
  readonly revision: Revision;
  /** -1 before the first compaction. */
  readonly compactRevision: Revision;
  /** In a snapshot of `default`: the number of named keyspaces, which it lacks. */
  readonly otherKeyspaces: number;
}

/** The last block: number, size and checksum of the rows. */
export interface SnapshotFileFooter {
  readonly rows: number;
  /** Size of the rows, without the padding. */
  readonly bytes: number;
  /** CRC-32C of those bytes. */
  readonly crc: number;
}

const HEAD_MAGIC = Buffer.from("\x89HFHEAD\n", "latin1");
const DEVELOPMENT_HEAD_MAGIC = Buffer.from("\x89HFSNAP\n", "latin1");
const END_MAGIC = Buffer.from("\x89HFSEND\n", "latin1");
const NUMBERS_AT = 16;
const CRC_AT = BLOCK_BYTES - 4;

export function encodeHead(head: SnapshotFileHeader): Buffer {
  const { clusterId, memberId, appliedIndex, appliedTerm, revision, compactRevision } = head;
  const numbers = [clusterId, memberId, appliedIndex, appliedTerm, revision, compactRevision + 1];
  return block(HEAD_MAGIC, [...numbers, head.otherKeyspaces]);
}

/**
 * Returns `undefined` for malformed bytes, and the version number if this build does not know it.
 */
export function decodeHead(bytes: Buffer): SnapshotFileHeader | number | undefined {
  const version = versionOf(bytes, HEAD_MAGIC) ?? versionOf(bytes, DEVELOPMENT_HEAD_MAGIC);
  if (version !== SNAPSHOT_FILE_VERSION) return version;
  return {
    clusterId: numberAt(bytes, 0),
    memberId: numberAt(bytes, 1),
    appliedIndex: numberAt(bytes, 2),
    appliedTerm: numberAt(bytes, 3),
    revision: numberAt(bytes, 4),
    compactRevision: numberAt(bytes, 5) - 1,
    otherKeyspaces: numberAt(bytes, 6),
  };
}

/** Whether a development build wrote the file with this beginning. Its rows need a conversion. */
export function isDevelopmentHead(start: Buffer): boolean {
  return start.subarray(0, DEVELOPMENT_HEAD_MAGIC.length).equals(DEVELOPMENT_HEAD_MAGIC);
}

/**
 * Whether a file with this beginning and end was a snapshot, even if it is corrupted or incomplete.
 */
export function looksLikeSnapshot(start: Buffer, end: Buffer): boolean {
  const magic = start.subarray(0, HEAD_MAGIC.length);
  const hasHead = magic.equals(HEAD_MAGIC.subarray(0, magic.length)) || isDevelopmentHead(start);
  return hasHead || end.includes(END_MAGIC);
}

export function encodeEnd({ rows, bytes, crc }: SnapshotFileFooter): Buffer {
  return block(END_MAGIC, [rows, bytes, crc]);
}

/** Returns `undefined` for malformed bytes and for unknown versions. */
export function decodeEnd(bytes: Buffer): SnapshotFileFooter | undefined {
  if (versionOf(bytes, END_MAGIC) !== SNAPSHOT_FILE_VERSION) return undefined;
  return { rows: numberAt(bytes, 0), bytes: numberAt(bytes, 1), crc: numberAt(bytes, 2) };
}

/** Returns the number of zeros between the rows and the last block. */
export function paddingBytes(rowBytes: number): number {
  return (BLOCK_BYTES - (rowBytes % BLOCK_BYTES)) % BLOCK_BYTES;
}

function block(magic: Buffer, numbers: readonly number[]): Buffer {
  const bytes = Buffer.alloc(BLOCK_BYTES);
  magic.copy(bytes);
  bytes[magic.length] = SNAPSHOT_FILE_VERSION;
  for (const [at, number] of numbers.entries()) {
    bytes.writeBigUInt64BE(BigInt(number), NUMBERS_AT + 8 * at);
  }
  bytes.writeUInt32BE(crc32c(bytes, 0, CRC_AT), CRC_AT);
  return bytes;
}

function versionOf(bytes: Buffer, magic: Buffer): number | undefined {
  const isIntact =
    bytes.length === BLOCK_BYTES &&
    bytes.subarray(0, magic.length).equals(magic) &&
    crc32c(bytes, 0, CRC_AT) === bytes.readUInt32BE(CRC_AT);
  return isIntact ? bytes[magic.length] : undefined;
}

function numberAt(bytes: Buffer, index: number): number {
  return Number(bytes.readBigUInt64BE(NUMBERS_AT + 8 * index));
}
