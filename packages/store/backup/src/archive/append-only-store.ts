import type { LogIndex } from "@holdfast/base";
import type { BackupStore } from "../store/backup-store.ts";
import {
  type ArchiveObject,
  directoryOf,
  objectOf,
  objectsOf,
  sortable,
} from "./archive-objects.ts";

/** Entries that consecutive merged objects of one history contain. */
interface MergedSpan {
  readonly first: LogIndex;
  last: LogIndex;
  /** The first entry of its last object. */
  lastBegins: LogIndex;
}

/** A name is `ROOT` and then `DIRECTORY/KIND/FILE`. Only a named keyspace has a root. */
const PARTS = /^(.*?)([^/]+\/(log|recent)\/[^/]+)$/;

/**
 * Wraps a target that denies deletes. It removes nothing. Instead its listings omit the recent
 * objects that a leader would have removed after a merge, because a busy cluster writes 200,000 a
 * day.
 */
export function appendOnlyStore(target: BackupStore): BackupStore {
  return {
    ...(target.partBytes !== undefined && { partBytes: target.partBytes }),
    isAppendOnly: true,
    write: (name, content) => target.write(name, content),
    read: (name) => target.read(name),
    remove: () => Promise.resolve(),
    list: async (prefix) => {
      const names = await target.list(prefix, skipMerged);
      const spanOf = spanFinder(names);
      return names.filter((name) => spanOf(name) === undefined);
    },
  };
}

/** Merged objects sort before their parts, so a list knows them when it reaches the parts. */
function skipMerged(names: readonly string[]): string | undefined {
  const name = names.at(-1) ?? "";
  const span = name.includes("/recent/") ? spanFinder(names)(name) : undefined;
  return span && name.slice(0, name.lastIndexOf("/") + 1) + sortable(span.lastBegins);
}

/** Returns a function that finds the span with all entries of a recent object. */
function spanFinder(names: readonly string[]): (name: string) => MergedSpan | undefined {
  const byDirectory = new Map<string, readonly MergedSpan[]>();
  return (name) => {
    const [, root = "", own = "", kind] = PARTS.exec(name) ?? [];
    const part = kind === "recent" ? objectOf(own) : undefined;
    if (part === undefined) return undefined;
    const directory = `${root}${directoryOf(part.history)}log/`;
    const inside = (): readonly string[] =>
      names.filter((each) => each.startsWith(directory)).map((each) => each.slice(root.length));
    const spans = byDirectory.get(directory) ?? spansOf(objectsOf(inside()));
    byDirectory.set(directory, spans);
    return spans.find(({ first, last }) => first <= part.first && part.last <= last);
  };
}

/**
 * The upload of the newest merged object may have failed, so its parts stay visible. A leader
 * checks it before the next merge.
 */
function spansOf(merged: readonly ArchiveObject[]): readonly MergedSpan[] {
  const intact = merged.filter(({ isCorrupt }) => !isCorrupt).sort((a, b) => a.first - b.first);
  const newest = intact.at(-1)?.first ?? 0;
  const spans: MergedSpan[] = [];
  for (const { first, last } of intact.filter((each) => each.last < newest)) {
    const span = spans.at(-1);
    if (span === undefined || first > span.last + 1) spans.push({ first, last, lastBegins: first });
    else if (last > span.last) Object.assign(span, { last, lastBegins: first });
  }
  return spans;
}
