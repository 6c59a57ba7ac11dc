import { crc32 } from "node:zlib";
import type { LogIndex, Revision } from "@holdfast/base";
import type { Entry, EntryKind } from "@holdfast/raft";
import { changesJobs, nextRollingHash } from "@holdfast/state-machine";
import { SnapshotFileCorruptError } from "../snapshot-file/snapshot-format.ts";

/** Entries that were archived together. An object of the log is a sequence of blocks. */
export interface ArchiveBlock {
  /**
   * The leader had applied none of the entries at this time, in ms since 1970; 0 if it did not
   * know.
   */
  readonly since: number;
  /** All entries were committed before this time, in ms since 1970. */
  readonly time: number;
  /** The store's revision at `time`. */
  readonly revision: Revision;
  /** At least one. */
  readonly entries: readonly Entry[];
}

const MAGIC = Buffer.from("\x89HFBLK\n\x01", "latin1");
const LENGTH_AT = MAGIC.length;
const CRC_AT: number = LENGTH_AT + 4;
const FIRST_AT: number = CRC_AT + 4;
const TIME_AT: number = FIRST_AT + 8;
const SINCE_AT: number = TIME_AT + 8;
const REVISION_AT: number = SINCE_AT + 8;
const HEAD_BYTES: number = REVISION_AT + 8;

/** What differs between the blocks of the releases and those of a development build. */
export interface BlockLayout {
  readonly magic: Buffer;
  /** Fields beyond the head are 0. */
  readonly headBytes: number;
}

/** Term, kind and length. */
const ENTRY_HEAD_BYTES = 13;
/**
 * The maximum size of a block, in bytes. A node reads 1 MiB of its log at a time, and at least one
 * entry.
 */
export const ARCHIVE_BLOCK_BYTES_MAX: number = 16 * 1024 * 1024;
/** The positions are the numbers in the format. */
const KINDS: readonly EntryKind[] = ["noop", "commands", "membership"];

export function encodeBlock({ since, time, revision, entries }: ArchiveBlock): Uint8Array {
  const head = Buffer.alloc(HEAD_BYTES);
  const parts: Uint8Array[] = [head];
  for (const { term, kind, payload } of entries) {
    const entryHead = Buffer.alloc(ENTRY_HEAD_BYTES);
    entryHead.writeBigUInt64BE(BigInt(term));
    entryHead[8] = KINDS.indexOf(kind);
    entryHead.writeUInt32BE(payload.length, 9);
    parts.push(entryHead, payload);
  }
  const block = Buffer.concat(parts);
  MAGIC.copy(block);
  block.writeUInt32BE(block.length, LENGTH_AT);
  block.writeBigUInt64BE(BigInt(entries[0]?.index ?? 0), FIRST_AT);
  block.writeBigUInt64BE(BigInt(time), TIME_AT);
  block.writeBigUInt64BE(BigInt(since), SINCE_AT);
  block.writeBigUInt64BE(BigInt(revision), REVISION_AT);
  block.writeUInt32BE(checksumOf(block), CRC_AT);
  return block;
}

/**
 * Decodes an object of the log and checks every byte.
 *
 * @throws SnapshotFileCorruptError with `name`
 */
export async function* decodeBlocks(
  name: string,
  content: AsyncIterable<Uint8Array>,
  { magic, headBytes }: BlockLayout = { magic: MAGIC, headBytes: HEAD_BYTES },
): AsyncGenerator<ArchiveBlock> {
  let rest: Buffer = Buffer.alloc(0);
  for await (const piece of content) {
    rest = rest.length === 0 ? Buffer.from(piece) : Buffer.concat([rest, piece]);
    while (rest.length >= headBytes) {
      const length = rest.readUInt32BE(LENGTH_AT);
      const isBlock = rest.subarray(0, magic.length).equals(magic);
      if (!isBlock || length < headBytes || length > ARCHIVE_BLOCK_BYTES_MAX)
        throw corruptionError(name);
      if (rest.length < length) break;
      yield decodeBlock(name, rest.subarray(0, length), headBytes);
      rest = rest.subarray(length);
    }
  }
  if (rest.length > 0) throw corruptionError(name);
}

function decodeBlock(name: string, block: Buffer, headBytes: number): ArchiveBlock {
  if (checksumOf(block) !== block.readUInt32BE(CRC_AT)) throw corruptionError(name);
  const numberAt = (at: number): number => Number(block.readBigUInt64BE(at));
  const fieldAt = (at: number): number => (at < headBytes ? numberAt(at) : 0);
  let index: LogIndex = numberAt(FIRST_AT);
  const entries: Entry[] = [];
  for (let at = headBytes; at < block.length; index++) {
    const payloadAt = at + ENTRY_HEAD_BYTES;
    if (payloadAt > block.length) throw corruptionError(name);
    const end = payloadAt + block.readUInt32BE(at + 9);
    const kind = KINDS[block[at + 8] ?? KINDS.length];
    if (kind === undefined || end > block.length) throw corruptionError(name);
    const term = numberAt(at);
    entries.push({ index, term, kind, payload: block.subarray(payloadAt, end) });
    at = end;
  }
  return {
    since: fieldAt(SINCE_AT),
    time: numberAt(TIME_AT),
    revision: fieldAt(REVISION_AT),
    entries,
  };
}

/** Continues a rolling hash as the state machine does (decision 17). */
export function hashEntries(before: number, entries: readonly Entry[]): number {
  return entries.reduce(
    (hash, { index, term, kind, payload }) =>
      nextRollingHash(hash, { index, term, payload: kind === "commands" ? payload : undefined }),
    before,
  );
}

/** Whether entries may change jobs, which no revision shows. */
export function hasJobChanges(entries: readonly Entry[]): boolean {
  return entries.some(({ kind, payload }) => kind === "commands" && changesJobs(payload));
}

/** CRC-32 of the whole block except the checksum itself. */
function checksumOf(block: Buffer): number {
  return crc32(block.subarray(FIRST_AT), crc32(block.subarray(0, CRC_AT)));
}

export function corruptionError(name: string): SnapshotFileCorruptError {
  return new SnapshotFileCorruptError(`${name} is corrupted`, { file: name });
}
