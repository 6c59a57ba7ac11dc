import { codeOf, HoldfastError, messageOf } from "@holdfast/base";
import { PLATFORM } from "@holdfast/base/node";
import { systemCodeOf } from "../level/level-texts.ts";

/** Explanations by the system's error code. */
const EXPLANATIONS: Readonly<Record<string, string>> = {
  EACCES: `permission denied: ${PLATFORM.permissionRemedy}`,
  EEXIST: "expected a directory, found a file",
  EIO: "disk I/O error",
  EISDIR: "expected a file, found a directory",
  ELOOP: "symbolic link loop",
  EMFILE: "this process has run out of file descriptors: raise ulimit -n",
  ENFILE: "this machine has run out of file descriptors: raise fs.file-max",
  ENOMEM: "this process has run out of memory or address space",
  ENOTDIR: "expected a directory, found a file",
  EPERM: `permission denied: ${PLATFORM.permissionRemedy}`,
  EROFS: "its file system is read-only",
};

/** None of these errors proves corruption, or that another copy exists. */
const KEEP_DATA = "Keep the data directory, fix the cause, and restart";

/** A file or directory of the store is missing, inaccessible or of the wrong kind. */
export class FilesUnusableError extends HoldfastError {
  readonly code = "FILES_UNUSABLE";
  readonly outcome = "not-applied";

  /** `next` tells the operator what to do. */
  constructor(
    path: string,
    why: string,
    { cause, next = KEEP_DATA }: { readonly cause: unknown; readonly next?: string },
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

/** Explains a LevelDB failure, which has only a message and no errno. */
export function explainLevelFailure(failure: unknown, directory: string): FilesUnusableError {
  let innermost = failure;
  while (innermost instanceof Error && innermost.cause instanceof Error)
    innermost = innermost.cause;
  const why = EXPLANATIONS[systemCodeOf(innermost)] ?? messageOf(innermost);
  return new FilesUnusableError(directory, why, { cause: failure });
}
