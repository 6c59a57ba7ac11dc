import { HoldfastError, type Outcome } from "@holdfast/base";
import { RequestError } from "@holdfast/client";
import { isEtcdError } from "@holdfast/client/etcd-texts";
import { printable } from "../output/printable.ts";

const REJECTED_CODES: ReadonlySet<string> = new Set([
  "INVALID_ARGUMENT",
  "NOT_AUTHENTICATED",
  "PERMISSION_DENIED",
]);

export function hasCode(failure: unknown, code: string): failure is RequestError {
  return failure instanceof RequestError && failure.code === code;
}

/** A request to the source has failed. */
export class SourceError extends HoldfastError {
  readonly code: string;
  readonly outcome = "not-applied";

  constructor(cause: RequestError) {
    const isCompacted = cause.code === "COMPACTED" || isEtcdError(cause.message, "compacted");
    super(
      isCompacted
        ? "the source has compacted revisions that had not been copied yet"
        : `the source: ${cause.message}`,
      { cause },
    );
    if (isCompacted) this.code = "SOURCE_COMPACTED";
    else this.code = REJECTED_CODES.has(cause.code) ? "SOURCE_REFUSED" : "SOURCE_UNAVAILABLE";
  }
}

/** An import never overwrites keys. */
export class KeysExistError extends HoldfastError {
  readonly code = "KEYS_EXIST";
  readonly outcome = "not-applied";

  constructor(keys: number, prefix: string) {
    const which = prefix === "" ? "" : ` with the prefix ${printable(prefix)}`;
    super(`the cluster already contains keys${which} (${keys}); nothing was changed`);
  }
}

/** The pages of a cluster do not have the number of keys that it has counted. */
export class SourceIncompleteError extends HoldfastError {
  readonly code = "SOURCE_INCOMPLETE";
  readonly outcome: Outcome = "unknown";

  constructor(counted: number, read: number) {
    super(`the source reports ${counted} keys, but returned ${read}`);
  }
}

interface Digest {
  readonly keys: number;
  readonly hash: string;
}

/** After the copy, the clusters have different keys or values. */
export class KeyMismatchError extends HoldfastError {
  readonly code = "KEYS_DIFFER";
  readonly outcome: Outcome = "applied";

  constructor(source: Digest, target: Digest) {
    super(
      `the clusters differ: the source has ${source.keys} keys with hash ${source.hash}, this cluster has ${target.keys} with hash ${target.hash}`,
    );
  }
}

/** The source accepts larger keys and values than the target. */
export class KeyTooLargeError extends HoldfastError {
  readonly code = "REQUEST_TOO_LARGE";
  readonly outcome = "not-applied";

  constructor(key: Uint8Array, cause: RequestError) {
    super(`${printable(key)} and its value are too large for this cluster: ${cause.message}`, {
      cause,
    });
  }
}

/** The user of the target lacks the role `root`. */
export class RootRequiredError extends HoldfastError {
  readonly code = "PERMISSION_DENIED";
  readonly outcome = "not-applied";

  constructor(cause: RequestError) {
    super(
      "an import raises this cluster's revision, which requires the root role; nothing was changed",
      { cause },
    );
  }
}

/**
 * The target has applied writes in another order than the source, so a lock may have another
 * holder.
 */
export class OrderLostError extends HoldfastError {
  readonly code = "KEYS_DIFFER";
  readonly outcome = "applied";

  constructor() {
    super("this cluster applied the copied changes in a different order than the source");
  }
}

/** This machine cannot hold the keys of the source until the import has sorted them. */
export class CannotSortError extends HoldfastError {
  readonly code = "CANNOT_SORT";
  readonly outcome = "not-applied";
}
