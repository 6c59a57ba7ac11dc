import {
  type FeatureLevel,
  HoldfastError,
  OLDEST_LEVEL,
  skippedReleaseMessage,
} from "@holdfast/base";
import { checkDirectoryFormat, nodeFiles, readMemberships } from "@holdfast/storage";
import { decodeMembership } from "@holdfast/transport";

/** The node has not seen the cluster version of the previous release. Nothing is corrupted. */
class EarlierBuildError extends HoldfastError {
  readonly code = "EARLIER_BUILD";
  readonly outcome = "not-applied";
}

/**
 * Rejects a data directory that this build must not open, without changing it (decision 20). Call
 * this before the directory is locked, because LevelDB changes the files that it opens.
 *
 * @throws EarlierBuildError, and the errors of {@link checkDirectoryFormat}
 */
export async function checkDirectory(path: string): Promise<void> {
  await checkDirectoryFormat(path);
  // An unreadable WAL may hide a higher version. The node reports or repairs it when it opens it.
  const version = await outdatedVersion(path).catch(() => undefined);
  if (version === undefined) return;
  throw new EarlierBuildError(
    skippedReleaseMessage(`the directory ${path} was left untouched: it`, version),
  );
}

/**
 * The highest cluster version in the WAL of `default`, if that is too low. The last membership
 * would not do: a new member starts with the current one, and then receives older ones.
 */
async function outdatedVersion(path: string): Promise<FeatureLevel | undefined> {
  let highest: FeatureLevel | undefined;
  for await (const bytes of readMemberships(nodeFiles(path), "wal")) {
    highest = Math.max(highest ?? 0, decodeMembership(bytes).clusterVersion);
    if (highest >= OLDEST_LEVEL) return undefined;
  }
  return highest;
}
