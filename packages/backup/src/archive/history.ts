import { HoldfastError, type LogIndex, type Revision } from "@holdfast/base";
import { type ArchiveKind, type ArchiveObject, isoTime } from "./archive-objects.ts";

/** How a history began. */
export interface Origin {
  readonly clusterName: string;
  /** In ms since 1970. */
  readonly time: number;
  /** The id of the history or cluster from which the cluster was restored. */
  readonly restoredFrom?: string | undefined;
  /**
   * The id of the cluster's history before an outage, if that was so long that the leader could not
   * compare the two.
   */
  readonly follows?: string | undefined;
}

/** The state to restore. Without a revision and a time it is the newest one. */
export interface RestorePoint {
  readonly revision?: Revision | undefined;
  /** In ms since 1970. */
  readonly time?: number | undefined;
}

/** All states from that of a snapshot to the end of another object can be restored. */
export interface RestorableRange {
  readonly from: ArchiveObject;
  readonly to: ArchiveObject;
}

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
  /** The id of the cluster, a dot, and hexadecimal digits. */
  readonly id: string;
  /** `undefined` if its record was not read, or is lost. */
  readonly origin: Origin | undefined;
  /** By their last entry, then by their time. */
  readonly objects: readonly ArchiveObject[];
  /** The parts of the log between its gaps, oldest first. */
  readonly #chains: readonly (readonly ArchiveObject[])[];

  constructor(id: string, objects: readonly ArchiveObject[], origin?: Origin) {
    this.id = id;
    this.origin = origin;
    this.objects = objects.toSorted((a, b) => a.last - b.last || a.time - b.time);
    this.#chains = chainsOf(this.all("log", "recent"));
  }

  /** The id of the cluster, in hexadecimal digits. */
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

  /** This history without the objects that are marked as damaged. A restore tries those too. */
  get intact(): History {
    const objects = this.objects.filter(({ isDamaged }) => !isDamaged);
    return objects.length === this.objects.length
      ? this
      : new History(this.id, objects, this.origin);
  }

  /** The name of the cluster, and from which history it was restored. */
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
   * Returns the snapshots from which `point` can be restored, the best one first.
   *
   * @throws NotRestorableError if there is none
   */
  snapshotsFor(point: RestorePoint): readonly ArchiveObject[] {
    const { newest } = this;
    const usable = this.all("snapshots").filter((each) => this.#reaches(each, point, newest));
    // A snapshot of the wanted revision may have later changes of leases and users, which create no
    // revision.
    const isLate = ({ revision }: ArchiveObject): boolean => revision === point.revision;
    if (usable.length > 0)
      return [...usable.filter((each) => !isLate(each)).reverse(), ...usable.filter(isLate)];
    throw new NotRestorableError(`the backup of cluster ${this.id} ${this.#lacks(point)}`);
  }

  /** Returns lists of recent objects that can be merged: each object continues the one before. */
  recentRuns(): readonly (readonly ArchiveObject[])[] {
    const runs: ArchiveObject[][] = [];
    for (const object of this.#chains.flat().filter(({ kind }) => kind === "recent")) {
      const before = runs.at(-1)?.at(-1);
      if (before !== undefined && endKey(before) === startKey(object)) runs.at(-1)?.push(object);
      else runs.push([object]);
    }
    return runs.filter(({ length }) => length > 1);
  }

  /**
   * Returns the objects that no state since `time` needs. Snapshots come first, so that their
   * removal leaves no gap.
   */
  expired(time: number): readonly ArchiveObject[] {
    const snapshots = this.all("snapshots");
    const oldest = snapshots.findLast((snapshot) => snapshot.time <= time && !snapshot.isDamaged);
    if (oldest === undefined) return [];
    const entries = this.all("log", "recent").filter(({ last }) => last <= oldest.last);
    return [...snapshots.slice(0, snapshots.indexOf(oldest)), ...entries];
  }

  #chainAfter(index: LogIndex): readonly ArchiveObject[] {
    const chain = this.#chains.find((each) => (each.at(-1)?.last ?? 0) > index) ?? [];
    return (chain[0]?.first ?? 0) <= index + 1 ? chain : [];
  }

  #reaches(
    snapshot: ArchiveObject,
    point: RestorePoint,
    newest: ArchiveObject | undefined,
  ): boolean {
    const { revision, time = Number.POSITIVE_INFINITY } = point;
    const end = this.endOf(snapshot);
    if (revision !== undefined) return snapshot.revision <= revision && revision <= end.revision;
    const isNewest = end.last === newest?.last && end.hash === newest.hash;
    // The entries in a gap may have been committed at any time after the last object before it.
    return snapshot.time <= time && (time <= end.time || isNewest);
  }

  #lacks({ revision, time }: RestorePoint): string {
    const has = `has ${this.describe()}`;
    if (this.all("snapshots").length === 0) return has;
    if (revision !== undefined) return `does not have revision ${revision}; it ${has}`;
    if (time !== undefined) return `does not have the state of ${isoTime(time)}; it ${has}`;
    return `lacks entries before its newest revision ${this.newest?.revision}; for --revision it ${has}`;
  }
}

/**
 * Links objects of the log, which are sorted by their last entry, from the newest one backwards.
 * Objects of two leaders may overlap. The names cannot show that such objects agree, so a restore
 * checks that.
 */
function chainsOf(log: readonly ArchiveObject[]): readonly (readonly ArchiveObject[])[] {
  // Of the objects with the same end, the map keeps the longest one: a merged object, not its last
  // part.
  const byEnd = new Map(
    log.toSorted((a, b) => b.first - a.first).map((each) => [endKey(each), each]),
  );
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
