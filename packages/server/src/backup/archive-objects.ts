import { HoldfastError, type LogIndex, type Revision } from "@holdfast/base";
import type { BackupStore } from "./backup-store.ts";

/**
 * `snapshots`: the whole state. `log`: the committed entries of some minutes. `recent`: those of less than a second, which the leader later merges
 * into `log`. `drills`: a restore that was tested.
 */
export type ArchiveKind = "snapshots" | "log" | "recent" | "drills";

/** An object of a backup. Its name has all these fields, so that a list of the names shows what can be restored. */
export interface ArchiveObject {
  /** The id of the cluster, in hexadecimal digits. */
  readonly cluster: string;
  readonly kind: ArchiveKind;
  /** The object has the effect of the entries from `first` to `last`. */
  readonly first: LogIndex;
  readonly last: LogIndex;
  /** The store's revision after the last entry. */
  readonly revision: Revision;
  /** All entries were committed before this time, in ms since 1970. */
  readonly time: number;
}

/** The state to restore. Without a revision and a time it is the newest one. */
export interface RestorePoint {
  readonly revision?: Revision | undefined;
  /** In ms since 1970. */
  readonly time?: number | undefined;
}

/** The backup cannot restore what was asked for. */
export class NotRestorableError extends HoldfastError {
  readonly code = "NOT_RESTORABLE";
  readonly outcome = "not-applied";
}

const DIGITS = 16;
const NAME =
  /^([0-9a-f]+)\/(snapshots|log|recent|drills)\/(\d{16})-(\d{16})-(\d{16})-(\d{4}-\d\d-\d\dT\d\d)(\d\d)(\d\d\.\d{3}Z)$/;

export function nameOf({ cluster, kind, first, last, revision, time }: ArchiveObject): string {
  const numbers = [first, last, revision].map((number) => String(number).padStart(DIGITS, "0"));
  return `${cluster}/${kind}/${numbers.join("-")}-${new Date(time).toISOString().replaceAll(":", "")}`;
}

/** Returns `undefined` for other files, which may lie beside the backup. */
export function objectOf(name: string): ArchiveObject | undefined {
  const [, cluster = "", kind, first, last, revision, hour, minute, second] = NAME.exec(name) ?? [];
  const time = Date.parse(`${hour}:${minute}:${second}`);
  if (kind === undefined || Number.isNaN(time)) return undefined;
  const numbers = { first: Number(first), last: Number(last), revision: Number(revision) };
  return { cluster, kind: kind as ArchiveKind, ...numbers, time };
}

/** The objects that the backup of one cluster had at some moment. */
export class ArchiveContents {
  readonly cluster: string;
  /** By their first entry, then by their last one. Those of the log may overlap. */
  readonly objects: readonly ArchiveObject[];
  /** Clusters that wrote to the same store earlier; empty if the cluster was given. */
  readonly earlier: readonly string[];

  constructor(cluster: string, objects: readonly ArchiveObject[], earlier: readonly string[] = []) {
    this.cluster = cluster;
    this.earlier = earlier;
    this.objects = [...objects].sort((a, b) => a.first - b.first || a.last - b.last);
  }

  /** Lists the backup of a cluster, by default of the one that wrote to this store last. */
  static async read(store: BackupStore, cluster?: string): Promise<ArchiveContents> {
    const names = await store.list(cluster === undefined ? "" : `${cluster}/`);
    const objects = names.flatMap((name) => objectOf(name) ?? []);
    const newest = objects.reduce<ArchiveObject | undefined>(
      (found, object) => (found === undefined || object.time > found.time ? object : found),
      undefined,
    );
    const chosen = cluster ?? newest?.cluster ?? "";
    const clusters = new Set(objects.map((object) => object.cluster));
    return new ArchiveContents(
      chosen,
      objects.filter((object) => object.cluster === chosen),
      [...clusters].filter((each) => each !== chosen),
    );
  }

  get snapshots(): readonly ArchiveObject[] {
    return this.#all("snapshots");
  }

  /** The newest restore that was tested; `undefined` if there was none. */
  get drill(): ArchiveObject | undefined {
    return this.#all("drills").at(-1);
  }

  /** Returns the objects that have all entries after `index`, up to the first missing one. */
  after(index: LogIndex): readonly ArchiveObject[] {
    const chain: ArchiveObject[] = [];
    let next = index + 1;
    for (const object of this.#log) {
      if (object.last < next) continue;
      if (object.first > next) break;
      chain.push(object);
      next = object.last + 1;
    }
    return chain;
  }

  /** Returns the object with the last entry that follows `snapshot` without a gap, or `snapshot` itself. */
  endOf(snapshot: ArchiveObject): ArchiveObject {
    return this.after(snapshot.last).at(-1) ?? snapshot;
  }

  /** Returns the first and the last object of each part without a gap, oldest first. All states between the two can be restored. */
  ranges(): readonly { readonly from: ArchiveObject; readonly to: ArchiveObject }[] {
    const ranges: { readonly from: ArchiveObject; readonly to: ArchiveObject }[] = [];
    for (const snapshot of this.snapshots) {
      const before = ranges.at(-1);
      const to = this.endOf(snapshot);
      if (before === undefined || before.to.last < snapshot.last)
        ranges.push({ from: snapshot, to });
      else if (to.last > before.to.last) ranges.splice(-1, 1, { from: before.from, to });
    }
    return ranges;
  }

  /**
   * Returns the snapshots from which `point` can be restored, newest first.
   *
   * @throws NotRestorableError if there is none
   */
  snapshotsFor(point: RestorePoint): readonly ArchiveObject[] {
    const usable = this.snapshots.filter((snapshot) => this.#reaches(snapshot, point)).reverse();
    if (usable.length > 0) return usable;
    const ranges = this.ranges().map(
      ({ from, to }) =>
        `revisions ${from.revision} to ${to.revision}, written from ${isoTime(from.time)} to ${isoTime(to.time)}`,
    );
    const problem =
      ranges.length === 0
        ? "the backup has no complete snapshot"
        : `the backup of cluster ${this.cluster} does not have this state; it has ${ranges.join("; and ")}`;
    throw new NotRestorableError(
      this.earlier.length === 0
        ? problem
        : `${problem}; the target also has earlier clusters, for --cluster: ${this.earlier.join(", ")}`,
    );
  }

  /** Returns recent objects that can be merged: each list has no gap. */
  recentRuns(): readonly (readonly ArchiveObject[])[] {
    const runs: ArchiveObject[][] = [];
    let end = 0;
    for (const object of this.#all("recent")) {
      const run = runs.at(-1);
      if (run === undefined || object.first > end + 1) runs.push([object]);
      else run.push(object);
      end = Math.max(end, object.last);
    }
    return runs.filter(({ length }) => length > 1);
  }

  /** Returns the objects that are not needed to restore any state since `time`. */
  expired(time: number): readonly ArchiveObject[] {
    const oldest = this.snapshots.findLast((snapshot) => snapshot.time <= time);
    return this.objects.filter(
      (object) =>
        oldest !== undefined &&
        object !== oldest &&
        object.kind !== "drills" &&
        object.last <= oldest.last,
    );
  }

  get #log(): readonly ArchiveObject[] {
    return this.objects.filter(({ kind }) => kind === "log" || kind === "recent");
  }

  #all(kind: ArchiveKind): readonly ArchiveObject[] {
    return this.objects.filter((object) => object.kind === kind);
  }

  #reaches(snapshot: ArchiveObject, { revision, time }: RestorePoint): boolean {
    const end = this.endOf(snapshot);
    if (revision !== undefined) return snapshot.revision <= revision && revision <= end.revision;
    // The entries in a gap may have been committed at any time after the last object before it.
    const isGapNext = this.objects.some(({ last }) => last > end.last);
    if (time !== undefined && time > end.time && isGapNext) return false;
    // With a gap, later entries of the log cannot follow this snapshot.
    const wanted = this.#log.filter((object) => time === undefined || object.time <= time);
    return (
      (time === undefined || snapshot.time <= time) && wanted.every(({ last }) => last <= end.last)
    );
  }
}

export function isoTime(time: number): string {
  return new Date(time).toISOString();
}
