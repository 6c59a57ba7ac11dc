import { type FileHandle, open, readdir } from "node:fs/promises";
import { join } from "node:path";
import { below, type Random } from "@holdfast/base";
import type { NodeProcess } from "@holdfast/testkit";

const FLIPPED = 20;
const CORRUPT_STORE = "damaged/";
const STEP_BYTES = 1024 * 1024;

/**
 * Returns the paths of all files in a node's directory, sorted, without those of an earlier
 * corrupted store.
 */
export async function filesOf(node: NodeProcess): Promise<readonly string[]> {
  const found = await readdir(node.data, { recursive: true, withFileTypes: true });
  return found
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name).slice(node.data.length + 1))
    .filter((path) => !path.startsWith(CORRUPT_STORE))
    .sort();
}

/** Replaces the numbers in a path, so that files of the same kind have the same name. */
export function kindOf(path: string): string {
  return path.replace(/[0-9a-f]{16}\.wal/, "N.wal").replace(/\d+/g, "N");
}

/**
 * Inverts 20 random bytes in the written part of a file. Changes nothing else, because the node may
 * have the file open.
 */
export async function flipBytes(path: string, random: Random): Promise<readonly number[]> {
  const file = await open(path, "r+");
  try {
    const written = await writtenBytes(file);
    const positions = new Set<number>();
    while (positions.size < Math.min(FLIPPED, written)) positions.add(below(random, written));
    for (const position of positions) {
      const byte = Buffer.alloc(1);
      await file.read(byte, 0, 1, position);
      byte.writeUInt8(byte.readUInt8(0) ^ 0xff);
      await file.write(byte, 0, 1, position);
    }
    return [...positions].sort((a, b) => a - b);
  } finally {
    await file.close();
  }
}

/**
 * Returns the position after the last byte that is not 0. Log segments and the reserved space are
 * larger than their content.
 */
async function writtenBytes(file: FileHandle): Promise<number> {
  const { size } = await file.stat();
  const step = Buffer.alloc(STEP_BYTES);
  for (let from = size; from > 0;) {
    const length = Math.min(STEP_BYTES, from);
    from -= length;
    const { bytesRead } = await file.read(step, 0, length, from);
    const last = step.subarray(0, bytesRead).findLastIndex((byte) => byte !== 0);
    if (last >= 0) return from + last + 1;
  }
  return 0;
}
