import { HoldfastError, messageOf } from "@holdfast/base";

/** Runs `work`. If it fails, the error names the path. */
export async function onDisk<Result>(path: string, work: () => Promise<Result>): Promise<Result> {
  try {
    return await work();
  } catch (error) {
    if (error instanceof HoldfastError) throw error;
    throw new LocalFileError(`${path}: ${messageOf(error)}`, { cause: error });
  }
}

class LocalFileError extends HoldfastError {
  readonly code = "FILE_UNUSABLE";
  readonly outcome = "not-applied";
}
