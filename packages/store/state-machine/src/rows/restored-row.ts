import type { Revision, Row } from "@holdfast/base";
import { withSecret } from "../auth/auth-table.ts";
import { decodeMeta, encodeMeta } from "./meta-row.ts";
import { decodeQueuesHead, encodeQueuesHead } from "./queue-row.ts";
import { RowEncoder } from "./row-encoder.ts";
import type { RowLayout } from "./row-layout.ts";

/**
 * Converts a row of a backup into a row of the new cluster; `undefined` if the new cluster must not
 * have it.
 *
 * Sessions, workers, alarms and limits end with the old cluster. `bumpRevision` is added to the
 * revision, and unless it is 0, all earlier revisions are compacted. If the old cluster wrote fewer
 * revisions than that after the backup, clients that watched it get an error instead of missing
 * changes. `secret` replaces the key that signs tokens.
 */
export function restoredRow(
  row: Row,
  layout: RowLayout,
  {
    bumpRevision,
    secret,
  }: { readonly bumpRevision: Revision; readonly secret?: Uint8Array | undefined },
): Row | undefined {
  const { key, value } = row;
  if (key >= layout.sessionPrefix && key < layout.answersEnd) return undefined;
  if (key >= layout.alarmPrefix && key < layout.alarmEnd) return undefined;
  if (key === layout.limitsKey) return undefined;
  if (key === layout.queuesKey)
    return {
      key,
      value: encodeQueuesHead(new RowEncoder(), { ...decodeQueuesHead(value), isRestored: true }),
    };
  if (secret !== undefined && key.startsWith(layout.authPrefix))
    return withSecret(row, layout, secret);
  if (key !== layout.metaKey || bumpRevision === 0) return row;
  const meta = decodeMeta(value);
  const revision = meta.revision + bumpRevision;
  return {
    key,
    value: encodeMeta(new RowEncoder(), { ...meta, revision, compactRevision: revision }),
  };
}
