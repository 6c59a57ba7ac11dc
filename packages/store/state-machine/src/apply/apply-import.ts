import { assert, type LogIndex, type Revision, type Steps, toByteString } from "@holdfast/base";
import type { AuthChange, KeyEvent } from "@holdfast/protocol/commands";
import type { Lease } from "../leases/lease-table.ts";
import type { RevisionWriter } from "./revision-writer.ts";

/**
 * A part of the data of another store. The state machine trusts it, so the caller checks all
 * limits.
 */
export interface ImportedPart {
  /** They must not come after their keys. */
  readonly leases?: readonly Pick<Lease, "id" | "ttlSeconds" | "remainingSeconds">[];
  /** Whole revisions, in order. Revisions and versions may have gaps. */
  readonly events?: readonly KeyEvent[];
  /** Changes that cannot fail. */
  readonly auth?: readonly AuthChange[];
  /** Only in the last part. It may be above the last event. */
  readonly compactRevision?: Revision;
}

/** Writes imported leases and events with their own ids, revisions and versions. */
export function* applyImport(
  { leases = [], events = [], compactRevision = 0 }: ImportedPart,
  writer: RevisionWriter,
  index: LogIndex,
): Steps<void> {
  for (const lease of leases) {
    writer.leases.grant(lease.id, lease.ttlSeconds, index);
    writer.leases.checkpoint({ ...lease, renewedIndex: index });
  }
  const keys = new Set(events.map(({ key }) => toByteString(key)));
  yield* writer.begin([...keys]);
  yield* writer.fetch();
  for (const [at, event] of events.entries()) {
    if (event.modRevision !== events[at - 1]?.modRevision) {
      writer.endOperation();
      assert(event.modRevision > writer.revision, "imported revisions ascend");
      writer.raiseTo(event.modRevision - 1);
    }
    const key = toByteString(event.key);
    if (event.kind === "put") writer.putImported(key, event);
    // An unfinished compaction may have removed the put, but not yet the deletion.
    else writer.remove(key);
  }
  writer.endOperation();
  writer.raiseTo(compactRevision);
}
