import {
  hexId,
  type LogIndex,
  type Millis,
  messageOf,
  RepeatedTask,
  type Revision,
  type Term,
} from "@holdfast/base";
import type { ArchivePoint, Replica } from "@holdfast/replica";
import { LogCompactedError } from "@holdfast/storage";
import { encodeBlock } from "./archive/archive-blocks.ts";
import { directoryOf, FIRST_HISTORY, hex32, nameOf, objectsOf } from "./archive/archive-objects.ts";
import { writeRecord } from "./archive/archive-records.ts";
import { isSource } from "./archive/choose-history.ts";
import { JUMP_MS_MIN, markName, marksOf } from "./archive/clock-marks.ts";
import { FailedUploads } from "./archive/failed-uploads.ts";
import { History, type Origin } from "./archive/history.ts";
import {
  originName,
  readHistories,
  readHistory,
  readOwnHistories,
} from "./archive/read-histories.ts";
import { type CaughtUp, SnapshotAges } from "./archive/snapshot-ages.ts";
import { announceSuccessor, relatedIn, relationName } from "./archive/successors.ts";
import { ArchiveMaintenance } from "./archive-maintenance.ts";
import type { BackupHost, BackupSettings } from "./backup-host.ts";
import { compareHistory, findOwnHistory, hasOtherEntries } from "./compare-history.ts";

/**
 * The pause between two objects with recent entries, in ms. With the write itself, less than a
 * second of writes is missing.
 */
export const ARCHIVE_EVERY_MS = 400;
/** The pause after a failed write, in ms. */
const RETRY_MS = 1_000;
/** How long a quorum may take to confirm the leader's term, in ms. */
const CONFIRM_MS_MAX = 5_000;
/**
 * The pause between two checks of the backup grows with its objects, because a check lists them
 * all. In ms.
 */
export const CHECK_MS_MIN = 3_000;
const CHECK_MS_MAX = 300_000;
const CHECK_MS_PER_OBJECT = 10;
/** An origin lists only this many of the latest source histories, so that it fits into a record. */
const SOURCES_MAX = 32;

/** One reading of the wall clock. */
interface WallReading {
  /** In ms since 1970. */
  readonly time: number;
  /** Its difference from the monotonic clock, in ms. Only a jump changes it quickly. */
  readonly offsetMs: number;
}

/** What the leader of one term knows of its history. */
interface Progress {
  readonly term: Term;
  readonly origin: Origin;
  readonly maintenance: ArchiveMaintenance;
  readonly uploads: FailedUploads;
  readonly ages: SnapshotAges;
  /** The number of the last clock mark that any leader may have written. */
  marks: number;
  /** Whether the last mark stands for the clock of this leader. */
  isMarked: boolean;
  /** That of the last reading that this leader has used. */
  offsetMs: number | undefined;
  /** When a leader last had no entries to archive, by the clock of the last mark. */
  caughtUp: CaughtUp | undefined;
  /** As the last check found it, without corrupted objects. */
  history: History;
  /** The last entry that the leader has archived or skipped, and the rolling hash after it. */
  archived: { readonly last: LogIndex; readonly revision: Revision; readonly hash: number };
  /**
   * The backup is whole if the last check could restore at least this entry, because all later ones
   * were written since.
   */
  needed: LogIndex;
  /** The last entry that the last check could restore; 0 without a snapshot. */
  restorable: LogIndex;
  /** The result of the last check counts until then. */
  checkedUntil: Millis;
  /** When an append-only target needs the origin again, so that its lifecycle rule keeps it. */
  rewriteOriginAt: Millis;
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
  /** When this node last had no entries to archive. */
  #caughtUpAt: WallReading = { time: 0, offsetMs: 0 };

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
        void this.#appends.runNow();
    });
    void this.#appends.runNow();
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
   * The leader uptime since the newest snapshot. Without one it equals the lag.
   */
  get snapshotAgeSeconds(): number {
    if (this.#progress === undefined || !this.#leaderPoint()) return this.lagSeconds;
    const { history, ages } = this.#progress;
    const ageMs = ages.ofNewest(history);
    return ageMs === undefined ? this.lagSeconds : ageMs / 1000;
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

  /** Throws unless a quorum confirms that no later term had a leader before this call. */
  async #confirmLeadership(term: Term): Promise<void> {
    await this.#replica.barrier({ deadline: this.#host.clock.now() + CONFIRM_MS_MAX });
    if (this.#leaderPoint()?.term === term) return;
    if (this.#progress?.term === term) this.#leaveHistory();
    throw new Error(`this node is no longer the leader in term ${term}`);
  }

  #reset(): void {
    this.#leaveHistory();
    this.#failing.clear();
    this.#restorableAt = this.#host.clock.now();
    this.#caughtUpAt = this.#readClock();
  }

  #readClock(): WallReading {
    const time = this.#host.wallTime();
    return { time, offsetMs: time - this.#host.clock.now() };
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
        logger.info({ code: "backup-resumed", event: "backup" }, "backup resumed");
      return true;
    } catch (error) {
      if (!this.#leaderPoint()) return false;
      if (this.#failing.size === 0)
        logger.error(
          { code: "backup-stalled", event: "backup", why: messageOf(error) },
          "the continuous backup has stalled",
        );
      this.#failing.add(task);
      return false;
    }
  }

  async #append(): Promise<void> {
    const first = this.#leaderPoint();
    if (first === undefined) return this.#reset();
    if (this.#progress?.term !== first.term) {
      this.#leaveHistory();
      this.#progress = await this.#resume(first);
      const { history, maintenance } = this.#progress;
      // Nothing before the first snapshot can be restored, so it does not wait for the check.
      if (history.newest === undefined)
        maintenance.startDue(history, { hasGap: true }, () => void this.#checks.runNow());
      void this.#checks.runNow();
    }
    const progress = this.#progress;
    // The former leader may have dated entries while this one listed the history.
    const point = this.#leaderPoint();
    if (point?.term !== progress.term) return;
    const startedAt = this.#host.clock.now();
    const reading = this.#readClock();
    await this.#markClock(progress, reading);
    if (point.index > progress.archived.last) await this.#write(progress, point, reading);
    this.#caughtUpAt = reading;
    progress.caughtUp = { number: progress.marks, last: point.index, time: reading.time };
    if (progress.restorable >= progress.needed) {
      this.#restorableAt = Math.max(this.#restorableAt, Math.min(startedAt, progress.checkedUntil));
    }
  }

  /** Writes a mark before a new clock dates any entry. */
  async #markClock(progress: Progress, { time, offsetMs }: WallReading): Promise<void> {
    const { store, logger } = this.#host;
    const stepMs = Math.round(offsetMs - (progress.offsetMs ?? offsetMs));
    const jumpMs = Math.abs(stepMs) > JUMP_MS_MIN ? stepMs : 0;
    if (!progress.isMarked || jumpMs !== 0) {
      const { last, revision } = progress.archived;
      const { caughtUp, marks } = progress;
      const until = caughtUp?.number === marks && caughtUp.last === last ? caughtUp.time : 0;
      const mark = { number: ++progress.marks, last, revision, until, time, jumpMs };
      // A write that fails may still arrive, so the next reading needs a mark in any case.
      progress.isMarked = false;
      await writeRecord(store, markName(progress.history.id, mark), {});
      progress.isMarked = true;
      if (jumpMs !== 0)
        logger.warn(
          { code: "clock-jumped", event: "backup", jumpMs, revision },
          "wall clock jump detected: a point-in-time restore near the jump may need --revision",
        );
    }
    progress.offsetMs = offsetMs;
  }

  async #write(progress: Progress, point: ArchivePoint, reading: WallReading): Promise<void> {
    const { time } = reading;
    const { store, logger } = this.#host;
    const { index: last, revision, hash } = point;
    const first = progress.archived.last + 1;
    const start = { history: progress.history.id, first, hashBefore: progress.archived.hash };
    try {
      const name = nameOf({ ...start, kind: "recent", last, revision, hash, time });
      await store.write(name, this.#blocks(first, point, reading));
      progress.uploads.succeeded(name);
    } catch (error) {
      if (!(error instanceof LogCompactedError)) throw error;
      logger.warn(
        { code: "backup-behind-log", event: "backup", first, last },
        "the log was compacted past the backup: continuing with a new snapshot",
      );
      progress.needed = last;
      void this.#checks.runNow();
    }
    progress.archived = { last, revision, hash };
  }

  async *#blocks(
    first: LogIndex,
    { index, term, revision }: ArchivePoint,
    { time, offsetMs }: WallReading,
  ): AsyncGenerator<Uint8Array> {
    const hasJumped = Math.abs(offsetMs - this.#caughtUpAt.offsetMs) > JUMP_MS_MIN;
    for (let next = first; next <= index;) {
      const entries = await this.#replica.entries(next, index);
      // This leader does not know when an earlier one committed its entries.
      const since = entries[0]?.term === term && !hasJumped ? this.#caughtUpAt.time : 0;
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
    const archived = history.newest ?? { ...point, last: point.index };
    const ages = await SnapshotAges.read(host, history);
    const confirmLeadership = (): Promise<void> => this.#confirmLeadership(point.term);
    const uploads = new FailedUploads(host, ages, confirmLeadership);
    return {
      term: point.term,
      uploads,
      ages,
      marks: history.marks.reduce((highest, { number }) => Math.max(highest, number), 0),
      offsetMs: undefined,
      isMarked: false,
      caughtUp: ages.former,
      origin: history.origin ?? {
        clusterName: this.#settings().clusterName,
        time: history.beganAt,
      },
      maintenance: new ArchiveMaintenance(this.#replica, host, this.#settings, {
        uploads,
        ages,
        confirmLeadership,
      }),
      history: history.intact,
      archived,
      needed: archived.last,
      restorable: 0,
      checkedUntil: 0,
      rewriteOriginAt: 0,
    };
  }

  async #begin(cluster: string, earlier: readonly History[]): Promise<History> {
    const { store, logger, random } = this.#host;
    const {
      clusterName,
      restoredFrom,
      restoreId,
      hasUsedTarget,
      recoveredAt = 0,
    } = this.#settings();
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
    const sources = [...earlier, ...others].filter((one) => isSource(one, follows ?? restoredFrom));
    // A snapshot file names only its cluster, which may have several histories. A history that this
    // one follows may still get a late record from a former leader.
    const numbers = sources.map(({ id: source, activity }) => [source, activity.agesNumber]);
    const hasNumbers = follows === undefined && numbers.length > 0;
    const sourceAgesNumbers = hasNumbers
      ? Object.fromEntries(numbers.slice(-SOURCES_MAX))
      : undefined;
    const time = this.#host.wallTime();
    const origin = { clusterName, time, restoredFrom, sourceAgesNumbers, restoreId, follows };
    await announceSuccessor(store, id, sources);
    await writeRecord(store, originName(id), origin);
    if (isRecovered) {
      logger.warn(
        { code: "backup-has-lost-writes", event: "backup", kept: follows, history: id },
        "the backup may contain writes lost in the recovery; keeping it and starting a new history",
      );
    } else if (follows !== undefined) {
      logger.warn(
        { code: "backup-not-comparable", event: "backup", kept: follows, history: id },
        "the backup does not overlap the log, so they cannot be compared; keeping it and starting a new history",
      );
    } else if (before !== undefined) {
      logger.error(
        { code: "backup-diverged", event: "backup", kept: before.id, history: id },
        "the backup contains entries missing from this cluster, so the cluster was rolled back or a clone is running; keeping the backup and starting a new history",
      );
    } else if (hasUsedTarget) {
      logger.error(
        { code: "backup-missing", event: "backup", history: id },
        "this node has used the target before, but it contains no backup of this cluster: check that it is mounted and that nothing is deleting its files",
      );
    } else if (others.length > 0 && restoredFrom === undefined) {
      logger.warn(
        { code: "backup-of-other-cluster", event: "backup", other: others.at(-1)?.id, history: id },
        "the target already contains another cluster's backup; if this cluster should have that data, restore it with --cluster",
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
    const due = { hasGap: progress.restorable < progress.needed, caughtUp: progress.caughtUp };
    if (isIdle) maintenance.startDue(history, due, () => void this.#checks.runNow());
  }

  async #list(progress: Progress, archived: LogIndex): Promise<History> {
    const { store, clock } = this.#host;
    const { id } = progress.history;
    const names = await store.list(directoryOf(id));
    const isDue = store.isAppendOnly && clock.now() >= progress.rewriteOriginAt;
    if (isDue || !names.includes(originName(id))) {
      await writeRecord(store, originName(id), progress.origin);
      progress.rewriteOriginAt = clock.now() + this.#settings().snapshotEveryMs;
    }
    await this.#recordRivals(progress, names);
    const history = new History(id, objectsOf(names), undefined, marksOf(names));
    // One list may lack objects that exist.
    const isWhole = restorableEnd(history) >= archived && !this.#hasShrunk(progress, history);
    return isWhole ? history : readHistory(store, id);
  }

  /** Keeps restores from taking a cluster that runs beside this one for its replacement. */
  async #recordRivals({ history, term }: Progress, names: readonly string[]): Promise<void> {
    const { store, logger } = this.#host;
    const known = relatedIn(names, "rivals");
    for (const rival of relatedIn(names, "successors").filter((id) => !known.includes(id))) {
      // The successor may be this cluster's own, under a later leader.
      await this.#confirmLeadership(term);
      await writeRecord(store, relationName(history.id, "rivals", rival), {});
      logger.warn(
        { code: "backup-of-other-cluster", event: "backup", other: rival, history: history.id },
        "a restored copy of this cluster has used the same target; restores now need --cluster",
      );
    }
  }

  #noteCheck(progress: Progress, history: History, archived: LogIndex): void {
    const { clock, logger } = this.#host;
    const restorable = restorableEnd(history);
    const wasWhole = progress.restorable >= progress.needed;
    const hadGap = progress.checkedUntil === 0 && restorable > 0 && !progress.history.isComplete;
    if (((wasWhole || hadGap) && restorable < archived) || this.#hasShrunk(progress, history)) {
      logger.error(
        { code: "backup-damaged", event: "backup", why: `it has ${history.describe()}` },
        "the backup has missing or corrupted objects",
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
  #hasShrunk({ history: before, ages }: Progress, now: History): boolean {
    const { retentionMs } = this.#settings();
    const expiredUpTo = now.oldestNeeded((each) => ages.of(each), retentionMs)?.last ?? 0;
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
