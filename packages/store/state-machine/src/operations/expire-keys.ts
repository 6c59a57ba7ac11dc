import { deleteExpired, EXPIRY_BYTES } from "../apply/expiry.ts";
import { deletionBytes } from "../limits/revision-memory.ts";
import { none, type OperationRules, rootOnly } from "../operation-rules.ts";
import type { Attachment } from "../rows/lease-row.ts";

/** Feature level 6: deletes the first due keys, by deadline and then by key, in one revision. */
export const EXPIRE_KEYS: OperationRules<"expire-keys"> = {
  keys: none,
  access: rootOnly,
  needsNoUser: () => true,
  rejectedBy: () => ["corrupt"],
  *apply({ timeMs, offsetMs, term }, { writer, entry }) {
    // The clock of a former leader may be ahead of the one that dates puts now.
    if (term !== entry.term) return writer.failed({ reason: "expiry-overtaken" });
    const { deadlines } = writer.leases;
    // The cluster version may rise after the proposal. Then only the entry sets the clock, because
    // the replay of a partly durable entry sets it again, but skips this operation.
    if (!deadlines.isEntryDated) deadlines.advance({ timeMs, offsetMs });
    const due: Attachment[] = [];
    let bytes = 0;
    yield* deadlines.takeDue((next) => {
      if (due.length === writer.deletionsMax) return false;
      bytes += deletionBytes(next.key);
      // One key always fits.
      if (due.length > 0 && (bytes > EXPIRY_BYTES || !writer.limits.allows(bytes))) return false;
      return due.push(next) > 0;
    });
    yield* deleteExpired(due, writer);
    return { kind: "expire-keys", revision: writer.revision };
  },
};
