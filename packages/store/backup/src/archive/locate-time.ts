import type { LogIndex, Revision } from "@holdfast/base";
import { type ArchiveObject, isoTime } from "./archive-objects.ts";
import { type ClockMark, JUMP_MS_MIN } from "./clock-marks.ts";

/**
 * A clock that is wrong for less than this time cannot mislead a restore, in ms. Times this close
 * to a smaller jump are rejected, because nothing tells on which side of it the clock was right.
 */
export const CLOCK_UNCERTAINTY_MS = 900_000;
/** A date is in the future if it is this far ahead of the clock of the restoring machine, in ms. */
const FUTURE_MS_MIN = 5_000;

/** All entries up to `last` were committed before `time`, by a leader's clock. */
export interface Reading {
  readonly last: LogIndex;
  readonly revision: Revision;
  readonly time: number;
  /** Whether later entries may have been committed too. */
  readonly isFirst?: boolean;
}

/** Where a time lies in the log. */
export interface Place {
  /** The last reading up to that time. Absent if the archived log begins later. */
  readonly before: Reading | undefined;
  /** The state has no later entry. Absent if the archived log ends earlier. */
  readonly after: Reading | undefined;
}

/** The readings of one clock between two marks or jumps. */
interface Span {
  readonly readings: Reading[];
  readonly from: number;
  to: number;
  /** The jump with which it began, in ms; 0 if none is known. */
  readonly jumpMs: number;
}

/**
 * Finds the place of a time in a log. Returns why not, if the dates allow several places.
 *
 * @param log the objects with entries, in the order of the log
 * @param time in ms since 1970
 * @param now by the clock of the restoring machine, in ms since 1970
 */
export function locateTime(
  log: readonly ArchiveObject[],
  marks: readonly ClockMark[],
  { time, now }: { readonly time: number; readonly now: number },
): Place | string {
  const spans = spansOf(log, marks);
  const last = spans.at(-1);
  // The last leader may still run, and dates nothing while no client writes.
  const [span, ...others] = spans.filter(
    (each) => each.from <= time && (time <= each.to || each === last),
  );
  const isFuture = ({ to }: Span): boolean => to > now + FUTURE_MS_MIN;
  if (span === undefined) return placeOutside(spans, time, isFuture);
  const place = placeIn(span, time);
  const doubt =
    others.length > 0
      ? "that time occurred more than once on the leader clocks"
      : doubtAbout(span, spans, { time, dated: place.before?.time ?? time }, isFuture);
  if (doubt === undefined) return place;
  const choices = [span, ...others].map((each) => revisionsOf(placeIn(each, time)));
  return `${doubt}. The timestamps point to ${choices.join(", or to ")}`;
}

function spansOf(log: readonly ArchiveObject[], marks: readonly ClockMark[]): readonly Span[] {
  const spans: Span[] = [];
  const add = (reading: Reading, mark?: ClockMark): void => {
    const span = spans.at(-1);
    const stepMs = reading.time - (span?.to ?? reading.time);
    // Versions up to 0.2.0 wrote no marks, and a restart hides a jump from the leader.
    const jumpMs = mark?.jumpMs || (stepMs < -JUMP_MS_MIN ? stepMs : 0);
    if (span === undefined || mark !== undefined || jumpMs !== 0) {
      spans.push({ readings: [reading], from: reading.time, to: reading.time, jumpMs });
    } else {
      span.readings.push(reading);
      span.to = Math.max(span.to, reading.time);
    }
  };
  for (const each of [...log, ...marks].sort((a, b) => a.last - b.last)) {
    if ("kind" in each) {
      add(each);
      continue;
    }
    const { last, revision, until, time } = each;
    if (until > (spans.at(-1)?.to ?? until)) add({ last, revision, time: until });
    add({ last, revision, time, isFirst: true }, each);
  }
  return spans;
}

function placeIn({ readings }: Span, time: number): Place {
  const at = readings.findLastIndex((each) => each.time <= time);
  const before = readings[at];
  return { before, after: before?.time === time && !before.isFirst ? before : readings[at + 1] };
}

/** No leader has dated this time: it is before the log, or between two leaders. */
function placeOutside(
  spans: readonly Span[],
  time: number,
  isFuture: (span: Span) => boolean,
): Place | string {
  const at = spans.findIndex(({ from }) => from > time);
  const [former, next] = [spans[at - 1], spans[at]];
  const later = spans.slice(Math.max(0, at)).flatMap(({ readings }) => readings);
  const place = { before: former?.readings.at(-1), after: later.find(({ isFirst }) => !isFirst) };
  const isSteady = spans.every((each) => each.jumpMs === 0 && !isFuture(each));
  if (former === undefined || next === undefined) {
    // Only a snapshot can have this time, and its date may be one of the wrong ones.
    return isSteady || next?.readings[0]?.isFirst ? place : "a leader's clock has jumped";
  }
  if (isSteady && next.from - former.to < CLOCK_UNCERTAINTY_MS) return place;
  return `it has no timestamps from ${isoTime(former.to)} to ${isoTime(next.from)}, because there was no leader or a clock jumped. Before that gap it was at revision ${place.before?.revision}`;
}

/** @param dated the last reading up to `time` */
function doubtAbout(
  span: Span,
  spans: readonly Span[],
  { time, dated }: { readonly time: number; readonly dated: number },
  isFuture: (span: Span) => boolean,
): string | undefined {
  if (isFuture(span))
    return `its timestamps extend to ${isoTime(span.to)}, so the clock on the leader or on this machine is wrong`;
  const near = spans.find(({ from, jumpMs }) => {
    const size = Math.abs(jumpMs);
    return (
      size > 0 && size < CLOCK_UNCERTAINTY_MS && Math.abs(time - from) < CLOCK_UNCERTAINTY_MS + size
    );
  });
  if (near !== undefined)
    return `a leader's clock jumped by ${Math.round(near.jumpMs / 1000)} s, to ${isoTime(near.from)}`;
  // A clock that went back must prove itself, unless the former one was clearly ahead.
  const ahead = spans
    .slice(0, spans.indexOf(span))
    .find((each) => each.to > dated + JUMP_MS_MIN && !isFuture(each));
  if (ahead !== undefined && (dated - span.from < CLOCK_UNCERTAINTY_MS || time > span.to))
    return `a leader's clock jumped backward from ${isoTime(ahead.to)} to ${isoTime(span.from)}`;
  return undefined;
}

function revisionsOf({ before, after = before }: Place): string {
  return before?.revision === after?.revision
    ? `revision ${before?.revision}`
    : `a revision from ${before?.revision} to ${after?.revision}`;
}
