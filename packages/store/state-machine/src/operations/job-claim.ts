import { type Steps, toByteString } from "@holdfast/base";
import type {
  ApplyFailure,
  JobClaimOperation,
  OperationResult,
  TxnBranchOperation,
  TxnOperation,
} from "@holdfast/protocol/commands";
import type { RevisionWriter } from "../apply/revision-writer.ts";
import { rangeOfKey } from "../auth/access.ts";
import { none, type OperationRules } from "../operation-rules.ts";
import { dispatch, endClaim } from "../queues/claims.ts";

/** The keys and values that a full store accepts with the end of a job, in bytes. */
const FINISH_BYTES_MAX = 1024;
/** What each put counts against that, for its rows. */
const PUT_BYTES = 64;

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

/**
 * Whether a transaction writes little, and only if it finishes a job. A full store accepts it, or a
 * backlog whose handlers record their results could never be worked off.
 */
export function isSmallFinish(txn: TxnOperation): boolean {
  // The SDK wraps a fenced transaction in another, so only one of them has the writes.
  const [inner, ...checks] = txn.success;
  if (txn.failure.length > 0) return false;
  if (inner?.kind === "txn" && checks.every(isCheck) && isSmallFinish(inner)) return true;
  const finishes = txn.success.some((one) => one.kind === "job-claim" && one.action === "finish");
  return finishes && addedBytes(txn) <= FINISH_BYTES_MAX;
}

function isCheck({ kind }: TxnBranchOperation): boolean {
  return kind === "job-claim" || kind === "range";
}

function addedBytes(operation: TxnBranchOperation): number {
  if (operation.kind === "txn")
    return [...operation.success, ...operation.failure].reduce(
      (sum, one) => sum + addedBytes(one),
      0,
    );
  if (operation.kind === "put" && !operation.ignoreValue)
    return PUT_BYTES + operation.key.length + operation.value.length;
  return operation.kind === "put" || operation.kind === "job-add" ? Number.POSITIVE_INFINITY : 0;
}
