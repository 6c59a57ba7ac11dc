import { byteCount } from "@holdfast/base";
import { DiskFullError, type StateDirectories } from "@holdfast/storage";
import type { DiskSpace } from "../disk-space/disk-space.ts";

export interface SnapshotRoomDeps {
  readonly directories: Pick<StateDirectories, "freeBytes">;
  readonly diskSpace: Pick<DiskSpace, "workingBytes">;
  /** Returns the size of the active state, which the snapshot replaces. */
  stateBytes(): number;
}

/** How far a transfer has come. */
export interface ReceivedSize {
  readonly bytes: number;
  /** `undefined` for a row stream. */
  readonly totalBytes: number | undefined;
}

/**
 * A checkpoint that has begun must leave only this share of the working room. Its files take a
 * little more than their size, so one that barely fits would fail at the end of every attempt.
 */
const ADMITTED_SHARE = 7 / 8;

/** The receiver's disk cannot hold a snapshot and the working room beside it. */
export class SnapshotDoesNotFitError extends DiskFullError {
  readonly missingBytes: number;

  constructor(missingBytes: number) {
    super(`a snapshot and leave working room (${byteCount(missingBytes)} are missing)`, {
      cause: undefined,
    });
    this.missingBytes = missingBytes;
  }
}

/**
 * Checks that the rest of a snapshot fits, and that the member can then still write its log and
 * collect garbage. Otherwise not even a deletion could reach it (decision 7).
 *
 * @param isNeeded Whether nothing commits without this member. It then needs no working room,
 * because a rejection would prolong the outage, and no deletion could make the snapshot smaller.
 * @throws {SnapshotDoesNotFitError}
 */
export async function checkRoom(
  deps: SnapshotRoomDeps,
  size: ReceivedSize,
  isNeeded: () => Promise<boolean>,
): Promise<void> {
  const { bytes, totalBytes = bytes } = size;
  const isAdmitted = size.totalBytes !== undefined && bytes > 0;
  const workingBytes = (deps.diskSpace.workingBytes ?? 0) * (isAdmitted ? ADMITTED_SHARE : 1);
  const replacedBytes = deps.stateBytes();
  // A snapshot that shrinks the state leaves more room than the member has now.
  const roomBytes = totalBytes <= replacedBytes ? 0 : Math.max(0, workingBytes - replacedBytes);
  const freeBytes = (await deps.directories.freeBytes()) ?? Number.POSITIVE_INFINITY;
  const missingBytes = Math.max(0, totalBytes - bytes) + roomBytes - freeBytes;
  if (missingBytes <= 0 || (missingBytes <= roomBytes && (await isNeeded()))) return;
  throw new SnapshotDoesNotFitError(Math.ceil(missingBytes));
}
