import { type FeatureLevel, HoldfastError, newerBuildMessage, type Outcome } from "@holdfast/base";
import { type AuthFailure, describeFailure } from "@holdfast/protocol/commands";
import type { RequestFailure } from "@holdfast/transport/interface";

/** A call ended without a result. `outcome` says whether it may have taken effect. */
abstract class UnansweredError extends HoldfastError {
  readonly outcome: Outcome;

  constructor(message: string, outcome: Outcome) {
    super(message);
    this.outcome = outcome;
  }
}

/** No leader is known. Nothing was proposed. */
export class NoLeaderError extends HoldfastError {
  readonly code = "NO_LEADER";
  readonly outcome = "not-applied";
  override readonly retryable = true;
}

/** This node has reached only members of other clusters, so its data may be wrong (decision 28). */
export class WrongClusterError extends HoldfastError {
  readonly code = "WRONG_CLUSTER";
  readonly outcome = "not-applied";
  override readonly retryable = true;
}

/** The deadline has passed. With the outcome `unknown`, a write may still take effect. */
export class RequestTimedOutError extends UnansweredError {
  readonly code = "REQUEST_TIMED_OUT";
  override readonly retryable = true;
}

/** A queue is full. Nothing was proposed. Repeat the call later. */
export class OverloadedError extends HoldfastError {
  readonly code = "OVERLOADED";
  readonly outcome = "not-applied";
  override readonly retryable = true;
}

/**
 * No majority of the voters has disk space for puts (decision 16). Nothing was proposed. Reads and
 * deletions still work.
 */
export class NoSpaceError extends HoldfastError {
  readonly code = "NO_SPACE";
  readonly outcome = "not-applied";
}

/** A snapshot pinned disk space that writes needed (decision 16). */
export class SnapshotAbortedError extends HoldfastError {
  readonly code = "SNAPSHOT_ABORTED";
  readonly outcome = "not-applied";

  constructor() {
    super(
      "snapshot aborted: it pinned obsolete files on a nearly full disk. Retry over a faster link or on another member, or free disk space",
    );
  }
}

/** The cluster writes formats that this build cannot read. The node does not start. */
export class BuildTooOldError extends HoldfastError {
  readonly code = "BUILD_TOO_OLD";
  readonly outcome = "not-applied";

  constructor(reads: FeatureLevel, written: FeatureLevel) {
    super(newerBuildMessage(reads, written));
  }
}

/**
 * The request needs a format in the log that some members cannot read (decision 20). Nothing was
 * proposed. Repeat the request after the members in the message have been upgraded.
 */
export class ClusterVersionError extends HoldfastError {
  readonly code = "CLUSTER_VERSION";
  readonly outcome = "not-applied";
  override readonly retryable = true;

  constructor(
    { needed, writable }: { readonly needed: FeatureLevel; readonly writable: FeatureLevel },
    older: readonly string[],
  ) {
    const remedy =
      older.length === 0
        ? "the cluster version is being raised"
        : `upgrade or start ${older.join(" and ")}`;
    super(`this requires cluster version ${needed}, but the cluster is at ${writable}: ${remedy}`);
  }
}

/** The request does not fit into one entry. */
export class RequestTooLargeError extends HoldfastError {
  readonly code = "REQUEST_TOO_LARGE";
  readonly outcome = "not-applied";
}

/** The user may not do this, or there is no user although authentication is on. */
export class NotPermittedError extends HoldfastError {
  readonly code: "NOT_AUTHENTICATED" | "PERMISSION_DENIED";
  readonly outcome = "not-applied";

  constructor(reason: AuthFailure) {
    super(describeFailure({ reason }).message);
    this.code = reason === "user-missing" ? "NOT_AUTHENTICATED" : "PERMISSION_DENIED";
  }
}

/** The replica is stopping, or a failure has stopped it. */
export class ReplicaStoppedError extends UnansweredError {
  readonly code = "STOPPED";
  override readonly retryable = true;
}

/** The caller has cancelled the call. With the outcome `unknown`, a write may still take effect. */
export class CallAbortedError extends UnansweredError {
  readonly code = "ABORTED";
}

/** A member rejected a request or could not carry it out. `code` is that of the member's error. */
export class PeerRequestError extends HoldfastError {
  readonly code: string;
  readonly outcome: Outcome;
  override readonly retryable: boolean;

  constructor(failure: RequestFailure) {
    super(failure.message);
    this.code = failure.code;
    this.outcome = failure.outcome;
    this.retryable = failure.retryable;
  }
}

/** The error of a request that may have taken effect, and so is not safe to repeat. */
export function unknownOutcome(message: string): PeerRequestError {
  return new PeerRequestError({
    code: "OUTCOME_UNKNOWN",
    message,
    outcome: "unknown",
    retryable: false,
  });
}
