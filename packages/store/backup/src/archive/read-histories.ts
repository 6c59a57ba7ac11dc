import { SnapshotFileCorruptError } from "../snapshot-file/snapshot-format.ts";
import { BackupObjectMissingError, type BackupStore } from "../store/backup-store.ts";
import {
  type ArchiveObject,
  directoryOf,
  historyOf,
  nameOf,
  objectsOf,
  sortable,
} from "./archive-objects.ts";
import { decodeRecord } from "./archive-records.ts";
import { marksOf } from "./clock-marks.ts";
import { History, type Origin } from "./history.ts";
import { agesNumberOf, readLastRun } from "./snapshot-ages.ts";
import { relatedIn } from "./successors.ts";

export function originName(history: string): string {
  return `${directoryOf(history)}origin`;
}

/**
 * Lists the histories in a store, the oldest first. `prefix` is the id of a cluster, or a
 * directory.
 *
 * @throws BackupTargetError
 */
export async function readHistories(store: BackupStore, prefix = ""): Promise<readonly History[]> {
  const names = await listWhole(store, prefix);
  const objects = objectsOf(names);
  const histories: History[] = [];
  const ids = new Set(names.flatMap((name) => historyOf(name) ?? []));
  for (const id of ids) {
    const own = objects.filter(({ history }) => history === id);
    const origin = await readOrigin(store, id);
    const inside = names.filter((name) => name.startsWith(directoryOf(id)));
    // Only a choice between histories needs this record.
    const ranAt = ids.size > 1 ? await readLastRun(store, id) : 0;
    const activity = {
      rivals: relatedIn(inside, "rivals"),
      agesNumber: agesNumberOf(inside),
      ranAt,
    };
    if (own.length > 0 || origin !== undefined)
      histories.push(new History(id, own, origin, marksOf(inside), activity));
  }
  return histories.sort((a, b) => a.beganAt - b.beganAt);
}

/** Like {@link readHistories} for the histories that a cluster can continue. */
export async function readOwnHistories(
  store: BackupStore,
  cluster: string,
): Promise<readonly History[]> {
  const histories = await readHistories(store, cluster);
  return histories.filter((each) => each.cluster === cluster);
}

/** Like {@link readHistories} for one history, which may be empty. */
export async function readHistory(store: BackupStore, id: string): Promise<History> {
  return (await readHistories(store, directoryOf(id)))[0] ?? new History(id, []);
}

/**
 * Returns the history without a corrupted object. The source objects of a merged one take its
 * place, if the target still has them.
 */
export async function replaceWithSources(
  store: BackupStore,
  history: History,
  corrupted: ArchiveObject,
): Promise<History> {
  const [from, to] = [sortable(corrupted.first), sortable(corrupted.last)];
  let shared = from;
  while (!to.startsWith(shared)) shared = shared.slice(0, -1);
  // An append-only store omits source objects only from a listing that has their merged object.
  const prefix = `${directoryOf(history.id)}recent/${shared}`;
  const sources = objectsOf(corrupted.kind === "log" ? await store.list(prefix) : []).filter(
    ({ first, last }) => first >= corrupted.first && last <= corrupted.last,
  );
  const replaced = new Set([corrupted, ...sources].map(nameOf));
  const kept = history.objects.filter((each) => !replaced.has(nameOf(each)));
  return new History(
    history.id,
    [...kept, ...sources],
    history.origin,
    history.marks,
    history.activity,
  );
}

/**
 * A list takes time. If a leader merges objects meanwhile, the list may have neither the merged
 * object nor its parts. It may also have a new object without the one before. A second list has
 * what the first one missed.
 */
async function listWhole(store: BackupStore, prefix: string): Promise<readonly string[]> {
  // With the name of a directory as prefix, later pages of SeaweedFS omit the other directories.
  const prefixes = /(^|\/)$/.test(prefix) ? [prefix] : [`${prefix}.`, `${prefix}/`];
  const list = async () => (await Promise.all(prefixes.map((each) => store.list(each)))).flat();
  const first = await list();
  const isRecent = (name: string): boolean => name.includes("/recent/");
  const lastRecent = new Map(first.filter(isRecent).map((name) => [historyOf(name), name]));
  const isNewer = (name: string): boolean =>
    isRecent(name) && name > (lastRecent.get(historyOf(name)) ?? "");
  const second = await list();
  return [...new Set([...first, ...second.filter((name) => !isNewer(name))])];
}

/** A history can be restored without its origin. */
async function readOrigin(store: BackupStore, id: string): Promise<Origin | undefined> {
  const name = originName(id);
  try {
    const { clusterName, time, restoredFrom, sourceAgesNumbers, restoreId, follows } =
      await decodeRecord(name, store.read(name));
    if (typeof clusterName !== "string" || typeof time !== "number") return undefined;
    return {
      clusterName,
      time,
      ...(typeof restoredFrom === "string" && { restoredFrom }),
      ...(typeof sourceAgesNumbers === "object" && { sourceAgesNumbers: { ...sourceAgesNumbers } }),
      ...(typeof restoreId === "string" && { restoreId }),
      ...(typeof follows === "string" && { follows }),
    };
  } catch (error) {
    if (error instanceof BackupObjectMissingError || error instanceof SnapshotFileCorruptError)
      return undefined;
    throw error;
  }
}
