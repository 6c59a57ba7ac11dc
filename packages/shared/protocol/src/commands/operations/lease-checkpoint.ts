import type { LogIndex } from "@holdfast/base";
import { wholeBigint, wholeNumber } from "../codec/message-codec.ts";
import { countAt, fieldsOf, leaseIdAt, listOf } from "../codec/message-fields.ts";
import { type OperationFormat, type RevisionResult, revisionResult } from "../operation-format.ts";
import { OPERATION_OVERHEAD_BYTES } from "../validate/operation-limits.ts";

/**
 * The remaining time of leases, as the leader measures it. Ignored for leases that were renewed
 * since.
 */
export interface LeaseCheckpointOperation {
  readonly kind: "lease-checkpoint";
  readonly leases: readonly {
    readonly id: bigint;
    readonly renewedIndex: LogIndex;
    readonly remainingSeconds: number;
  }[];
}

export const LEASE_CHECKPOINT: OperationFormat<
  LeaseCheckpointOperation,
  RevisionResult<"lease-checkpoint">
> = {
  level: 1,
  tag: 10,
  encode: (tag, { leases }) => [
    tag,
    leases.map(({ id, renewedIndex, remainingSeconds }) => [
      wholeBigint(id),
      wholeNumber(renewedIndex),
      wholeNumber(remainingSeconds),
    ]),
  ],
  decode(fields) {
    const leases = listOf(fieldsOf(fields, "lease-checkpoint", 2)[1], "leases").map((value) => {
      const one = fieldsOf(value, "lease", 3);
      return {
        id: leaseIdAt(one, 0),
        renewedIndex: countAt(one, 1, "renewed index"),
        remainingSeconds: countAt(one, 2, "remaining"),
      };
    });
    return { kind: "lease-checkpoint", leases };
  },
  validate: () => "lease-operation",
  bytes: ({ leases }) => OPERATION_OVERHEAD_BYTES * leases.length,
  result: revisionResult("lease-checkpoint", 12),
  namespace: undefined,
};
