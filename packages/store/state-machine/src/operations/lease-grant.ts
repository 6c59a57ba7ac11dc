import { none, type OperationRules } from "../operation-rules.ts";

export const LEASE_GRANT: OperationRules<"lease-grant"> = {
  keys: none,
  access: none,
  needsNoUser: () => false,
  rejectedBy: () => ["corrupt", "nospace"],
  apply(grant, { writer, entry, alarms }) {
    const { id, ttlSeconds } = grant;
    const { leases } = writer;
    if (leases.find(id) !== undefined || leases.deadlines.isDeadline(id))
      return writer.failed({ reason: "lease-exists" });
    const failure = alarms.rejection(grant) ?? leases.limitFailure();
    if (failure !== undefined && !leases.isReserved(grant)) return writer.failed(failure);
    leases.grant(id, ttlSeconds, entry.index, failure !== undefined);
    return { kind: "lease-grant", revision: writer.revision };
  },
};
