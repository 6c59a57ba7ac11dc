import { HoldfastError, type LogIndex, type Millis, type Revision } from "@holdfast/base";
import { type ArchiveKind, type ArchiveObject, isoTime } from "./archive-objects.ts";
import { type ClockMark, JUMP_MS_MIN } from "./clock-marks.ts";
import { locateTime, type Place } from "./locate-time.ts";

/** How a history began. */
export interface Origin {
  readonly clusterName: string;
  /** In ms since 1970. */
  readonly time: number;
  /** The id of the history or cluster from which the cluster was restored. */
  readonly restoredFrom?: string | undefined;
  /** The {@link Activity.agesNumber} of each source history when this one began, by its id. */
  readonly sourceAgesNumbers?: Readonly<Record<string, unknown>> | undefined;
  /** Identifies the arguments of that restore, if it had `--first-start`. */
  readonly restoreId?: string | undefined;
  /**
   * The cluster ID's history before an outage, if that was so long that the leader could not
   * compare the two.
   */
  readonly follows?: string | undefined;
}

/** The signs that a history's cluster kept running, even if it had no entries to archive. */
export interface Activity {
  /** The histories that began with its data, and to which its leader has objected. */
  readonly rivals: readonly string[];
  /** The number of its last ages record. A leader writes one at least every five minutes. */
  readonly agesNumber: number;
  /** When its leader last ran, by that record, in ms since 1970; 0 if unknown. */
  readonly ranAt: number;
}

/** The state to restore. Without a revision and a time it is the newest one. */
export interface RestorePoint {
  readonly revision?: Revision | undefined;
  /** In ms since 1970. */
  readonly time?: number | undefined;
  /**
   * The time on the restoring machine, in ms since 1970. Later dates in the backup show a wrong
   * clock. Default: unknown.
   */
  readonly now?: number | undefined;
}

/** All states from that of a snapshot to the end of another object can be restored. */
export interface RestorableRange {
  readonly from: ArchiveObject;
  readonly to: ArchiveObject;
}

/** Returns the age of a snapshot, in ms. */
type AgeOf = (snapshot: ArchiveObject) => Millis;

/** The backup cannot restore what was asked for. */
export class NotRestorableError extends HoldfastError {
  readonly code = "NOT_RESTORABLE";
  readonly outcome = "not-applied";
}

/**
 * The backup of one log of one cluster, as it was listed at some moment. A cluster begins another
 * history when its data went back in time, because its entries then differ from the archived ones
 * (decision 43).
 */
export class History {
  /** The cluster ID, a dot, and hexadecimal digits. */
  readonly id: string;
  /** `undefined` if its record was not read, or is lost. */
  readonly origin: Origin | undefined;
  /** By their last entry, then by their time. */
  readonly objects: readonly ArchiveObject[];
  /** In the order of the log. */
  readonly marks: readonly ClockMark[];
  readonly activity: Activity;
  /** The parts of the log between its gaps, oldest first. */
  readonly #chains: readonly (readonly ArchiveObject[])[];

  constructor(
    id: string,
    objects: readonly ArchiveObject[],
    origin?: Origin,
    marks: readonly ClockMark[] = [],
    activity: Activity = { rivals: [], agesNumber: 0, ranAt: 0 },
  ) {
    this.activity = activity;
    this.marks = marks;
    this.id = id;
    this.origin = origin;
    this.objects = objects.toSorted((a, b) => a.last - b.last || a.time - b.time);
    this.#chains = chainsOf(this.all("log", "recent"));
  }

  /** The cluster ID, in hexadecimal digits. */
  get cluster(): string {
    return this.id.slice(0, this.id.indexOf("."));
  }

  /** In ms since 1970. */
  get beganAt(): number {
    return this.origin?.time ?? this.objects[0]?.time ?? 0;
  }

  /** The object with the last archived entry. */
  get newest(): ArchiveObject | undefined {
    return this.all("snapshots", "log", "recent").at(-1);
  }

  /** This history without the objects that are marked as corrupted. A restore tries those too. */
  get intact(): History {
    const objects = this.objects.filter(({ isCorrupt }) => !isCorrupt);
    return objects.length === this.objects.length
      ? this
      : new History(this.id, objects, this.origin, this.marks, this.activity);
  }

  /** The cluster name, and from which history it was restored. */
  get title(): string {
    const { clusterName = "name unknown", restoredFrom } = this.origin ?? {};
    return restoredFrom === undefined
      ? clusterName
      : `${clusterName}, restored from ${restoredFrom}`;
  }

  /** Whether the last archived entry can be restored. */
  get isComplete(): boolean {
    const range = this.intact.ranges().at(-1);
    return range !== undefined && range.to.last === this.newest?.last;
  }

  all(...kinds: readonly ArchiveKind[]): readonly ArchiveObject[] {
    return this.objects.filter(({ kind }) => kinds.includes(kind));
  }

  /**
   * Returns the objects that have the entries after `index`, up to the first missing one. They may
   * overlap.
   */
  after(index: LogIndex): readonly ArchiveObject[] {
    return this.#chainAfter(index).filter(({ last }) => last > index);
  }

  /**
   * Returns the object with the last entry that follows `snapshot` without a gap, or `snapshot`
   * itself.
   */
  endOf(snapshot: ArchiveObject): ArchiveObject {
    return this.#chainAfter(snapshot.last).at(-1) ?? snapshot;
  }

  /** Returns what can be restored, oldest first. Entries are missing between two ranges. */
  ranges(): readonly RestorableRange[] {
    const ranges: RestorableRange[] = [];
    for (const snapshot of this.all("snapshots")) {
      const before = ranges.at(-1);
      const to = this.endOf(snapshot);
      if (before === undefined || before.to.last < snapshot.last)
        ranges.push({ from: snapshot, to });
      else if (to.last > before.to.last) ranges.splice(-1, 1, { from: before.from, to });
    }
    return ranges;
  }

  /** Says what can be restored. */
  describe(): string {
    const ranges = this.ranges().map(
      ({ from, to }) =>
        `revisions ${from.revision} to ${to.revision}, from ${isoTime(from.time)} to ${isoTime(to.time)}`,
    );
    return ranges.join("; and ") || "no complete snapshot";
  }

  /**
   * Returns where the time of `point` lies in the log; `undefined` if it has no time.
   *
   * @throws NotRestorableError if a clock has jumped, so that the dates do not tell
   */
  placeOf({ time, now = Number.POSITIVE_INFINITY }: RestorePoint): Place | undefined {
    if (time === undefined) return undefined;
    const place = locateTime(this.#chains.flat(), this.marks, { time, now });
    if (typeof place !== "string") return place;
    throw new NotRestorableError(
      `the backup of cluster ${this.id} cannot determine its state at ${isoTime(time)}: ${place}. Use --revision for each keyspace; add --prefix '' --dry-run to see the keys that differ. The backup has ${this.describe()}`,
    );
  }

  /**
   * Returns the snapshots from which `point` can be restored, the best one first.
   *
   * @throws NotRestorableError if there is none
   */
  snapshotsFor(point: RestorePoint): readonly ArchiveObject[] {
    const { newest } = this;
    const place = this.placeOf(point);
    const usable = this.all("snapshots").filter((each) =>
      this.#reaches(each, point, place, newest),
    );
    // A snapshot of the wanted revision may have later changes of leases and users, which create no
    // revision.
    const isLate = ({ revision }: ArchiveObject): boolean => revision === point.revision;
    if (usable.length > 0)
      return [...usable.filter((each) => !isLate(each)).reverse(), ...usable.filter(isLate)];
    throw new NotRestorableError(`the backup of cluster ${this.id} ${this.#lacks(point)}`);
  }

  /**
   * Returns lists of recent objects that can be merged: each object continues the one before, and
   * one clock has dated them. The name of a merged object keeps only the last date.
   */
  recentRuns(): readonly (readonly ArchiveObject[])[] {
    const marked = new Set(this.marks.map(({ last }) => last));
    const continues = (before: ArchiveObject, next: ArchiveObject): boolean =>
      endKey(before) === startKey(next) &&
      !marked.has(before.last) &&
      next.time >= before.time - JUMP_MS_MIN;
    const runs: ArchiveObject[][] = [];
    const recent = this.#chains.flat().filter(({ kind }) => kind === "recent");
    for (const object of recent) {
      const before = runs.at(-1)?.at(-1);
      if (before !== undefined && continues(before, object)) runs.at(-1)?.push(object);
      else runs.push([object]);
    }
    // Each new leader reads all recent objects, so a single one does not stay either.
    return runs.filter((run) => run.length > 1 || marked.has(run[0]?.last ?? 0));
  }

  /**
   * Returns the last snapshot in the log that is at least `retentionMs` old; `undefined` if there
   * is none. No state of the retention time needs anything before it.
   */
  oldestNeeded(ageOf: AgeOf, retentionMs: Millis): ArchiveObject | undefined {
    return this.all("snapshots")
      .filter((snapshot) => ageOf(snapshot) >= retentionMs && !snapshot.isCorrupt)
      .sort((a, b) => a.last - b.last || ageOf(b) - ageOf(a))
      .at(-1);
  }

  /**
   * Returns what precedes {@link oldestNeeded}. Snapshots come first, so that their removal leaves
   * no gap.
   */
  expired(
    ageOf: AgeOf,
    retentionMs: Millis,
  ): { readonly objects: readonly ArchiveObject[]; readonly marks: readonly ClockMark[] } {
    const oldest = this.oldestNeeded(ageOf, retentionMs);
    if (oldest === undefined) return { objects: [], marks: [] };
    const snapshots = this.all("snapshots").filter(
      (each) => each !== oldest && each.last <= oldest.last && ageOf(each) >= retentionMs,
    );
    const entries = this.all("log", "recent").filter(({ last }) => last <= oldest.last);
    // The last of these marks names the clock of the oldest snapshot.
    const marks = this.marks.filter(({ last }) => last < oldest.last).slice(0, -1);
    return { objects: [...snapshots, ...entries], marks };
  }

  #chainAfter(index: LogIndex): readonly ArchiveObject[] {
    const chain = this.#chains.find((each) => (each.at(-1)?.last ?? 0) > index) ?? [];
    return (chain[0]?.first ?? 0) <= index + 1 ? chain : [];
  }

  #reaches(
    snapshot: ArchiveObject,
    { revision, time = Number.POSITIVE_INFINITY }: RestorePoint,
    place: Place | undefined,
    newest: ArchiveObject | undefined,
  ): boolean {
    const end = this.endOf(snapshot);
    if (revision !== undefined) return snapshot.revision <= revision && revision <= end.revision;
    if (place !== undefined && !precedes(snapshot, time, place)) return false;
    const isNewest = end.last === newest?.last && end.hash === newest.hash;
    // The entries in a gap may have been committed at any time after the last object before it.
    return time === end.time || (place?.after ? end.last >= place.after.last : isNewest);
  }

  #lacks({ revision, time }: RestorePoint): string {
    const has = `has ${this.describe()}`;
    if (this.all("snapshots").length === 0) return has;
    if (revision !== undefined) return `does not contain revision ${revision}; it ${has}`;
    if (time !== undefined) return `does not contain the state at ${isoTime(time)}; it ${has}`;
    return `is missing entries before its newest revision ${this.newest?.revision}; for --revision it ${has}`;
  }
}

/**
 * Whether a snapshot has no change after `time`. Its place in the log decides. Its own date counts
 * only between the two readings around that time, and only if it agrees with them.
 */
function precedes(snapshot: ArchiveObject, time: number, { before, after }: Place): boolean {
  const { last = 0, revision = 0, time: since = 0 } = before ?? {};
  // A snapshot may have a part of the next entry, because large deletions become durable in parts
  // (decision 10).
  if (snapshot.last <= last && snapshot.revision <= revision) return true;
  const isBetween = snapshot.last <= (after?.last ?? snapshot.last);
  return isBetween && snapshot.time >= since - JUMP_MS_MIN && snapshot.time <= time;
}

/**
 * Links objects of the log, which are sorted by their last entry, from the newest one backwards.
 * Objects of two leaders may overlap. The names cannot show that such objects agree, so a restore
 * checks that.
 */
function chainsOf(log: readonly ArchiveObject[]): readonly (readonly ArchiveObject[])[] {
  // Of the objects with the same end, the map keeps the longest intact one: a merged object, not
  // its last part.
  const rank = ({ isCorrupt }: ArchiveObject): number => (isCorrupt ? 0 : 1);
  const ranked = log.toSorted((a, b) => rank(a) - rank(b) || b.first - a.first);
  const byEnd = new Map(ranked.map((each) => [endKey(each), each]));
  const before = (next: ArchiveObject): ArchiveObject | undefined =>
    byEnd.get(startKey(next)) ??
    log.find(({ first, last }) => first < next.first && last >= next.first);
  const chains: ArchiveObject[][] = [];
  for (const end of log.toReversed()) {
    if (end.last >= (chains[0]?.[0]?.first ?? Number.POSITIVE_INFINITY)) continue;
    const chain: ArchiveObject[] = [];
    for (let link = byEnd.get(endKey(end)); link !== undefined; link = before(link))
      chain.push(link);
    chains.unshift(chain.reverse());
  }
  return chains;
}

function startKey({ first, hashBefore }: ArchiveObject): string {
  return `${first - 1} ${hashBefore}`;
}

function endKey({ last, hash }: ArchiveObject): string {
  return `${last} ${hash}`;
}
