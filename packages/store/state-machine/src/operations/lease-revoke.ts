import { type ByteString, pause, type Steps } from "@holdfast/base";
import type { RevisionWriter } from "../apply/revision-writer.ts";
import type { Lease } from "../leases/lease-table.ts";
import { deletionBytes } from "../limits/revision-memory.ts";
import { none, type OperationRules } from "../operation-rules.ts";
import { endWorkers } from "../queues/claims.ts";
import { type AttachedKeys, attachedPage } from "../rows/lease-row.ts";

/**
 * For the {@link WorkMeter}: 4 units for the deletion, 1 for the row that attaches the key to the
 * lease.
 */
export const UNITS_PER_KEY = 5;

/**
 * Ends a lease and its workers, and deletes its keys in one revision, in key order. A lease can be
 * too large for that if it is shared, or if the limits have fallen. Nobody can reject its expiry,
 * so each one then deletes a part of the keys (decision 81).
 */
export const LEASE_REVOKE: OperationRules<"lease-revoke"> = {
  keys: none,
  access: ({ id }, access) => access.writtenLeases.push(id),
  needsNoUser: ({ expiry }) => expiry !== undefined,
  rejectedBy: () => ["corrupt"],
  *apply({ id, expiry }, { writer, entry }) {
    // "Not found" would tell the client that the keys are gone.
    if (expiry === undefined && writer.leases.isProtected(id))
      return writer.failed({ reason: "permission-denied" });
    const lease = writer.leases.find(id);
    if (lease === undefined) return writer.failed({ reason: "lease-not-found" });
    const isRenewed = expiry?.renewedIndex !== lease.renewedIndex;
    // The lease stays if it was renewed after the leader found it expired, or the leader changed.
    if (expiry !== undefined && (isRenewed || expiry.term !== entry.term)) {
      return writer.failed({ reason: "expiry-overtaken" });
    }
    const { count, bytes, isAll, first } = yield* keysThatFit(lease, writer);
    if (!isAll && expiry === undefined) return writer.failed({ reason: "too-many-deletions" });
    yield* writer.reserve(bytes);
    let page = first;
    for (let left = count; left > 0; left -= page.keys.length) {
      if (left < count) page = yield* attachedPage(writer.layout, id, page);
      yield* deleteKeys(page.keys.slice(0, left), id, writer);
    }
    yield* endWorkers(writer, lease, expiry !== undefined);
    if (isAll) writer.leases.end(id);
    else writer.leases.continueEnd(id);
    return { kind: "lease-revoke", revision: writer.revision, deleted: count };
  },
};

/** Counts the first keys of a lease that one revision may delete. One key always fits. */
function* keysThatFit(
  lease: Lease,
  { leases, limits, layout }: RevisionWriter,
): Steps<{
  readonly count: number;
  readonly bytes: number;
  readonly isAll: boolean;
  readonly first: AttachedKeys;
}> {
  const keys = leases.knownKeys(lease);
  const first = keys === undefined ? yield* attachedPage(layout, lease.id) : { keys, more: false };
  let [count, bytes] = [0, 0];
  for (let page = first; ; page = yield* attachedPage(layout, lease.id, page)) {
    for (const key of page.keys) {
      bytes += deletionBytes(key);
      if (count > 0 && !limits.allowsDeletion(count + 1, bytes))
        return { count, bytes, isAll: false, first };
      count++;
    }
    if (!page.more) return { count, bytes, isAll: true, first };
  }
}

function* deleteKeys(keys: readonly ByteString[], id: bigint, writer: RevisionWriter): Steps<void> {
  for (const key of keys) {
    writer.removeAttached(key, id);
    if (writer.work.spend(UNITS_PER_KEY)) yield* pause();
  }
}
