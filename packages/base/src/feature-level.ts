/**
 * Identifies the set of formats in which the nodes of a cluster write data. A build that reads level
 * N also reads all lower ones (decision 20 has the table). A format that older builds cannot read
 * needs a new level.
 */
export type FeatureLevel = number;

/** Command formats 1 and 2. Builds of this level and the next three do not report their level. */
export const OLDEST_LEVEL: FeatureLevel = 2;
/** Command format 3, which has leases. */
export const LEASES_LEVEL: FeatureLevel = 3;
/** Command format 4, which has alarms. */
export const ALARMS_LEVEL: FeatureLevel = 4;
/**
 * Command format 5, which opens a session with an applied index as its fence; state format 4; and
 * the peer messages that request leases and hashes.
 */
export const FENCES_LEVEL: FeatureLevel = 5;
/** The first level that nodes report, and the lowest cluster version. */
export const CLUSTER_VERSION_LEVEL: FeatureLevel = 6;
/** Checksums of rows in the applied state's directory. */
export const ROW_CHECKSUMS_LEVEL: FeatureLevel = 7;
/** Membership format 4, which says that healing is paused, and the requests that pause and resume it. */
export const HEALING_LEVEL: FeatureLevel = 8;
/** Command format 9 and state format 5, which have users, roles and permissions. */
export const AUTH_LEVEL: FeatureLevel = 9;
/** The peer message `leader-durable`. */
export const EARLY_COMMIT_LEVEL: FeatureLevel = 10;
/** The peer messages with the events of the nodes. */
export const EVENTS_LEVEL: FeatureLevel = 11;
/** State format 6, in which the row of a key lists its earlier versions. */
export const EARLIER_VERSIONS_LEVEL: FeatureLevel = 12;
/** Command format 13, which binds a session to its user and can raise the revision. */
export const OWNERS_LEVEL: FeatureLevel = 13;
/** The highest level that this build reads. */
export const NEWEST_LEVEL: FeatureLevel = 13;

/** Tells an operator that a build is too old for the formats of its cluster. */
export function newerBuildMessage(reads: FeatureLevel, written: FeatureLevel): string {
  return `this build supports cluster versions up to ${reads}, but the cluster uses ${written}: start a newer build`;
}
