import { LEASES_MAX } from "../leases/lease-table.ts";
import { none, type OperationRules } from "../operation-rules.ts";

export const LEASE_GRANT: OperationRules<"lease-grant"> = {
  keys: none,
  access: none,
  needsNoUser: () => false,
  refusedBy: () => ["corrupt", "nospace"],
  apply({ id, ttlSeconds }, { writer, entry }) {
    if (writer.leases.find(id) !== undefined) return writer.failed({ reason: "lease-exists" });
    if (writer.leases.count >= LEASES_MAX) return writer.failed({ reason: "too-many-leases" });
    writer.leases.grant(id, ttlSeconds, entry.index);
    return { kind: "lease-grant", revision: writer.revision };
  },
};
