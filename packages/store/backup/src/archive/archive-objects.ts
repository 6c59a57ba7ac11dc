import type { LogIndex, Revision } from "@holdfast/base";

/**
 * - `snapshots`: the whole state.
 * - `recent`: the committed entries of less than a second.
 * - `log`: the recent objects of some minutes, merged.
 * - `hashes`: the hash of the leader's whole state, for drills.
 * - `drills`: a drill that passed.
 */
export type ArchiveKind = "snapshots" | "log" | "recent" | "hashes" | "drills";

/**
 * An object of a backup. Its name has all these fields, so a list of names shows what can be
 * restored (docs/reference/formats/backup.md).
 */
export interface ArchiveObject {
  /** The id of its history. */
  readonly history: string;
  readonly kind: ArchiveKind;
  /** The object has the effect of the entries from `first` to `last`. */
  readonly first: LogIndex;
  readonly last: LogIndex;
  /** The store's revision after the last entry. */
  readonly revision: Revision;
  /** The rolling hashes of the log before the first entry and after the last one (decision 17). */
  readonly hashBefore: number;
  readonly hash: number;
  /** All entries were committed before this time, in ms since 1970. */
  readonly time: number;
  /** Digits that distinguish the uploads of a merged object, from feature level 3 on. */
  readonly upload?: string;
  /** Whether a mark beside the object says that a drill or a merge has found it corrupted. */
  readonly isCorrupt?: boolean;
}

/** The fields of an object that covers the log from its beginning. */
export const WHOLE_LOG = { first: 1, hashBefore: 0 } as const;
/** Follows the cluster's id in the id of its first history. */
export const FIRST_HISTORY = ".0";

const CORRUPTION_MARK = ".damaged";
const FAILURE_MARK = ".failed";
const DIGITS = 16;
const DIRECTORY = /^([0-9a-f]{1,14})(\.[0-9a-f]{8})?\//;
const NAME =
  /^[^/]+\/(snapshots|log|recent|hashes|drills)\/(\d{16})-(\d{16})-(\d{16})-([0-9a-f]{8})-([0-9a-f]{8})-(\d{4}-\d\d-\d\dT\d\d)(\d\d)(\d\d\.\d{3}Z)(?:-(\d{1,16}))?\.v1$/;

/**
 * Returns the prefix of all names of a history. Most clusters have only one, whose directory is the
 * cluster's id.
 */
export function directoryOf(history: string): string {
  return `${history.endsWith(FIRST_HISTORY) ? history.slice(0, -FIRST_HISTORY.length) : history}/`;
}

/** Returns the id of the history in whose directory a name is; `undefined` for other names. */
export function historyOf(name: string): string | undefined {
  const [, cluster, suffix = FIRST_HISTORY] = DIRECTORY.exec(name) ?? [];
  return cluster && `${cluster}${suffix}`;
}

export function nameOf(object: ArchiveObject): string {
  const { history, kind, first, last, revision, hashBefore, hash, time } = object;
  const numbers = [first, last, revision].map(sortable);
  const fields = [...numbers, hex32(hashBefore), hex32(hash), isoTime(time).replaceAll(":", "")];
  if (object.upload !== undefined) fields.push(object.upload);
  return `${directoryOf(history)}${kind}/${fields.join("-")}.v1`;
}

/** Returns `undefined` for other files, which may lie beside the backup. */
export function objectOf(name: string): ArchiveObject | undefined {
  const history = historyOf(name);
  const [, kind, first, last, revision, before, hash, hour, minute, second, upload] =
    NAME.exec(name) ?? [];
  const time = Date.parse(`${hour}:${minute}:${second}`);
  if (history === undefined || Number.isNaN(time) || Number(first) > Number(last)) return undefined;
  const numbers = { first: Number(first), last: Number(last), revision: Number(revision) };
  if (!Object.values(numbers).every(Number.isSafeInteger)) return undefined;
  const hashes = { hashBefore: Number(`0x${before}`), hash: Number(`0x${hash}`) };
  return {
    history,
    kind: kind as ArchiveKind,
    ...numbers,
    ...hashes,
    time,
    ...(upload && { upload }),
  };
}

export function corruptionMarkOf(object: ArchiveObject): string {
  return `${nameOf(object)}${CORRUPTION_MARK}`;
}

/** In an append-only target, this mark takes the place of the removal of a failed upload. */
export function failureMarkOf(object: ArchiveObject): string {
  return `${nameOf(object)}${FAILURE_MARK}`;
}

/** Returns the objects in a list of names, with their marks, and without failed uploads. */
export function objectsOf(names: readonly string[]): readonly ArchiveObject[] {
  const marks = new Set(
    names.filter((name) => name.endsWith(CORRUPTION_MARK) || name.endsWith(FAILURE_MARK)),
  );
  return names.flatMap((name) => {
    const object = marks.has(name + FAILURE_MARK) ? undefined : objectOf(name);
    return object === undefined ? [] : { ...object, isCorrupt: marks.has(name + CORRUPTION_MARK) };
  });
}

/** Formats a number as it appears in names. */
export function sortable(number: number): string {
  return String(number).padStart(DIGITS, "0");
}

export function hex32(number: number): string {
  return number.toString(16).padStart(8, "0");
}

export function isoTime(time: number): string {
  return new Date(time).toISOString();
}
