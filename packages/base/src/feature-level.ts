/**
 * Identifies the set of formats in which the nodes of a cluster write data. A build that reads level
 * N also reads all lower ones (decision 20). A format that older builds cannot read
 * needs a new level.
 */
export type FeatureLevel = number;

/** The level that every build reads. */
export const FIRST_LEVEL: FeatureLevel = 1;
/** The highest level that this build reads. */
export const NEWEST_LEVEL: FeatureLevel = 1;

/** Tells an operator that a build is too old for the formats of its cluster. */
export function newerBuildMessage(reads: FeatureLevel, written: FeatureLevel): string {
  return `this build supports cluster versions up to ${reads}, but the cluster uses ${written}: start a newer build`;
}
