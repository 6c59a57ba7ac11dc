import { needScan, pause, type Steps } from "@holdfast/base";
import type { RevisionWriter } from "../apply/revision-writer.ts";
import type { Lease } from "../leases/lease-table.ts";
import { none, type OperationRules } from "../operation-rules.ts";
import { attachmentBounds, keyOfAttachment } from "../rows/lease-row.ts";

/** Rows read by one scan. */
const PAGE_ROWS = 500;
/**
 * For the {@link WorkMeter}: 4 units for the deletion, 1 for the row that attaches the key to the
 * lease.
 */
const UNITS_PER_KEY = 5;

/** Ends a lease and deletes its keys in one revision, in key order. */
export const LEASE_REVOKE: OperationRules<"lease-revoke"> = {
  keys: none,
  access: ({ id }, access) => access.writtenLeases.push(id),
  needsNoUser: ({ expiry }) => expiry !== undefined,
  refusedBy: () => ["corrupt"],
  *apply({ id, expiry }, { writer, entry }) {
    const lease = writer.leases.find(id);
    if (lease === undefined) return writer.failed({ reason: "lease-not-found" });
    const isRenewed = expiry?.renewedIndex !== lease.renewedIndex;
    // The lease stays if it was renewed after the leader found it expired, or the leader changed.
    if (expiry !== undefined && (isRenewed || expiry.term !== entry.term)) {
      return writer.failed({ reason: "expiry-overtaken" });
    }
    const deleted = yield* deleteAttached(lease, writer);
    writer.leases.end(id);
    return { kind: "lease-revoke", revision: writer.revision, deleted };
  },
};

function* deleteAttached(lease: Lease, writer: RevisionWriter): Steps<number> {
  const { id } = lease;
  const known = writer.leases.knownKeys(lease);
  if (known !== undefined) {
    for (const key of known) writer.removeAttached(key, id);
    if (writer.work.spend(UNITS_PER_KEY * known.length)) yield* pause();
    return known.length;
  }
  let { from, to } = attachmentBounds(writer.layout, id);
  let deleted = 0;
  while (true) {
    const rows = yield* needScan({ from, to, limit: PAGE_ROWS, keysOnly: true });
    for (const row of rows) {
      writer.removeAttached(keyOfAttachment(writer.layout, row.key), id);
      if (writer.work.spend(UNITS_PER_KEY)) yield* pause();
    }
    deleted += rows.length;
    if (rows.length < PAGE_ROWS) return deleted;
    from = `${rows.at(-1)?.key}\0`;
  }
}
