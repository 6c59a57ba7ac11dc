import { hexId, type LogIndex, type Millis, messageOf, type Term } from "@holdfast/base";
import type { ArchivePoint, Replica } from "@holdfast/replica";
import { LogCompactedError } from "@holdfast/storage";
import { encodeBlock } from "./archive/archive-blocks.ts";
import { directoryOf, FIRST_HISTORY, hex32, nameOf, objectsOf } from "./archive/archive-objects.ts";
import { writeRecord } from "./archive/archive-records.ts";
import { FailedUploads } from "./archive/failed-uploads.ts";
import { History, type Origin } from "./archive/history.ts";
import {
  originName,
  readHistories,
  readHistory,
  readOwnHistories,
} from "./archive/read-histories.ts";
import { ArchiveMaintenance } from "./archive-maintenance.ts";
import type { BackupHost, BackupSettings } from "./backup-host.ts";
import { compareHistory, findOwnHistory, hasOtherEntries } from "./compare-history.ts";
import { RepeatedTask } from "./repeated-task.ts";

/**
 * The pause between two objects with recent entries, in ms. With the write itself, less than a
 * second of writes is missing.
 */
export const ARCHIVE_EVERY_MS = 400;
/** The pause after a failed write, in ms. */
const RETRY_MS = 1_000;
/**
 * The pause between two checks of the backup grows with its objects, because a check lists them
 * all. In ms.
 */
export const CHECK_MS_MIN = 3_000;
const CHECK_MS_MAX = 300_000;
const CHECK_MS_PER_OBJECT = 10;

/** What the leader of one term knows of its history. */
interface Progress {
  readonly term: Term;
  readonly origin: Origin;
  readonly maintenance: ArchiveMaintenance;
  readonly uploads: FailedUploads;
  /** As the last check found it, without damaged objects. */
  history: History;
  /** The last entry that the leader has archived or skipped, and the rolling hash after it. */
  archived: { readonly last: LogIndex; readonly hash: number };
  /**
   * The backup is whole if the last check could restore at least this entry, because all later ones
   * were written since.
   */
  needed: LogIndex;
  /** The last entry that the last check could restore; 0 without a snapshot. */
  restorable: LogIndex;
  /** The result of the last check counts until then. */
  checkedUntil: Millis;
}

/**
 * Writes the backup of a cluster while this node leads, and checks that it can be restored
 * (decision 43).
 *
 * A new leader continues after the last archived entry. It may write entries that the former leader
 * is still writing, because committed entries never differ.
 */
export class ArchiveWriter {
  readonly #replica: Replica;
  readonly #host: BackupHost;
  readonly #settings: () => BackupSettings;
  readonly #appends: RepeatedTask;
  readonly #checks: RepeatedTask;
  /** The tasks whose last step failed. */
  readonly #failing = new Set<"append" | "check">();
  /** `undefined` until a leader has found its history. */
  #progress: Progress | undefined;
  /** When the backup could last restore everything that was applied, or this node did not lead. */
  #restorableAt: Millis = 0;
  /** When this node last had no entries to archive, in ms since 1970. */
  #caughtUpAt = 0;

  constructor(replica: Replica, host: BackupHost, settings: () => BackupSettings) {
    this.#replica = replica;
    this.#host = host;
    this.#settings = settings;
    this.#appends = new RepeatedTask(host.clock, async () =>
      (await this.#attempt("append", () => this.#append())) ? ARCHIVE_EVERY_MS : RETRY_MS,
    );
    this.#checks = new RepeatedTask(host.clock, async () => {
      await this.#attempt("check", () => this.#check());
      return this.#checkEveryMs;
    });
    this.#reset();
  }

  start(): void {
    // A new leader begins with its first write, so that a new cluster can restore its first
    // revisions too.
    this.#replica.onRevisions(() => {
      if (this.#progress === undefined && !this.isFailing && this.#leaderPoint())
        this.#appends.runSoon();
    });
    this.#appends.runSoon();
  }

  /**
   * Archives the last entries if this node still leads, and waits for a snapshot that they need.
   */
  async stop(): Promise<void> {
    void this.#checks.stop();
    await this.#appends.stop();
    await this.#attempt("append", () => this.#append());
    const progress = this.#progress;
    if (progress !== undefined && progress.restorable < progress.needed)
      await progress.maintenance.untilIdle();
    this.#reset();
  }

  /**
   * The age of the newest state that the backup can restore and that was current; 0 if this node
   * does not lead.
   */
  get lagSeconds(): number {
    return this.#leaderPoint() ? (this.#host.clock.now() - this.#restorableAt) / 1000 : 0;
  }

  /**
   * The age of the newest snapshot, or of the history if it has none; 0 if this node does not lead.
   */
  get snapshotAgeSeconds(): number {
    if (this.#progress === undefined || !this.#leaderPoint()) return this.lagSeconds;
    const { history, origin } = this.#progress;
    const { time } = history.all("snapshots").at(-1) ?? origin;
    return Math.max(0, this.#host.wallTime() - time) / 1000;
  }

  /** Whether this node leads, and its last attempt at some part of the backup failed. */
  get isFailing(): boolean {
    return this.#failing.size > 0 || this.#progress?.maintenance.isFailing === true;
  }

  get #checkEveryMs(): Millis {
    const objects = this.#progress?.history.objects.length ?? 0;
    return Math.min(CHECK_MS_MAX, Math.max(CHECK_MS_MIN, objects * CHECK_MS_PER_OBJECT));
  }

  #leaderPoint(): ArchivePoint | undefined {
    const point = this.#replica.archivePoint();
    return point?.isLeader ? point : undefined;
  }

  #reset(): void {
    this.#leaveHistory();
    this.#failing.clear();
    this.#restorableAt = this.#host.clock.now();
    this.#caughtUpAt = this.#host.wallTime();
  }

  #leaveHistory(): void {
    this.#progress?.maintenance.stop();
    this.#progress = undefined;
  }

  /** Runs a step, and logs when the backup stops or continues. Returns whether it succeeded. */
  async #attempt(task: "append" | "check", step: () => Promise<void>): Promise<boolean> {
    const { logger } = this.#host;
    try {
      await step();
      if (this.#failing.delete(task) && this.#failing.size === 0)
        logger.info({ event: "backup" }, "the backup continues");
      return true;
    } catch (failure) {
      if (!this.#leaderPoint()) return false;
      if (this.#failing.size === 0)
        logger.error({ event: "backup", why: messageOf(failure) }, "the backup does not continue");
      this.#failing.add(task);
      return false;
    }
  }

  async #append(): Promise<void> {
    const point = this.#leaderPoint();
    if (point === undefined) return this.#reset();
    const startedAt = this.#host.clock.now();
    const time = this.#host.wallTime();
    if (this.#progress?.term !== point.term) {
      this.#leaveHistory();
      this.#progress = await this.#resume(point);
      const { history, maintenance } = this.#progress;
      // Nothing before the first snapshot can be restored, so it does not wait for the check.
      if (history.newest === undefined)
        maintenance.startDue(history, true, () => this.#checks.runSoon());
      this.#checks.runSoon();
    }
    const progress = this.#progress;
    if (point.index > progress.archived.last) await this.#write(progress, point, time);
    this.#caughtUpAt = time;
    if (progress.restorable >= progress.needed) {
      this.#restorableAt = Math.max(this.#restorableAt, Math.min(startedAt, progress.checkedUntil));
    }
  }

  async #write(progress: Progress, point: ArchivePoint, time: number): Promise<void> {
    const { store, logger } = this.#host;
    const { index: last, revision, hash } = point;
    const first = progress.archived.last + 1;
    const start = { history: progress.history.id, first, hashBefore: progress.archived.hash };
    try {
      const name = nameOf({ ...start, kind: "recent", last, revision, hash, time });
      await store.write(name, this.#blocks(first, point, time));
      progress.uploads.succeeded(name);
    } catch (failure) {
      if (!(failure instanceof LogCompactedError)) throw failure;
      logger.warn(
        { event: "backup", first, last },
        "the log no longer has all entries for the backup: it continues with a new snapshot",
      );
      progress.needed = last;
      this.#checks.runSoon();
    }
    progress.archived = { last, hash };
  }

  async *#blocks(
    first: LogIndex,
    { index, term, revision }: ArchivePoint,
    time: number,
  ): AsyncGenerator<Uint8Array> {
    for (let next = first; next <= index; ) {
      const entries = await this.#replica.entries(next, index);
      // This leader does not know when an earlier one committed its entries.
      const since = entries[0]?.term === term ? this.#caughtUpAt : 0;
      yield encodeBlock({ since, time, revision, entries });
      next += entries.length;
    }
  }

  /** Finds the history that this leader's log continues, or begins one. */
  async #resume(point: ArchivePoint): Promise<Progress> {
    const host = this.#host;
    const cluster = hexId(point.clusterId);
    const earlier = await readOwnHistories(host.store, cluster);
    const history =
      (await findOwnHistory(earlier, this.#replica, host)) ?? (await this.#begin(cluster, earlier));
    const archived = history.newest ?? { last: point.index, hash: point.hash };
    const uploads = new FailedUploads(host);
    return {
      term: point.term,
      uploads,
      origin: history.origin ?? {
        clusterName: this.#settings().clusterName,
        time: history.beganAt,
      },
      maintenance: new ArchiveMaintenance(this.#replica, host, this.#settings, uploads),
      history: history.intact,
      archived,
      needed: archived.last,
      restorable: 0,
      checkedUntil: 0,
    };
  }

  async #begin(cluster: string, earlier: readonly History[]): Promise<History> {
    const { store, logger, random } = this.#host;
    const { clusterName, restoredFrom, hasUsedTarget, recoveredAt = 0 } = this.#settings();
    const others = (await readHistories(store)).filter((each) => each.cluster !== cluster);
    // Random, because two copies of a cluster may begin a history at the same time.
    const id = cluster + (earlier.length === 0 ? FIRST_HISTORY : `.${hex32(random.uint32())}`);
    const before = earlier.at(-1);
    const relation = before && (await compareHistory(before, this.#replica, this.#host));
    // A forced replica has skipped and compacted all revisions of the lost nodes.
    const isRecovered =
      recoveredAt > (before?.beganAt ?? recoveredAt) &&
      this.#replica.status().compactRevision > (before?.newest?.revision ?? 0);
    const follows = relation === "unknown" || isRecovered ? before?.id : undefined;
    const origin = { clusterName, time: this.#host.wallTime(), restoredFrom, follows };
    await writeRecord(store, originName(id), origin);
    if (isRecovered) {
      logger.warn(
        { event: "backup", kept: follows, history: id },
        "the backup may have writes that the recovery has lost: the leader keeps it and begins a new history",
      );
    } else if (follows !== undefined) {
      logger.warn(
        { event: "backup", kept: follows, history: id },
        "the backup ends before the log begins, so the leader cannot compare them: it keeps that backup and begins a new history",
      );
    } else if (before !== undefined) {
      logger.error(
        { event: "backup", kept: before.id, history: id },
        "the backup has entries that this cluster lacks, so its data went back in time or a copy of it runs: the leader keeps that backup and begins a new history",
      );
    } else if (hasUsedTarget) {
      logger.error(
        { event: "backup", history: id },
        "this node has used the target before, but it has no backup of this cluster: check that it is mounted and that nothing deletes its files",
      );
    } else if (others.length > 0 && restoredFrom === undefined) {
      logger.warn(
        { event: "backup", other: others.at(-1)?.id, history: id },
        "the target already has the backup of another cluster; if this cluster should have those data, restore them with --cluster",
      );
    }
    return new History(id, [], origin);
  }

  /**
   * Lists the history to find lost objects and those of another writer, and starts the maintenance
   * that is due.
   */
  async #check(): Promise<void> {
    const progress = this.#progress;
    if (progress === undefined) return;
    const { archived, maintenance, uploads } = progress;
    // A list does not show the results of maintenance that ends meanwhile.
    const { isIdle } = maintenance;
    const listed = await this.#list(progress, archived.last);
    const history = isIdle
      ? await uploads.remove(listed, archived.last)
      : uploads.withoutRunning(listed);
    const isDifferent =
      (history.newest?.last ?? 0) > progress.archived.last
        ? (await compareHistory(history, this.#replica, this.#host)) === "different"
        : hasOtherEntries(history, this.#replica);
    if (this.#progress !== progress) return;
    if (isDifferent) return this.#leaveHistory();
    this.#noteCheck(progress, history.intact, archived.last);
    if (isIdle)
      maintenance.startDue(history, progress.restorable < progress.needed, () =>
        this.#checks.runSoon(),
      );
  }

  async #list(progress: Progress, archived: LogIndex): Promise<History> {
    const { store } = this.#host;
    const { id } = progress.history;
    const names = await store.list(directoryOf(id));
    if (!names.includes(originName(id))) await writeRecord(store, originName(id), progress.origin);
    const history = new History(id, objectsOf(names));
    // One list may lack objects that exist.
    const isWhole =
      restorableEnd(history) >= archived && !this.#hasShrunk(progress.history, history);
    return isWhole ? history : readHistory(store, id);
  }

  #noteCheck(progress: Progress, history: History, archived: LogIndex): void {
    const { clock, logger } = this.#host;
    const restorable = restorableEnd(history);
    const wasWhole = progress.restorable >= progress.needed;
    const hadGap = progress.checkedUntil === 0 && restorable > 0 && !progress.history.isComplete;
    if (
      ((wasWhole || hadGap) && restorable < archived) ||
      this.#hasShrunk(progress.history, history)
    ) {
      logger.error(
        { event: "backup", why: `it has ${history.describe()}` },
        "the backup has lost objects, or has damaged ones",
      );
    }
    progress.history = history;
    progress.restorable = restorable;
    progress.needed = Math.max(progress.needed, archived);
    progress.checkedUntil = clock.now() + 2 * this.#checkEveryMs;
    if (restorable >= progress.needed) return;
    const { time } = history.ranges().at(-1)?.to ?? progress.origin;
    this.#restorableAt = Math.min(this.#restorableAt, clock.now() - (this.#host.wallTime() - time));
  }

  /** Whether a state that has not expired could be restored before, and cannot now. */
  #hasShrunk(before: History, now: History): boolean {
    const since = this.#host.wallTime() - this.#settings().retentionMs;
    const expiredUpTo = now.all("snapshots").findLast(({ time }) => time <= since)?.last ?? 0;
    const ranges = now.ranges();
    return before.ranges().some(({ from, to }) => {
      const first = Math.max(from.last, expiredUpTo);
      return (
        first <= to.last &&
        !ranges.some((each) => each.from.last <= first && each.to.last >= to.last)
      );
    });
  }
}

function restorableEnd(history: History): LogIndex {
  return history.ranges().at(-1)?.to.last ?? 0;
}
