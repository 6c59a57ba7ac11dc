import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { NodeProcess } from "@holdfast/testkit";

/** The position of a frame in a log segment, in bytes. */
export interface FramePosition {
  readonly offset: number;
  readonly length: number;
}

/** The newest log segment of a stopped node, for tests that corruption it. */
export interface LogFile {
  readonly path: string;
  readonly bytes: Buffer;
  readonly frames: readonly FramePosition[];
  /** Writes `bytes` to the file. */
  save(): Promise<void>;
}

// See docs/reference/formats/write-ahead-log.md.
export const SECTOR_BYTES = 512;
const MAGIC = "HFWL";
const MAGIC_AT = 4;
const PAYLOAD_LENGTH_AT = 24;
const HEADER_BYTES = 40;
const MARKER_BYTES = 1;

/** Reads the newest log segment of a stopped node. */
export async function newestLogFile(node: NodeProcess): Promise<LogFile> {
  const directory = join(node.data, "wal");
  const names = (await readdir(directory)).filter((name) => /^[0-9a-f]{16}\.wal$/.test(name));
  const newest = names.sort().at(-1);
  if (newest === undefined) throw new Error(`${directory} holds no segment`);
  const path = join(directory, newest);
  const bytes = await readFile(path);
  return { path, bytes, frames: framesIn(bytes), save: () => writeFile(path, bytes) };
}

function framesIn(bytes: Buffer): readonly FramePosition[] {
  const frames: FramePosition[] = [];
  for (let offset = 0; isFrameAt(bytes, offset); offset += frames.at(-1)?.length ?? Infinity) {
    frames.push({ offset, length: frameBytes(bytes.readUInt32LE(offset + PAYLOAD_LENGTH_AT)) });
  }
  return frames;
}

function isFrameAt(bytes: Buffer, offset: number): boolean {
  const at = offset + MAGIC_AT;
  return bytes.subarray(at, at + MAGIC.length).toString("latin1") === MAGIC;
}

/**
 * Returns the size of a frame. It has whole sectors that start with a marker byte; the first also
 * has the header.
 */
function frameBytes(payloadBytes: number): number {
  const afterFirstSector = Math.max(0, payloadBytes - (SECTOR_BYTES - HEADER_BYTES));
  return SECTOR_BYTES * (1 + Math.ceil(afterFirstSector / (SECTOR_BYTES - MARKER_BYTES)));
}
