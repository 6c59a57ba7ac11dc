import {
  type Cancel,
  type Clock,
  hexId,
  type Logger,
  type LogIndex,
  messageOf,
} from "@holdfast/base";
import type { BackupConfig } from "@holdfast/config";
import type { ArchivePoint, Replica } from "@holdfast/replica";
import { LogCompactedError } from "@holdfast/storage";
import { encodeBlock } from "./archive-blocks.ts";
import { ArchiveContents, type ArchiveObject, nameOf } from "./archive-objects.ts";
import { backupParts } from "./backup-bytes.ts";
import type { BackupStore } from "./backup-store.ts";

export interface ArchiveWriterParts {
  readonly replica: Pick<Replica, "archivePoint" | "entries" | "openBackup">;
  readonly store: BackupStore;
  /** Returns the current settings. */
  config(): BackupConfig;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** The pause between two objects with recent entries, in ms. With the write itself, less than a second of writes is missing. */
export const ARCHIVE_EVERY_MS = 400;
/** The interval at which the leader merges recent objects, takes a snapshot if one is due, and removes what is too old, in ms. */
export const TEND_EVERY_MS = 300_000;
/** The pause after a failure, in ms. */
const RETRY_MS = 1_000;
/** The pause after a failed snapshot or removal, in ms. */
const TEND_RETRY_MS = 30_000;
/** How long the applied state may take to become durable before a snapshot, in ms. */
const SNAPSHOT_OPEN_MS = 60_000;

/**
 * Writes the backup of a cluster while this node leads: committed entries, and snapshots (decision 43).
 *
 * A new leader continues after the last archived entry. It may write entries that the former leader is still writing; committed entries never differ.
 */
export class ArchiveWriter {
  readonly #parts: ArchiveWriterParts;
  /** The last archived entry; `undefined` while this node does not lead. */
  #archived: LogIndex | undefined;
  /** When everything that was applied was also archived. */
  #completeAt = 0;
  #isTending = false;
  #tendAt = 0;
  #hasFailed = false;
  #running: Promise<void> | undefined;
  #isStopped = false;
  #endPause: () => void = () => undefined;

  constructor(parts: ArchiveWriterParts) {
    this.#parts = parts;
  }

  start(): void {
    this.#running ??= this.#run();
  }

  /** Archives the last entries if this node still leads. Does not wait for a snapshot in progress, which fails when the replica stops. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#endPause();
    await this.#running;
  }

  /** For how long applied entries have not been archived, in seconds; 0 if this node does not lead. */
  get lagSeconds(): number {
    if (this.#archived === undefined && !this.#hasFailed) return 0;
    return (this.#parts.clock.now() - this.#completeAt) / 1000;
  }

  async #run(): Promise<void> {
    while (!this.#isStopped) {
      await this.#pause((await this.#step()) ? ARCHIVE_EVERY_MS : RETRY_MS);
    }
    await this.#step();
  }

  /** Returns whether everything is archived. */
  async #step(): Promise<boolean> {
    const { replica, clock, logger } = this.#parts;
    const point = replica.archivePoint();
    const startedAt = clock.now();
    if (point === undefined) {
      this.#archived = undefined;
      this.#hasFailed = false;
      this.#tendAt = 0;
      return true;
    }
    if (this.#archived === undefined && !this.#hasFailed) this.#completeAt = startedAt;
    try {
      this.#archived ??= await this.#lastArchived(point);
      if (point.index > this.#archived) await this.#append(point, this.#archived + 1);
    } catch (failure) {
      if (!this.#hasFailed)
        logger.error({ event: "backup", why: messageOf(failure) }, "the backup does not continue");
      this.#hasFailed = true;
      return false;
    }
    if (this.#hasFailed)
      logger.info({ event: "backup", index: point.index }, "the backup continues");
    this.#hasFailed = false;
    this.#completeAt = startedAt;
    if (!this.#isStopped && !this.#isTending && startedAt >= this.#tendAt) {
      this.#isTending = true;
      // Set before the work begins, because a gap during it needs another snapshot at once.
      this.#tendAt = startedAt + TEND_EVERY_MS;
      void this.#tend(point);
    }
    return true;
  }

  async #lastArchived({ clusterId, index }: ArchivePoint): Promise<LogIndex> {
    const contents = await ArchiveContents.read(this.#parts.store, hexId(clusterId));
    const snapshot = contents.snapshots.at(-1);
    // Nobody can use older entries without a snapshot.
    return snapshot === undefined ? index : contents.endOf(snapshot).last;
  }

  async #append(point: ArchivePoint, first: LogIndex): Promise<void> {
    const { store, logger } = this.#parts;
    const { clusterId, index: last, revision } = point;
    const time = Date.now();
    const cluster = hexId(clusterId);
    const name = nameOf({ cluster, kind: "recent", first, last, revision, time });
    try {
      await store.write(name, this.#blocks(first, last, time));
    } catch (failure) {
      if (!(failure instanceof LogCompactedError)) throw failure;
      logger.warn(
        { event: "backup", first, last },
        "the log no longer has all entries for the backup: it continues with a new snapshot",
      );
      this.#tendAt = 0;
    }
    this.#archived = last;
  }

  async *#blocks(first: LogIndex, last: LogIndex, time: number): AsyncGenerator<Uint8Array> {
    for (let next = first; next <= last; ) {
      const entries = await this.#parts.replica.entries(next, last);
      yield encodeBlock({ time, entries });
      next += entries.length;
    }
  }

  async #tend(point: ArchivePoint): Promise<void> {
    const { store, clock, logger } = this.#parts;
    const config = this.#parts.config();
    try {
      const contents = await ArchiveContents.read(store, hexId(point.clusterId));
      await this.#merge(contents);
      const newest = contents.snapshots.at(-1);
      const isDue =
        newest === undefined ||
        contents.endOf(newest).last < point.index ||
        Date.now() - newest.time >= config.snapshotEveryMs;
      if (isDue) await this.#saveSnapshot(point);
      for (const object of contents.expired(Date.now() - config.retentionMs)) {
        await store.remove(nameOf(object));
      }
    } catch (failure) {
      if (!this.#isStopped)
        logger.error(
          { event: "backup", why: messageOf(failure) },
          "the backup has no new snapshot, or keeps old data",
        );
      this.#tendAt = clock.now() + TEND_RETRY_MS;
    }
    this.#isTending = false;
  }

  /** Replaces many small objects by one. If the leader ends before it has removed them, the entries are there twice. */
  async #merge(contents: ArchiveContents): Promise<void> {
    const { store } = this.#parts;
    for (const run of contents.recentRuns()) {
      // Objects of two leaders may overlap, so the last object need not have the last entry.
      const last = run.reduce((latest, object) => (object.last >= latest.last ? object : latest));
      const merged = { ...last, kind: "log", first: run[0]?.first ?? last.first } as const;
      await store.write(nameOf(merged), concatenated(store, run));
      for (const object of run) await store.remove(nameOf(object));
    }
  }

  async #saveSnapshot({ clusterId, memberId }: ArchivePoint): Promise<void> {
    const { replica, store, clock, logger } = this.#parts;
    const snapshot = await replica.openBackup({ deadline: clock.now() + SNAPSHOT_OPEN_MS });
    try {
      // After the state was frozen, so that it has no later changes.
      const time = Date.now();
      const { appliedIndex: last, revision } = snapshot;
      const cluster = hexId(clusterId);
      const name = nameOf({ cluster, kind: "snapshots", first: 1, last, revision, time });
      await store.write(name, blobs(backupParts(snapshot, { clusterId, memberId })));
      logger.info({ name, revision }, "snapshot saved to the backup");
    } finally {
      await snapshot.close();
    }
  }

  #pause(ms: number): Promise<void> {
    return new Promise((resolve) => {
      const cancel: Cancel = this.#parts.clock.timer(ms, resolve);
      this.#endPause = () => {
        cancel();
        resolve();
      };
      if (this.#isStopped) this.#endPause();
    });
  }
}

async function* concatenated(
  store: BackupStore,
  objects: readonly ArchiveObject[],
): AsyncGenerator<Uint8Array> {
  for (const object of objects) yield* store.read(nameOf(object));
}

async function* blobs(
  parts: AsyncIterable<{ readonly blob: Uint8Array }>,
): AsyncGenerator<Uint8Array> {
  for await (const { blob } of parts) yield blob;
}
