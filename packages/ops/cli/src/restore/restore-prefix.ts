import { readKeys } from "@holdfast/backup";
import { equalBytes } from "@holdfast/base";
import type { Holdfast } from "@holdfast/client";
import { type CopiedChange, writeChanges, writeIfAbsent } from "../import/write-changes.ts";

/** What a restore does with a key. */
export type RestoredAs = "created" | "replaced";

export interface PrefixRestore {
  readonly store: Holdfast;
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
  /** Keys with another value, which `ifAbsent` has left alone. */
  readonly kept: number;
  /**
   * Keys that had a lease of a client. They are left out, because their owners have lost them.
   */
  readonly leased: number;
  /** Keys whose TTL has ended. They are left out. */
  readonly expired: number;
}

/**
 * Writes the keys with a prefix in a snapshot to a running cluster, unless they have the same
 * values. Deletes no keys. A key with a TTL gets the rest of that time.
 */
export async function restorePrefix(request: PrefixRestore): Promise<RestoredKeys> {
  const { store, file, prefix, into, progress, restored } = request;
  const oldPrefix = Buffer.from(prefix);
  const newPrefix = Buffer.from(into);
  const counts = { created: 0, replaced: 0, equal: 0, kept: 0, leased: 0, expired: 0 };
  await readKeys(file, oldPrefix, {
    keyspace: request.keyspace,
    progress,
    found: async (all) => {
      const entries = all.filter(({ key }) => !request.isOneKey || key.length === oldPrefix.length);
      const unowned = entries.filter(({ lease, lifetime }) => lease === 0n || lifetime);
      counts.leased += entries.length - unowned.length;
      const now = Date.now();
      const wanted = unowned.flatMap(({ key, value, modRevision: revision, lifetime }) => {
        const ageSeconds = Math.floor(Math.max(0, now - (lifetime?.writtenAtMs ?? now)) / 1000);
        const ttlSeconds = lifetime && lifetime.ttlSeconds - ageSeconds;
        if (ttlSeconds !== undefined && ttlSeconds <= 0) return [];
        const newKey = Buffer.concat([newPrefix, key.subarray(oldPrefix.length)]);
        return { key: newKey, value, revision, lease: 0n, ttlSeconds };
      });
      counts.expired += unowned.length - wanted.length;
      const present = await Promise.all(wanted.map(({ key }) => store.get(key)));
      const changes = wanted.flatMap((change, at) => {
        const entry = present[at];
        if (entry !== undefined && equalBytes(entry.value, change.value)) return [];
        const as: RestoredAs = entry === undefined ? "created" : "replaced";
        return [{ ...change, as }];
      });
      counts.equal += wanted.length - changes.length;
      const written = await writeAll(request, changes);
      counts.kept += changes.length - written.length;
      for (const { key, as } of written) {
        counts[as] += 1;
        await restored(key, as);
      }
    },
  });
  return counts;
}

/** Returns the changes that were written, or would be. */
async function writeAll<Change extends CopiedChange & { value: Uint8Array; as: RestoredAs }>(
  { store, ifAbsent, isDryRun }: PrefixRestore,
  changes: readonly Change[],
): Promise<readonly Change[]> {
  const wanted = changes.filter(({ as }) => !ifAbsent || as === "created");
  if (isDryRun) return wanted;
  if (!ifAbsent) return writeChanges(store, wanted).then(() => wanted);
  // A client may have created a key since it was read.
  const areNew = await writeIfAbsent(store, wanted);
  return wanted.filter((_, at) => areNew[at]);
}
