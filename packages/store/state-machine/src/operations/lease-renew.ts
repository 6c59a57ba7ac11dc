import { pause } from "@holdfast/base";
import { none, type OperationRules } from "../operation-rules.ts";

export const LEASE_RENEW: OperationRules<"lease-renew"> = {
  keys: none,
  access: ({ ids }, access) => access.writtenLeases.push(...ids),
  needsNoUser: () => true,
  rejectedBy: () => [],
  *apply({ ids }, { writer, entry }) {
    const ttls: number[] = [];
    for (const id of ids) {
      ttls.push(writer.leases.renew(id, entry.index));
      if (writer.work.spend()) yield* pause();
    }
    return { kind: "lease-renew", revision: writer.revision, ttls };
  },
};
