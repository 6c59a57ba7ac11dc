import { type Revision, toByteString } from "@holdfast/protocol/runtime";
import { cursorOf } from "../keys/page.ts";
import { invalidArgument, RequestError, rejected } from "../request-error.ts";

/** A place in the history of a keyspace. */
export interface WatchPosition {
  readonly clusterId: number;
  readonly revision: Revision;
  /**
   * The last reported key of an incomplete revision, in base64url. All nodes report the changes of
   * a revision in the same order, and a revision changes a key at most once.
   */
  readonly key: string | undefined;
}

/** @param keyBytes Absent at the end of the revision. */
export function cursorAt(clusterId: number, revision: Revision, keyBytes?: Uint8Array): string {
  const end = `${BigInt(clusterId).toString(16)}.${revision}`;
  return keyBytes === undefined ? end : `${end}.${keyInCursor(keyBytes)}`;
}

export function keyInCursor(keyBytes: Uint8Array): string {
  return cursorOf(toByteString(keyBytes));
}

/** @throws RequestError `INVALID_ARGUMENT` */
export function parseCursor(cursor: string): WatchPosition {
  const [, cluster, revision, key] =
    /^([\da-f]{1,17})\.(\d{1,16})(?:\.([\w-]*))?$/.exec(cursor) ?? [];
  if (!Number.isSafeInteger(Number(revision) + 1))
    throw invalidArgument(
      "`after` must be the cursor of a change or a watch; use `from` for a revision",
    );
  return { clusterId: Number(BigInt(`0x${cluster}`)), revision: Number(revision), key };
}

export function foreignCursorError(): RequestError {
  const message =
    "the cursor belongs to another keyspace or cluster, possibly from before a restore; re-read the keys, and watch from the revision after that read";
  return new RequestError(rejected("CLUSTER_CHANGED", message));
}
