import { codeOf, HoldfastError, messageOf } from "@holdfast/base";

/** Explanations by the system's error code. */
const EXPLANATIONS: Readonly<Record<string, string>> = {
  EACCES: "this user has no permission to read and write it, and needs it (chown -R)",
  EEXIST: "there is a file where a directory is expected",
  EIO: "the disk reports an error",
  EISDIR: "there is a directory where a file is expected",
  ELOOP: "its symbolic links form a loop",
  EMFILE: "this process has reached its limit of open files: raise ulimit -n",
  ENFILE: "this machine has reached its limit of open files",
  ENOTDIR: "there is a file where a directory is expected",
  EPERM: "this user has no permission to read and write it, and needs it (chown -R)",
  EROFS: "its file system is read-only",
};

const RESTORE =
  "Restore it if it was moved or its owner changed; " +
  "otherwise remove the node's whole directory, and the cluster rebuilds it as a new store";

/** A file or directory of the store is missing, inaccessible or of the wrong kind. */
export class FilesUnusableError extends HoldfastError {
  readonly code = "FILES_UNUSABLE";
  readonly outcome = "not-applied";

  /** `next` tells the operator what to do. */
  constructor(
    path: string,
    why: string,
    { cause, next = RESTORE }: { readonly cause: unknown; readonly next?: string },
  ) {
    super(`${path} cannot be used: ${why}. ${next}`, { cause });
  }
}

/**
 * Returns a {@link FilesUnusableError} if the system's error code explains the failure, otherwise
 * `failure`.
 */
export function explainIfUnusable(failure: unknown, path: string, next?: string): unknown {
  const why = EXPLANATIONS[codeOf(failure)];
  if (why === undefined) return failure;
  return new FilesUnusableError(path, why, { cause: failure, ...(next !== undefined && { next }) });
}

/** Explains a failure of LevelDB, which has its own error messages. */
export function explainLevelFailure(failure: unknown, directory: string): FilesUnusableError {
  let innermost = failure;
  while (innermost instanceof Error && innermost.cause instanceof Error)
    innermost = innermost.cause;
  const why = EXPLANATIONS[codeOf(innermost)] ?? messageOf(innermost);
  return new FilesUnusableError(directory, why, { cause: failure });
}
