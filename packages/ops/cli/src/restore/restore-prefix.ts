import { type FoundKey, readKeys, type SnapshotSummary } from "@holdfast/backup";
import { equalBytes, toByteString } from "@holdfast/base";
import type { Entry, Holdfast } from "@holdfast/client";
import { type ConditionalPut, writeChanges, writeIfUnchanged } from "../import/write-changes.ts";
import type { ClusterTime } from "../kv/cluster-time.ts";

/** What a restore does with a key. */
export type RestoredAs = "created" | "replaced";

export interface PrefixRestore {
  readonly store: Holdfast;
  readonly time: ClusterTime;
  /** The path of the snapshot file. */
  readonly file: string;
  /** Chooses the snapshot in a file that has several. */
  readonly keyspace: string | undefined;
  readonly prefix: string;
  /** Leaves out the keys that are longer than the prefix. */
  readonly isOneKey: boolean;
  /** Replaces the prefix in the restored keys. */
  readonly into: string;
  /** Replaces no key. */
  readonly ifAbsent: boolean;
  /** Selects the writes after this revision, and keeps the keys that have changed since them. */
  readonly lostAfter: number | undefined;
  /** Writes nothing. */
  readonly isDryRun: boolean;
  progress(bytes: number, ofBytes: number): void;
  /** Called for each key that is written, or would be. */
  restored(key: Uint8Array, as: RestoredAs): Promise<void>;
}

export interface RestoredKeys {
  readonly created: number;
  readonly replaced: number;
  /** Keys that already have the value of the snapshot. */
  readonly equal: number;
  /** Keys with another value, which `ifAbsent` or `lostAfter` has left alone. */
  readonly kept: number;
  /**
   * Keys that differ, but had a lease of a client. A lock must not return without its owner.
   */
  readonly leased: number;
  /** Keys whose TTL has ended. They are left out. */
  readonly expired: number;
}

type Counts = Record<keyof RestoredKeys, number>;

/**
 * Writes the keys with a prefix in a snapshot to a running cluster, unless they have the same
 * values. Deletes no keys. A key with a TTL gets the rest of that time. Also returns the jobs
 * with the prefix, which it leaves out.
 */
export async function restorePrefix(
  request: PrefixRestore,
): Promise<RestoredKeys & Pick<SnapshotSummary, "jobs">> {
  const { store, file, keyspace, isOneKey, lostAfter = 0, progress, restored } = request;
  const oldPrefix = Buffer.from(request.prefix);
  const newPrefix = Buffer.from(request.into);
  const counts: Counts = { created: 0, replaced: 0, equal: 0, kept: 0, leased: 0, expired: 0 };
  const isSelected = ({ key, modRevision }: FoundKey): boolean =>
    modRevision > lostAfter && (!isOneKey || key.length === oldPrefix.length);
  /** Returns the put for a key, or counts why it has none. */
  const putOf = async (found: FoundKey): Promise<ConditionalPut | undefined> => {
    const key = Buffer.concat([newPrefix, found.key.subarray(oldPrefix.length)]);
    const present = await store.get(key);
    const ttlSeconds = remainingSeconds(found, request.time.earliestMs());
    const reason = reasonToSkip(request, found, { present, ttlSeconds });
    if (reason !== undefined) return void counts[reason]++;
    const { value, modRevision: revision } = found;
    return { key, value, revision, lease: 0n, ttlSeconds, replaces: present?.modRevision };
  };
  const { jobs } = await readKeys(file, oldPrefix, {
    keyspace,
    progress,
    wallMs: () => request.time.earliestMs(),
    found: async (all) => {
      const puts = (await Promise.all(all.filter(isSelected).map(putOf))).flatMap(
        (put) => put ?? [],
      );
      const written = await writeAll(request, puts);
      counts.kept += puts.length - written.length;
      for (const { key, replaces } of written) {
        const as = replaces === undefined ? "created" : "replaced";
        counts[as] += 1;
        await restored(key, as);
      }
    },
  });
  const start = toByteString(oldPrefix);
  const ofPrefix = [...jobs].filter(([name]) =>
    isOneKey ? name === start : name.startsWith(start),
  );
  return { ...counts, jobs: new Map(ofPrefix) };
}

function remainingSeconds({ lifetime }: FoundKey, now: number): number | undefined {
  if (lifetime === undefined) return undefined;
  return lifetime.ttlSeconds - Math.floor(Math.max(0, now - (lifetime.writtenAtMs ?? now)) / 1000);
}

function reasonToSkip(
  { ifAbsent, lostAfter }: PrefixRestore,
  found: FoundKey,
  { present, ttlSeconds }: { present: Entry | undefined; ttlSeconds: number | undefined },
): keyof Counts | undefined {
  const isLeased = found.lease !== 0n && ttlSeconds === undefined;
  if (ttlSeconds !== undefined && ttlSeconds <= 0) return "expired";
  if (present === undefined) {
    // A key that is older than the lost writes has been deleted since the recovery.
    if (found.createRevision <= (lostAfter ?? 0)) return "kept";
  } else {
    if (equalBytes(present.value, found.value)) return "equal";
    // A recovery continues above the revisions of the lost writes.
    const isLater = lostAfter !== undefined && present.modRevision > found.modRevision;
    if (ifAbsent || isLater) return "kept";
  }
  return isLeased ? "leased" : undefined;
}

/** Returns the puts that were written, or would be. */
async function writeAll(
  { store, ifAbsent, lostAfter, isDryRun }: PrefixRestore,
  puts: readonly ConditionalPut[],
): Promise<readonly ConditionalPut[]> {
  if (isDryRun) return puts;
  if (!ifAbsent && lostAfter === undefined) return writeChanges(store, puts).then(() => puts);
  // A client may have written a key since it was read.
  const areWritten = await writeIfUnchanged(store, puts);
  return puts.filter((_, at) => areWritten[at]);
}
