import { explainLevelFailure } from "../files/files-unusable.ts";
import {
  DirectoryLockedError,
  DiskFullError,
  StateCorruptError,
  spaceLimitOf,
} from "../storage-errors.ts";

/** Converts a LevelDB error. Some errors have a code, others only a message. */
export function toStorageError(failure: unknown, directory: string): unknown {
  const causes = causesOf(failure);
  const has = (test: (cause: CodedError) => boolean): boolean => causes.some(test);
  if (has(({ code }) => code === "LEVEL_LOCKED")) {
    return new DirectoryLockedError(directory, { cause: failure });
  }
  if (spaceLimitOf(failure) !== undefined) return new DiskFullError(directory, { cause: failure });
  if (has(({ code, message }) => code === "LEVEL_CORRUPTION" || /^corruption/i.test(message))) {
    return new StateCorruptError(directory, { cause: failure });
  }
  // LevelDB also reports an I/O error for a position after the end of a table.
  if (has(({ code, message }) => code === "LEVEL_IO_ERROR" || /^io error/i.test(message))) {
    return explainLevelFailure(failure, directory);
  }
  return failure;
}

/** An operator reads this error when a node starts, so it names the directory. */
export function toOpeningError(failure: unknown, directory: string): unknown {
  const known = toStorageError(failure, directory);
  return known === failure ? explainLevelFailure(failure, directory) : known;
}

type CodedError = Error & { readonly code?: unknown };

function causesOf(failure: unknown): readonly CodedError[] {
  const causes: CodedError[] = [];
  for (let cause = failure; cause instanceof Error; cause = cause.cause) causes.push(cause);
  return causes;
}
