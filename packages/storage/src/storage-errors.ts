import { CorruptStoreError, HoldfastError, messageOf } from "@holdfast/base";
import { systemCodeOf } from "./level/level-texts.ts";

/** Another process has opened this store. */
export class DirectoryLockedError extends HoldfastError {
  readonly code = "DIRECTORY_LOCKED";
  readonly outcome = "not-applied";

  constructor(directory: string, options: { readonly cause: unknown }) {
    super(
      `another process is using ${directory}: stop it, or give this node its own directory`,
      options,
    );
  }
}

/**
 * LevelDB's files or the value files are corrupted. The member must be rebuilt from the others. The
 * cause is a `CorruptFileError` with the place, unless LevelDB itself has found the corruption.
 */
export class StateCorruptError extends CorruptStoreError {
  readonly code = "STATE_DAMAGED";
  readonly outcome = "not-applied";

  constructor(directory: string, options: { readonly cause: unknown }) {
    super(`${directory} has corrupted files: ${innermostMessage(options.cause)}`, options);
  }
}

/** LevelDB's binding wraps LevelDB's error. */
function innermostMessage(failure: unknown): string {
  const cause = failure instanceof Error ? failure.cause : undefined;
  return cause instanceof Error ? innermostMessage(cause) : messageOf(failure);
}

/**
 * The disk or the quota is full, or a file has reached its size limit. The write is not durable.
 */
export class DiskFullError extends HoldfastError {
  readonly code = "DISK_FULL";
  readonly outcome = "unknown";
  readonly limit: SpaceLimit;

  /** `next` says what to do once there is disk space. */
  constructor(what: string, options: { readonly cause: unknown; readonly next?: string }) {
    const limit = spaceLimitOf(options.cause) ?? "disk";
    const words = EXPLANATIONS[limit](what);
    super(options.next === undefined ? words : `${words}, ${options.next}`, options);
    this.limit = limit;
  }
}

const EXPLANATIONS: Readonly<Record<SpaceLimit, (what: string) => string>> = {
  disk: (what) => `no space left on device to write ${what}: free disk space`,
  quota: (what) =>
    `the disk quota is exhausted, so ${what} cannot be written: free disk space or raise the quota`,
  "file-size": (what) =>
    `${what} would exceed the file size limit: raise it (ulimit -f, or prlimit while the node runs)`,
};

/** The view was closed by the store, for the reason in the message. Earlier reads were correct. */
export class ViewExpiredError extends HoldfastError {
  readonly code = "VIEW_EXPIRED";
  readonly outcome = "not-applied";
  override readonly retryable = true;

  constructor(why: string) {
    super(`the read view has expired (${why}): retry with smaller reads`);
  }
}

/** The maximum number of views is open. */
export class TooManyViewsError extends HoldfastError {
  readonly code = "TOO_MANY_VIEWS";
  readonly outcome = "not-applied";
  override readonly retryable = true;

  constructor(viewsMax: number) {
    super(`${viewsMax} reads are already in flight; limit reached (viewsMax): retry later`);
  }
}

/** A batch of the applied state could not be written. The store accepts no further writes. */
export class StateFailedError extends HoldfastError {
  readonly code = "STATE_FAILED";
  readonly outcome = "unknown";

  constructor(options: { readonly cause: unknown }) {
    const why = messageOf(options.cause);
    super(
      `the applied state could not be written to disk, so this member has stopped: ${why}`,
      options,
    );
  }
}

/** What limits the space: the disk, a quota, or the maximum size of a file. */
export type SpaceLimit = "disk" | "quota" | "file-size";

const LIMIT_BY_CODE: Readonly<Record<string, SpaceLimit>> = {
  ENOSPC: "disk",
  EDQUOT: "quota",
  EFBIG: "file-size",
};

/** The limit that caused a failure; `undefined` if it had another cause. */
export function spaceLimitOf(failure: unknown): SpaceLimit | undefined {
  for (let cause = failure; cause instanceof Error; cause = cause.cause) {
    const limit = cause instanceof DiskFullError ? cause.limit : LIMIT_BY_CODE[systemCodeOf(cause)];
    if (limit !== undefined) return limit;
  }
  return undefined;
}
