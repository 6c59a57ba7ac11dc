import { none, type OperationRules } from "../operation-rules.ts";

export const LEASE_GRANT: OperationRules<"lease-grant"> = {
  keys: none,
  access: none,
  needsNoUser: () => false,
  refusedBy: () => ["corrupt", "nospace"],
  apply(grant, { writer, entry }) {
    const { id, ttlSeconds } = grant;
    const { leases } = writer;
    if (leases.find(id) !== undefined) return writer.failed({ reason: "lease-exists" });
    if (leases.count >= leases.countMax && !leases.isReserved(grant))
      return writer.failed({ reason: "too-many-leases" });
    leases.grant(id, ttlSeconds, entry.index);
    return { kind: "lease-grant", revision: writer.revision };
  },
};
