import type { GroupId, LogIndex } from "@holdfast/base";

/** A frame with the entry `first`. Reading on from it gives the entries up to the next place. */
export interface EntryPosition {
  readonly first: LogIndex;
  readonly segment: number;
  readonly offset: number;
}

/** The number of remembered read positions: for members that catch up, and for the applier. */
const READERS_MAX = 4;
/**
 * A new place is added only this far after the last one. Frames in between are found by reading on
 * from the last place.
 */
const WALK_BYTES = 32 * 1024;

/**
 * Finds the entries of each group. The index is sparse, with one place for up to 32 KiB of frames,
 * and contains only entries that are neither superseded nor compacted.
 *
 * Invariants: (1) the places of a group ascend in index and in position; (2) the entries between
 * two places are in consecutive frames of one segment.
 */
export class EntryIndex {
  readonly #placesByGroup = new Map<GroupId, EntryPosition[]>();
  /** Where recent reads ended, newest first. A reader that continues there rereads one frame. */
  readonly #endsByGroup = new Map<GroupId, readonly EntryPosition[]>();
  #rewrites = 0;

  /**
   * The number of times that entries were superseded. A place found before such a change may be
   * wrong.
   */
  get rewrites(): number {
    return this.#rewrites;
  }

  /** The number of places of all groups. */
  get size(): number {
    let size = 0;
    for (const places of this.#placesByGroup.values()) size += places.length;
    return size;
  }

  /** Entries from `place.first` on were written. `lastBefore` was the last index until then. */
  appended(group: GroupId, place: EntryPosition, lastBefore: LogIndex): void {
    const places = this.#places(group);
    const supersedes = place.first <= lastBefore;
    if (supersedes) {
      this.#rewrites++;
      while ((places.at(-1)?.first ?? 0) >= place.first) places.pop();
      this.#keepEnds(group, ({ first }) => first < place.first);
    }
    const last = places.at(-1);
    const near =
      last !== undefined &&
      last.segment === place.segment &&
      place.offset - last.offset < WALK_BYTES;
    if (supersedes || !near) places.push(place);
  }

  /** Entries up to `index` are no longer needed. `last` is the last index of the log. */
  compacted(group: GroupId, index: LogIndex, last: LogIndex): void {
    const places = this.#places(group);
    this.#keepEnds(group, ({ first }) => first > index);
    if (last <= index) {
      places.length = 0;
      return;
    }
    let gone = 0;
    while ((places[gone + 1]?.first ?? Number.POSITIVE_INFINITY) <= index + 1) gone++;
    places.splice(0, gone);
  }

  reset(group: GroupId): void {
    this.#rewrites++;
    this.#places(group).length = 0;
    this.#endsByGroup.delete(group);
  }

  /**
   * Call this when a read has ended in the frame at `place`, and no entry was superseded during it.
   */
  wasRead(group: GroupId, place: EntryPosition): void {
    this.#keepEnds(group, ({ first }) => first !== place.first);
    const ends = this.#endsByGroup.get(group) ?? [];
    this.#endsByGroup.set(group, [place, ...ends].slice(0, READERS_MAX));
  }

  /** The first segment with an entry that is still needed; `undefined` if there is none. */
  firstSegment(): number | undefined {
    let first: number | undefined;
    for (const places of this.#placesByGroup.values()) {
      const segment = places[0]?.segment;
      if (segment !== undefined && (first === undefined || segment < first)) first = segment;
    }
    return first;
  }

  /**
   * Returns at most `limit` places for the entries `from` to `to`, and the first index after them.
   */
  find(
    group: GroupId,
    range: { readonly from: LogIndex; readonly to: LogIndex; readonly limit: number },
  ): { readonly places: readonly EntryPosition[]; readonly end: LogIndex } {
    const places = this.#places(group);
    let low = 0;
    let high = places.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((places[middle]?.first ?? 0) <= range.from) low = middle + 1;
      else high = middle;
    }
    const start = Math.max(0, low - 1);
    let stop = start + 1;
    while (stop < places.length && stop - start < range.limit) {
      if ((places[stop]?.first ?? 0) > range.to) break;
      stop++;
    }
    const end = Math.min(range.to + 1, places[stop]?.first ?? Number.POSITIVE_INFINITY);
    const found = places.slice(start, stop);
    if (found[0] !== undefined) found[0] = this.#nearest(group, found[0], range.from);
    return { places: found, end };
  }

  /** The end of an earlier read between `place` and `from`, or `place`. */
  #nearest(group: GroupId, place: EntryPosition, from: LogIndex): EntryPosition {
    let nearest = place;
    for (const end of this.#endsByGroup.get(group) ?? []) {
      if (end.first <= from && end.first > nearest.first) nearest = end;
    }
    return nearest;
  }

  #keepEnds(group: GroupId, isKept: (end: EntryPosition) => boolean): void {
    const ends = this.#endsByGroup.get(group);
    if (ends !== undefined) this.#endsByGroup.set(group, ends.filter(isKept));
  }

  #places(group: GroupId): EntryPosition[] {
    const places = this.#placesByGroup.get(group);
    if (places !== undefined) return places;
    const made: EntryPosition[] = [];
    this.#placesByGroup.set(group, made);
    return made;
  }
}
