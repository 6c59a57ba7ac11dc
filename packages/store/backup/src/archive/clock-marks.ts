import type { LogIndex, Revision } from "@holdfast/base";
import { directoryOf } from "./archive-objects.ts";

/**
 * Another clock dates the entries after `last`: a leader has begun, or its wall clock has jumped.
 * The name of a mark has all these fields (docs/reference/formats/backup.md).
 */
export interface ClockMark {
  /** Orders the marks of the same entry. */
  readonly number: number;
  /** The last archived entry, and the revision after it. */
  readonly last: LogIndex;
  readonly revision: Revision;
  /** By the former clock, no later entry was applied at this time, in ms since 1970; or 0. */
  readonly until: number;
  /** The first reading of the new clock, in ms since 1970. */
  readonly time: number;
  /** How far the clock has jumped, in ms; 0 at the beginning of a leader. */
  readonly jumpMs: number;
}

/** A smaller difference between two readings does not count as a jump, in ms. */
export const JUMP_MS_MIN = 2_000;

const NAME = /^[^/]+\/clocks\/(\d+)_(\d+)_(\d+)_(\d+)_(\d+)_(-?\d+)\.v1$/;

export function markName(history: string, mark: ClockMark): string {
  const { number, last, revision, until, time, jumpMs } = mark;
  return `${directoryOf(history)}clocks/${[number, last, revision, until, time, jumpMs].join("_")}.v1`;
}

/** Returns the marks in a list of names of one history, in the order of the log. */
export function marksOf(names: readonly string[]): readonly ClockMark[] {
  return names
    .flatMap((name) => {
      const fields = NAME.exec(name)?.slice(1).map(Number) ?? [];
      const [number = 0, last = 0, revision = 0, until = 0, time = 0, jumpMs = 0] = fields;
      const isValid = [until, time].every((each) => !Number.isNaN(+new Date(each)));
      return fields.length > 0 && isValid ? { number, last, revision, until, time, jumpMs } : [];
    })
    .sort((a, b) => a.last - b.last || a.number - b.number);
}
