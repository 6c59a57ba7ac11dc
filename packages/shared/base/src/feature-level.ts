import { HoldfastError } from "./error.ts";

/**
 * Identifies the set of formats in which the nodes of a cluster write data. A build that reads
 * level N also reads all lower ones (decision 20). A format that older builds cannot read needs a
 * new level.
 */
export type FeatureLevel = number;

/** The level that every build reads. */
export const FIRST_LEVEL: FeatureLevel = 1;
/** The level of all formats that are new in version 0.2.0. */
export const SECOND_LEVEL: FeatureLevel = 2;
/** The level of all formats that are new in version 0.3.0. */
export const THIRD_LEVEL: FeatureLevel = 3;
/** The level of all formats that are new in version 0.4.0. */
export const FOURTH_LEVEL: FeatureLevel = 4;
/** The level of all formats that are new in version 0.5.0. */
export const FIFTH_LEVEL: FeatureLevel = 5;
/** The highest level that this build reads. */
export const NEWEST_LEVEL: FeatureLevel = 5;

/** Tells an operator that a build is too old for the formats of its cluster. */
export function newerBuildMessage(reads: FeatureLevel, written: FeatureLevel): string {
  return `this build supports cluster versions up to ${reads}, but the cluster is at ${written}: run a newer build`;
}

/**
 * Data or a peer has the formats from before the first level. Nothing is corrupted, so nothing may
 * be repaired or removed.
 */
export class EarlierBuildError extends HoldfastError {
  readonly code = "EARLIER_BUILD";
  readonly outcome = "not-applied";

  /**
   * @param firstStep how an operator gets a running cluster of that build, such as "restore it with
   * that build"
   */
  constructor(what: string, firstStep: string) {
    super(
      `${what} is from an earlier build of Holdfast, whose formats this build cannot read. ` +
        `To migrate the data, ${firstStep}, start a new cluster with empty directories and different ports, ` +
        "and copy the keys with holdfast cluster import etcd://HOST:PORT",
    );
  }
}
