import { plainMessage } from "@holdfast/client/etcd-texts";
import { RequestFailure } from "../request-failure.ts";
import { stream } from "../requests.ts";
import { type GatewayPair, type KeyVersion, versionOf } from "./key-state.ts";
import { readRange } from "./read-range.ts";
import type { ReadOptions } from "./use-chosen.ts";

export interface KeyHistory {
  /** The newest first. */
  readonly changes: readonly KeyVersion[];
  /** The history is complete from this revision on. */
  readonly since: number;
  /** The history is complete up to this revision. */
  readonly until: number;
  /** The cluster ID of the keyspace. */
  readonly store: string;
}

interface WatchResponse {
  readonly header: { readonly revision: string };
  readonly created?: boolean;
  readonly canceled?: boolean;
  readonly cancel_reason?: string;
  readonly compact_revision?: string;
  readonly events?: readonly { readonly type?: "DELETE"; readonly kv: GatewayPair }[];
}

/** The history covers this many revisions of the store, and the value that the key had before. */
const REVISIONS = 100_000;
const CHANGES_MAX = 100;
/** The time for reading the past, in ms. */
const READ_MS_MAX = 60_000;

/** Reads the changes of a key, given as base64. Only those after `known` are transferred. */
export async function readHistory(
  key: string,
  options: ReadOptions,
  known?: KeyHistory,
): Promise<KeyHistory> {
  const { header, kvs = [] } = await readRange({ key, keys_only: true }, options);
  const revision = Number(header.revision);
  const store = header.cluster_id;
  const oldest = Math.max(1, revision - REVISIONS);
  const last = known?.store === store && known.until >= oldest ? known : undefined;
  if (last !== undefined) {
    if (revision <= last.until) return last;
    // A key that does not exist may have been created and deleted meanwhile.
    const isUnchanged = kvs.some(({ mod_revision }) => Number(mod_revision) <= last.until);
    if (isUnchanged) return { ...last, until: revision };
  }
  let after = last?.until ?? oldest;
  let read = await changesAfter(key, after, options);
  while ("compacted" in read) {
    after = read.compacted;
    read = await changesAfter(key, after, options);
  }
  const earlier = after === last?.until ? last : await beginningAt(key, after, options);
  const all = [...read.changes, ...earlier.changes];
  const changes = all.slice(0, CHANGES_MAX);
  const since = all.length > CHANGES_MAX ? (changes.at(-1)?.revision ?? 0) : earlier.since;
  return { changes, since, until: read.until, store };
}

/** A compaction keeps the value that a key had then, but no watch reports it. */
async function beginningAt(
  key: string,
  revision: number,
  options: ReadOptions,
): Promise<Pick<KeyHistory, "changes" | "since">> {
  const { kvs = [] } = await readRange({ key, revision }, options);
  const changes = kvs.map(versionOf);
  return { changes, since: changes[0]?.revision ?? revision };
}

/**
 * Watches a key until the node reports that the watch has caught up. A watch that stayed open would
 * block one of the browser's six connections, and would be silent if its node froze.
 */
async function changesAfter(
  key: string,
  after: number,
  options: ReadOptions,
): Promise<Pick<KeyHistory, "changes" | "until"> | { readonly compacted: number }> {
  // Starting at `after` itself proves that the store still has that revision.
  const requests = [{ create_request: { key, start_revision: after } }, { progress_request: {} }];
  const responses = stream<WatchResponse>("/v3/watch", requests, {
    ...options,
    timeoutMs: READ_MS_MAX,
  });
  let changes: readonly KeyVersion[] = [];
  for await (const { header, events, ...response } of responses) {
    if (response.compact_revision) return { compacted: Number(response.compact_revision) };
    if (response.canceled)
      throw new RequestFailure(plainMessage(response.cancel_reason ?? "the watch was closed"));
    if (response.created) continue;
    if (events === undefined) return { changes, until: Math.max(after, Number(header.revision)) };
    const newest = events
      .map(({ type, kv }) => ({ ...versionOf(kv), ...(type === "DELETE" && { value: undefined }) }))
      .filter(({ revision }) => revision > after);
    // One more than is shown tells the caller that the list is cut.
    changes = [...newest.reverse(), ...changes].slice(0, CHANGES_MAX + 1);
  }
  throw new RequestFailure("the watch was closed");
}
