/**
 * Identifies the set of formats in which the nodes of a cluster write data. A build that reads
 * level N also reads all lower ones (decision 20). A format that older builds cannot read needs a
 * new level.
 */
export type FeatureLevel = number;

/** The level of the formats of version 0.1.0. */
export const FIRST_LEVEL: FeatureLevel = 1;
/**
 * The level of the previous minor version. This build connects to no older one, and keeps older
 * ones out of its directory, so it writes the formats up to here without a check.
 */
export const OLDEST_LEVEL: FeatureLevel = 6;
/** The level of all formats that are new in version 0.7.0. */
export const SEVENTH_LEVEL: FeatureLevel = 7;
/** The highest level that this build reads. */
export const NEWEST_LEVEL: FeatureLevel = 7;

/** Tells an operator that a build is too old for the formats of its cluster. */
export function newerBuildMessage(reads: FeatureLevel, written: FeatureLevel): string {
  return `this build supports cluster versions up to ${reads}, but the cluster is at ${written}: run a newer build`;
}

/** Tells an operator why this build does not connect to a node below {@link OLDEST_LEVEL}. */
export function skippedReleaseMessage(node: string, reads: FeatureLevel): string {
  return `node ${node} supports cluster versions up to ${reads}, but the newer nodes connect only to builds that support ${OLDEST_LEVEL}: run a newer build on ${node}`;
}
