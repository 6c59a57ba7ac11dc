import { createHash } from "node:crypto";
import type { ClientSnapshot } from "@holdfast/replica";
import { encodeEnd, encodeHead, paddingBytes } from "./snapshot-format.ts";

/** A part of a snapshot file, with the fields of etcd's `SnapshotResponse`. */
export interface SnapshotFilePart {
  readonly blob: Uint8Array;
  /**
   * Estimated size of the following parts, without the hash. It never grows, and is 0 only for the
   * last block and the hash.
   */
  readonly remainingBytes: number;
}

/** The maximum size of a part, in bytes. etcd has the same limit. */
const PART_BYTES_MAX = 32 * 1024;

/**
 * Yields the snapshot file of a frozen state (docs/reference/formats/snapshot-files.md). The hash
 * is a separate part, because etcd's clients expect it after `remainingBytes` is 0.
 */
export async function* snapshotFileParts(
  snapshot: ClientSnapshot,
  source: {
    readonly clusterId: number;
    readonly memberId: number;
    readonly otherKeyspaces?: number;
  },
): AsyncGenerator<SnapshotFilePart> {
  const hash = createHash("sha256");
  let sent = 0;
  let remainingBytes = Number.POSITIVE_INFINITY;
  const part = (blob: Uint8Array, isLast = false): SnapshotFilePart => {
    hash.update(blob);
    sent += blob.length;
    const estimate = Math.max(1, snapshot.approximateBytes - sent);
    remainingBytes = isLast ? 0 : Math.min(remainingBytes, estimate);
    return { blob, remainingBytes };
  };
  yield part(encodeHead({ otherKeyspaces: 0, ...source, ...headOf(snapshot) }));
  while (true) {
    const { bytes, crc, end } = await snapshot.next();
    for (let from = 0; from < bytes.length; from += PART_BYTES_MAX) {
      yield part(bytes.subarray(from, from + PART_BYTES_MAX));
    }
    if (end === undefined) continue;
    const last = [Buffer.alloc(paddingBytes(end.bytes)), encodeEnd({ ...end, crc })];
    yield part(Buffer.concat(last), true);
    yield { blob: hash.digest(), remainingBytes: 0 };
    return;
  }
}

/** Like {@link snapshotFileParts}, without the estimates. */
export async function* snapshotFileBytes(
  ...given: Parameters<typeof snapshotFileParts>
): AsyncGenerator<Uint8Array> {
  for await (const { blob } of snapshotFileParts(...given)) yield blob;
}

function headOf(
  snapshot: ClientSnapshot,
): Omit<Parameters<typeof encodeHead>[0], "clusterId" | "memberId" | "otherKeyspaces"> {
  const { appliedIndex, appliedTerm, revision, compactRevision } = snapshot;
  return { appliedIndex, appliedTerm, revision, compactRevision };
}
