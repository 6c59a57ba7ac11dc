import { pause } from "@holdfast/base";
import { none, type OperationRules, rootOnly } from "../operation-rules.ts";

export const LEASE_CHECKPOINT: OperationRules<"lease-checkpoint"> = {
  keys: none,
  access: rootOnly,
  needsNoUser: () => true,
  rejectedBy: () => [],
  *apply({ leases }, { writer }) {
    for (const seen of leases) {
      writer.leases.checkpoint(seen);
      if (writer.work.spend()) yield* pause();
    }
    return { kind: "lease-checkpoint", revision: writer.revision };
  },
};
