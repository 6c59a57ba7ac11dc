import { type Steps, toByteString } from "@holdfast/base";
import type { ApplyFailure, JobClaimOperation, OperationResult } from "@holdfast/protocol/commands";
import type { RevisionWriter } from "../apply/revision-writer.ts";
import { rangeOfKey } from "../auth/access.ts";
import { none, type OperationRules } from "../operation-rules.ts";
import { dispatch, endClaim } from "../queues/claims.ts";

export const JOB_CLAIM: OperationRules<"job-claim"> = {
  keys: none,
  access: ({ queue }, access) => access.writes.push(rangeOfKey(queue)),
  needsNoUser: () => false,
  // A full store must still finish its jobs.
  rejectedBy: () => ["corrupt"],
  apply(operation, { writer }) {
    const failure = claimFailure(operation, writer);
    return failure === undefined ? actOnClaim(operation, writer) : writer.failed(failure);
  },
};

export function claimFailure(
  { queue, token }: JobClaimOperation,
  { queues }: RevisionWriter,
): ApplyFailure | undefined {
  const isValid = queues.findClaim(token)?.worker.queue.name === toByteString(queue);
  return isValid ? undefined : { reason: "claim-lost" };
}

/** Acts on a claim that has passed {@link claimFailure}, unless its transaction has ended it. */
export function* actOnClaim(
  { token, action, error }: JobClaimOperation,
  writer: RevisionWriter,
): Steps<Extract<OperationResult, { readonly kind: "job-claim" }>> {
  const { queues, revision } = writer;
  const claim = queues.findClaim(token);
  if (claim === undefined || action === "check") return { kind: "job-claim", revision };
  if (action !== "start") {
    yield* endClaim(queues, claim, action, error);
    yield* dispatch(writer, claim.worker.queue);
  } else if (claim.isSuspect && !claim.isStarted) {
    claim.isStarted = true;
    claim.sinceMs = queues.timeMs;
    queues.changedWorker(claim.worker);
  }
  return { kind: "job-claim", revision };
}
