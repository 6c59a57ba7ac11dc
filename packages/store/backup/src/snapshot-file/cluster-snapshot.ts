import { open } from "node:fs/promises";
import { keyspaceNameProblem } from "@holdfast/base";
import { CLUSTER_MAGIC, LENGTH_BYTES } from "@holdfast/protocol/snapshot-index";
import { decodeRecord } from "../archive/archive-records.ts";
import { NotRestorableError } from "../archive/history.ts";
import { INVENTORY_BYTES_MAX, type Inventory, inventoryIn } from "../inventory.ts";
import { SnapshotFileCorruptError } from "./snapshot-format.ts";

export interface SnapshotFileIndex extends Inventory {
  /** The snapshots in the order of the file. There is at least one. */
  readonly parts: readonly { readonly keyspace: string; readonly bytes: number }[];
}

/**
 * Returns `undefined` for all other paths than those of a file with an index.
 *
 * @throws SnapshotFileCorruptError
 */
export async function readIndex(path: string): Promise<SnapshotFileIndex | undefined> {
  const file = await open(path).catch(() => undefined);
  try {
    const found = await file?.stat();
    if (file === undefined || !found?.isFile()) return undefined;
    const read = async (position: number, bytes: number): Promise<Buffer> =>
      (await file.read({ buffer: Buffer.alloc(bytes), position })).buffer;
    if (!CLUSTER_MAGIC.equals(await read(0, CLUSTER_MAGIC.length))) return undefined;
    const endBytes = Math.min(found.size, INVENTORY_BYTES_MAX + LENGTH_BYTES);
    return await decodeIndex(path, await read(found.size - endBytes, endBytes), found.size);
  } finally {
    await file?.close();
  }
}

/**
 * @param end the last bytes of the file
 * @throws SnapshotFileCorruptError with `name`
 */
export async function decodeIndex(
  name: string,
  end: Buffer,
  fileBytes: number,
): Promise<SnapshotFileIndex> {
  const corruptionError = new SnapshotFileCorruptError(
    `${name}: it is incomplete, or its index is corrupted`,
  );
  if (end.length < LENGTH_BYTES) throw corruptionError;
  const indexBytes = end.readUInt32BE(end.length - LENGTH_BYTES) + LENGTH_BYTES;
  const content = [end.subarray(-indexBytes, -LENGTH_BYTES)];
  const record = await decodeRecord(name, content, INVENTORY_BYTES_MAX).catch(() =>
    Promise.reject(corruptionError),
  );
  const { parts } = record;
  if (!Array.isArray(parts) || parts.length === 0 || !parts.every(isPart)) throw corruptionError;
  if (endOf(parts) + indexBytes !== fileBytes) throw corruptionError;
  return { ...inventoryIn(name, record), parts };
}

/**
 * Finds the snapshot of a keyspace, by default the first one. A file with one snapshot can also be
 * restored under a name that it does not know.
 *
 * @throws NotRestorableError
 */
export function partOf(
  { parts, keyspaces, absent }: SnapshotFileIndex,
  wanted: string | undefined,
): { readonly keyspace: string; readonly start: number; readonly bytes: number } {
  const isRenamed =
    parts.length === 1 && [...keyspaces, ...absent].every(({ name }) => name !== wanted);
  const at = parts.findIndex(({ keyspace }) => isRenamed || keyspace === (wanted ?? keyspace));
  const part = parts[at];
  if (part !== undefined) return { ...part, start: endOf(parts.slice(0, at)) };
  throw new NotRestorableError(
    `the file contains no data for keyspace ${wanted}: choose one of ${parts.map(({ keyspace }) => keyspace).join(", ")}`,
  );
}

function endOf(parts: SnapshotFileIndex["parts"]): number {
  return parts.reduce((sum, { bytes }) => sum + bytes, CLUSTER_MAGIC.length);
}

function isPart(part: unknown): part is SnapshotFileIndex["parts"][number] {
  const { keyspace, bytes } = Object(part);
  const isName = typeof keyspace === "string" && keyspaceNameProblem(keyspace) === undefined;
  return isName && Number.isSafeInteger(bytes) && bytes > 0;
}
