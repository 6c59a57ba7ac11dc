import type { LogIndex } from "@holdfast/base";
import type { Entry } from "@holdfast/raft";
import type { ReplayedState } from "@holdfast/replica";
import { type BlockLayout, corruptionError, decodeBlocks } from "../archive/archive-blocks.ts";
import type { ArchiveObject } from "../archive/archive-objects.ts";
import { developmentNameOf } from "../archive/development-names.ts";
import type { History, RestorePoint } from "../archive/history.ts";
import { snapshotFileOf } from "../restored-state.ts";
import { decodeSnapshotFile } from "../snapshot-file/read-snapshot-file.ts";
import { SnapshotFileCorruptError } from "../snapshot-file/snapshot-format.ts";
import type { BackupStore } from "../store/backup-store.ts";
import { type LogConverter, withConvertedState } from "./converted-state.ts";

/** The head of a block ends after its time. */
const BLOCKS: BlockLayout = { magic: Buffer.from("\x89HFLOG\n\x01", "latin1"), headBytes: 32 };

export interface BackupRequest {
  readonly store: BackupStore;
  /** From `developmentHistories`. */
  readonly history: History;
  readonly point: RestorePoint;
  /** Where the temporary state gets a directory. */
  readonly parent: string;
}

/**
 * Calls `use` with a state of the backup as a snapshot file, and with its time in ms since 1970. If
 * a snapshot is corrupted, it starts with an earlier one.
 *
 * @throws SnapshotFileCorruptError, NotRestorableError, BackupTargetError
 */
export async function withConvertedBackup<Result>(
  request: BackupRequest,
  use: (content: AsyncIterable<Uint8Array>, time: number) => Promise<Result>,
): Promise<Result> {
  const { store, history, point } = request;
  const snapshots = history.snapshotsFor(point);
  for (let at = 0; ; at++) {
    const snapshot = snapshots[at] as ArchiveObject;
    const name = developmentNameOf(snapshot);
    try {
      return await withConvertedState(
        request,
        (converter, write) => decodeSnapshotFile(name, store.read(name), write, converter),
        async (state, log) => {
          if (state.applied !== snapshot.last) throw corruptionError(name);
          const time = await replay(request, snapshot, state, log);
          return use(snapshotFileOf(state, history), time);
        },
      );
    } catch (error) {
      const isCorrupt = error instanceof SnapshotFileCorruptError && error.file === name;
      if (!isCorrupt || at === snapshots.length - 1) throw error;
    }
  }
}

/** Applies the entries after a snapshot up to the wanted point. Returns the time of the state. */
async function replay(
  { store, history, point }: BackupRequest,
  snapshot: ArchiveObject,
  state: ReplayedState,
  log: LogConverter,
): Promise<number> {
  const { revision = Number.POSITIVE_INFINITY, time = Number.POSITIVE_INFINITY } = point;
  let reached = snapshot.time;
  if (state.point.revision >= revision) return reached;
  for (const object of history.after(snapshot.last)) {
    const name = developmentNameOf(object);
    for await (const entry of entriesAfter(state.applied, name, store.read(name))) {
      if (entry.time > time) return reached;
      await log.apply(entry, point.revision);
      reached = entry.time;
      if (state.point.revision >= revision) return reached;
    }
    if (state.applied !== object.last || state.point.revision !== object.revision)
      throw corruptionError(name);
  }
  return reached;
}

/**
 * Yields the entries of an object with their times. Two leaders may have archived the same ones.
 */
async function* entriesAfter(
  applied: LogIndex,
  name: string,
  content: AsyncIterable<Uint8Array>,
): AsyncGenerator<Entry & { readonly time: number }> {
  let next = applied + 1;
  for await (const { entries, time } of decodeBlocks(name, content, BLOCKS)) {
    for (const entry of entries.filter(({ index }) => index >= next)) {
      if (entry.index !== next++) throw corruptionError(name);
      yield { ...entry, time };
    }
  }
}
