import { type LogIndex, needScan, pause, type Steps, type Term } from "@holdfast/base";
import type {
  ApplyFailure,
  FailedResult,
  LeaseOperation,
  LeaseRenewOperation,
  LeaseResult,
  LeaseRevokeOperation,
} from "@holdfast/protocol/commands";
import { LEASES_MAX, type Lease } from "../leases/lease-table.ts";
import { attachmentBounds, keyOfAttachment } from "../rows/lease-row.ts";
import type { RevisionWriter } from "./revision-writer.ts";

/** Rows read by one scan. */
const PAGE_ROWS = 500;
/** For the {@link WorkMeter}: 4 units for the deletion, 1 for the row that attaches the key to the lease. */
const UNITS_PER_KEY = 5;

export interface EntryPosition {
  readonly index: LogIndex;
  readonly term: Term;
}

/** Applies an operation on leases (decision 13). */
export function* applyLease(
  operation: LeaseOperation,
  writer: RevisionWriter,
  entry: EntryPosition,
): Steps<LeaseResult | FailedResult> {
  const { leases } = writer;
  switch (operation.kind) {
    case "lease-grant":
      if (leases.find(operation.id) !== undefined) return failed(writer, "lease-exists");
      if (leases.count >= LEASES_MAX) return failed(writer, "too-many-leases");
      leases.grant(operation.id, operation.ttlSeconds, entry.index);
      return { kind: "lease-grant", revision: writer.revision };
    case "lease-revoke":
      return yield* revoke(operation, writer, entry);
    case "lease-renew":
      return yield* renew(operation, writer, entry);
    case "lease-checkpoint":
      for (const seen of operation.leases) {
        leases.checkpoint(seen);
        if (writer.work.spend()) yield* pause();
      }
      return { kind: "lease-checkpoint", revision: writer.revision };
  }
}

function* renew(
  { ids }: LeaseRenewOperation,
  writer: RevisionWriter,
  { index }: EntryPosition,
): Steps<LeaseResult> {
  const ttls: number[] = [];
  for (const id of ids) {
    ttls.push(writer.leases.renew(id, index));
    if (writer.work.spend()) yield* pause();
  }
  return { kind: "lease-renew", revision: writer.revision, ttls };
}

/** Ends a lease and deletes its keys in one revision, in key order. */
function* revoke(
  { id, expiry }: LeaseRevokeOperation,
  writer: RevisionWriter,
  { term }: EntryPosition,
): Steps<LeaseResult | FailedResult> {
  const lease = writer.leases.find(id);
  if (lease === undefined) return failed(writer, "lease-not-found");
  const isRenewed = expiry?.renewedIndex !== lease.renewedIndex;
  // The lease stays if it was renewed after the leader found it expired, or if the leader changed.
  if (expiry !== undefined && (isRenewed || expiry.term !== term)) {
    return failed(writer, "expiry-overtaken");
  }
  const deleted = yield* deleteAttached(lease, writer);
  writer.leases.end(id);
  return { kind: "lease-revoke", revision: writer.revision, deleted };
}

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

function failed(
  writer: RevisionWriter,
  reason: Exclude<ApplyFailure["reason"], "compacted">,
): FailedResult {
  return { kind: "failed", revision: writer.revision, failure: { reason } };
}
