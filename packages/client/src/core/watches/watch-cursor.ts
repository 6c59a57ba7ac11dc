import { type Revision, toByteString } from "@holdfast/protocol/runtime";
import { invalidArgument, RequestError, rejected } from "../base/request-error.ts";
import { cursorOf } from "../keys/page.ts";
import type { ReportedChange } from "./watch-transport.ts";

/** A place in the history of a keyspace. */
export interface WatchPosition {
  readonly clusterId: number;
  readonly revision: Revision;
  /**
   * The last reported key of an incomplete revision, in base64url. All nodes report the changes of
   * a revision in the same order.
   */
  readonly key: string | undefined;
  /**
   * How many changes of that key were reported in the revision. An etcd transaction can put a key
   * and delete it with a range that has no end.
   */
  readonly count: number;
}

/** @param keyBytes Absent at the end of the revision. */
export function cursorAt(
  clusterId: number,
  revision: Revision,
  keyBytes?: Uint8Array,
  count = 1,
): string {
  const end = `${BigInt(clusterId).toString(16)}.${revision}`;
  if (keyBytes === undefined) return end;
  return `${end}.${keyInCursor(keyBytes)}${count === 1 ? "" : `.${count}`}`;
}

/** Returns how many of the changes, which are whole revisions, precede the position. */
export function countBefore(changes: readonly ReportedChange[], position: WatchPosition): number {
  const { revision, key } = position;
  if (key === undefined) return 0;
  let left = position.count;
  for (const [at, { kv }] of changes.entries()) {
    if (kv.modRevision > revision) break;
    if (keyInCursor(kv.key) === key && --left === 0) return at + 1;
  }
  return 0;
}

function keyInCursor(keyBytes: Uint8Array): string {
  return cursorOf(toByteString(keyBytes));
}

/** @throws RequestError `INVALID_ARGUMENT` */
export function parseCursor(cursor: string): WatchPosition {
  const [, cluster, revision, key, count = 1] =
    /^([\da-f]{1,17})\.(\d{1,16})(?:\.([\w-]*)(?:\.([1-9]\d{0,8}))?)?$/.exec(cursor) ?? [];
  if (!Number.isSafeInteger(Number(revision) + 1))
    throw invalidArgument(
      "`after` must be the cursor of a change or a watch; use `from` for a revision",
    );
  const clusterId = Number(BigInt(`0x${cluster}`));
  return { clusterId, revision: Number(revision), key, count: Number(count) };
}

export function foreignCursorError(): RequestError {
  const message =
    "the cursor belongs to another keyspace or cluster, possibly from before a restore; re-read the keys, and watch from the revision after that read";
  return new RequestError(rejected("CLUSTER_CHANGED", message));
}
