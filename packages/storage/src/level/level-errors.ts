import { CorruptFileError } from "../files/corrupt-file-error.ts";
import { explainLevelFailure } from "../files/files-unusable.ts";
import {
  DirectoryLockedError,
  DiskFullError,
  StateCorruptError,
  spaceLimitOf,
} from "../storage-errors.ts";
import { levelCodeOf } from "./level-texts.ts";

/** Converts an error of LevelDB, or of our readers of its files. */
export function toStorageError(failure: unknown, directory: string): unknown {
  const causes = causesOf(failure);
  const codes = causes.map(levelCodeOf);
  if (codes.includes("LEVEL_LOCKED"))
    return new DirectoryLockedError(directory, { cause: failure });
  if (spaceLimitOf(failure) !== undefined) return new DiskFullError(directory, { cause: failure });
  if (codes.includes("LEVEL_CORRUPTION") || causes.some((one) => one instanceof CorruptFileError)) {
    return new StateCorruptError(directory, { cause: failure });
  }
  // LevelDB also reports an I/O error for a position after the end of a table.
  if (codes.includes("LEVEL_IO_ERROR")) return explainLevelFailure(failure, directory);
  return failure;
}

/** An operator reads this error when a node starts, so it names the directory. */
export function toOpeningError(failure: unknown, directory: string): unknown {
  const known = toStorageError(failure, directory);
  return known === failure ? explainLevelFailure(failure, directory) : known;
}

function causesOf(failure: unknown): readonly Error[] {
  const causes: Error[] = [];
  for (let cause = failure; cause instanceof Error; cause = cause.cause) causes.push(cause);
  return causes;
}
