import type { LogIndex } from "@holdfast/base";
import type { BackupHost } from "../backup-host.ts";
import { SnapshotFileCorruptError } from "../snapshot-file/snapshot-format.ts";
import {
  BackupObjectMissingError,
  type BackupStore,
  BackupTargetError,
} from "../store/backup-store.ts";
import { type ArchiveObject, corruptionMarkOf, failureMarkOf, nameOf } from "./archive-objects.ts";
import { writeRecord } from "./archive-records.ts";
import { checkObject } from "./check-objects.ts";
import { History } from "./history.ts";
import type { SnapshotAges } from "./snapshot-ages.ts";

/** A new leader may have to read the small objects of several minutes. */
const READS_AT_ONCE = 16;

/**
 * Finds the remains of failed uploads, which some servers keep under the name of the object. The
 * leader that began an upload may have ended, so this one reads each object for which the list
 * shows no sign of success.
 */
export class FailedUploads {
  readonly #host: BackupHost;
  readonly #ages: SnapshotAges;
  readonly #confirmLeadership: () => Promise<void>;
  /** The names of the doubtful objects that this leader has written or read to their end. */
  #whole = new Set<string>();

  constructor(host: BackupHost, ages: SnapshotAges, confirmLeadership: () => Promise<void>) {
    this.#confirmLeadership = confirmLeadership;
    this.#ages = ages;
    this.#host = host;
  }

  succeeded(name: string): void {
    this.#whole.add(name);
  }

  /** Returns the history without the snapshots whose upload may still run. */
  withoutRunning(history: History): History {
    const running = doubtfulSnapshots(history, this.#ages).filter(
      (each) => !this.#whole.has(nameOf(each)),
    );
    return without(history, running);
  }

  /**
   * Removes the remains, and returns the history without them. Call this only if this leader has
   * uploaded nothing but entries after `archived` since before the list.
   */
  async remove(history: History, archived: LogIndex): Promise<History> {
    const doubtful = [
      ...doubtfulSnapshots(history, this.#ages),
      ...doubtfulEntries(history, archived),
    ];
    this.#whole = new Set(doubtful.map(checkedName).filter((name) => this.#whole.has(name)));
    const removed: ArchiveObject[] = [];
    const unread = doubtful.filter((each) => !this.#whole.has(checkedName(each)));
    const check = async (object: ArchiveObject): Promise<void> => {
      if (await this.#keepIfWhole(object)) this.succeeded(checkedName(object));
      else removed.push(object);
    };
    while (unread.length > 0) await Promise.all(unread.splice(0, READS_AT_ONCE).map(check));
    return without(history, removed);
  }

  async #keepIfWhole(object: ArchiveObject): Promise<boolean> {
    const { store, logger } = this.#host;
    const name = nameOf(object);
    try {
      await checkObject(object, store.read(name));
      return true;
    } catch (error) {
      // A former leader may have merged it. The next list shows whether its entries are lost.
      if (error instanceof BackupObjectMissingError) return object.kind === "recent";
      if (!(error instanceof SnapshotFileCorruptError)) throw error;
      // A running upload of a later leader looks the same.
      await this.#confirmLeadership();
      await (store.isAppendOnly ? markFailed(store, object) : store.remove(name));
      if (object.isCorrupt) await store.remove(corruptionMarkOf(object));
      logger.warn(
        { code: "failed-upload-removed", event: "backup", name },
        "cleaned up a failed upload",
      );
      return false;
    }
  }
}

/** A merged object is read once more after a drill has marked it, so that a merge replaces it. */
function checkedName(object: ArchiveObject): string {
  return object.kind === "log" && object.isCorrupt ? corruptionMarkOf(object) : nameOf(object);
}

async function markFailed(store: BackupStore, object: ArchiveObject): Promise<void> {
  const mark = failureMarkOf(object);
  await writeRecord(store, mark, {});
  if (!(await store.list(mark)).includes(mark))
    throw new BackupTargetError(`the target accepted ${mark}, but did not store it`);
}

/** A leader records a hash or an age only after it has checked the snapshots. */
function doubtfulSnapshots(history: History, ages: SnapshotAges): readonly ArchiveObject[] {
  const hashed = history.all("hashes").at(-1)?.last ?? 0;
  return history
    .all("snapshots")
    .filter((each) => each.last > hashed || (each.last === hashed && !ages.has(each)));
}

/**
 * A leader removes the parts of a merged object only after its upload. That proves nothing about
 * another upload of the same entries.
 */
function doubtfulEntries(history: History, archived: LogIndex): readonly ArchiveObject[] {
  const recent = history.all("recent").filter(({ last }) => last <= archived);
  const hasParts = ({ first, last }: ArchiveObject): boolean =>
    last >= (recent[0]?.last ?? 0) &&
    recent.some((part) => part.first >= first && part.last <= last);
  const merged = history.all("log");
  const isRepeated = ({ first, last }: ArchiveObject, at: number): boolean =>
    [merged[at - 1], merged[at + 1]].some(
      (other) => other && other.first <= first && other.last >= last,
    );
  const doubtful = merged.filter((each, at) => hasParts(each) || isRepeated(each, at));
  return [...doubtful, ...recent];
}

function without(history: History, objects: readonly ArchiveObject[]): History {
  if (objects.length === 0) return history;
  const kept = history.objects.filter((each) => !objects.includes(each));
  return new History(history.id, kept, history.origin, history.marks);
}
