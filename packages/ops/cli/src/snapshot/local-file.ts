import { HoldfastError, messageOf } from "@holdfast/base";

/** Runs `work`. If it fails, the error names the path. */
export async function onDisk<Result>(path: string, work: () => Promise<Result>): Promise<Result> {
  try {
    return await work();
  } catch (failure) {
    if (failure instanceof HoldfastError) throw failure;
    throw new LocalFileError(`${path}: ${messageOf(failure)}`, { cause: failure });
  }
}

class LocalFileError extends HoldfastError {
  readonly code = "FILE_UNUSABLE";
  readonly outcome = "not-applied";
}
