import { pause } from "@holdfast/base";
import { deadlineOf } from "@holdfast/protocol/commands";
import { deletionBytes, ITEM_BYTES } from "../limits/revision-memory.ts";
import { none, type OperationRules, rootOnly } from "../operation-rules.ts";
import { UNITS_PER_KEY } from "./lease-revoke.ts";

/** The keys that one expiry deletes, or fewer if they are long. Other writes wait for it. */
const EXPIRED_KEYS_MAX = 10_000;
const EXPIRY_BYTES_MAX = EXPIRED_KEYS_MAX * ITEM_BYTES;

/** Deletes the first keys that are due, by deadline and then by key, in one revision. */
export const EXPIRE_KEYS: OperationRules<"expire-keys"> = {
  keys: none,
  access: rootOnly,
  needsNoUser: () => true,
  rejectedBy: () => ["corrupt"],
  *apply({ timeMs, offsetMs, term }, { writer, entry }) {
    // The clock of a former leader may be ahead of the one that dates puts now.
    if (term !== entry.term) return writer.failed({ reason: "expiry-overtaken" });
    const { deadlines } = writer.leases;
    const nowMs = deadlines.advance({ timeMs, offsetMs });
    let [count, bytes] = [0, 0];
    const due = yield* deadlines.takeWhile(({ id, key }) => {
      if (deadlineOf(id) > nowMs || count === writer.deletionsMax) return false;
      const total = bytes + deletionBytes(key);
      // One key always fits.
      if (count > 0 && (total > EXPIRY_BYTES_MAX || !writer.limits.allows(total))) return false;
      count++;
      bytes = total;
      return true;
    });
    yield* writer.reserve(bytes);
    for (const { id, key } of due) {
      writer.removeAttached(key, id);
      if (writer.work.spend(UNITS_PER_KEY)) yield* pause();
    }
    return { kind: "expire-keys", revision: writer.revision };
  },
};
