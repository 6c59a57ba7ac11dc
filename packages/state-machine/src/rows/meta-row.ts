import {
  ALARMS_LEVEL,
  AUTH_LEVEL,
  EARLIER_VERSIONS_LEVEL,
  FENCES_LEVEL,
  type FeatureLevel,
  HoldfastError,
  LEASES_LEVEL,
  type LogIndex,
  OLDEST_LEVEL,
  type Revision,
  type Term,
} from "@holdfast/base";
import { DamagedRowError, RowDecoder } from "./row-decoder.ts";
import type { RowEncoder } from "./row-encoder.ts";

/** The progress of the state. Written together with the data of each entry. */
export interface StateMeta {
  /** The last applied entry. */
  readonly appliedIndex: LogIndex;
  readonly appliedTerm: Term;
  readonly revision: Revision;
  /** The oldest readable revision; -1 before the first compaction. */
  readonly compactRevision: Revision;
  /** Session openings that were proposed before this entry are rejected (decision 18). */
  readonly sessionsEndedUpTo: LogIndex;
  /** CRC-32C over all applied entries with their index and term (decision 17). */
  readonly rollingHash: number;
}

/** As in etcd, an empty store has revision 1 and compacted revision -1. */
export const FRESH_STATE: StateMeta = Object.freeze({
  appliedIndex: 0,
  appliedTerm: 0,
  revision: 1,
  compactRevision: -1,
  sessionsEndedUpTo: 0,
  rollingHash: 0,
});

/** The first format of all rows together. A new one is added when rows get a meaning that an older build would miss. */
export const STATE_FORMAT_VERSION = 1;
/**
 * The format of a state with leases. A state without leases keeps the older format, so that older
 * builds can read it.
 */
export const LEASES_STATE_FORMAT_VERSION = 2;
/** The format of a state with alarms, which older builds would ignore. */
export const ALARMS_STATE_FORMAT_VERSION = 3;

/** The format of a state with ended sessions, whose late openings must be rejected. */
export const SESSIONS_STATE_FORMAT_VERSION = 4;

/** The format of a state with users or roles, which older builds would ignore. */
export const AUTH_STATE_FORMAT_VERSION = 5;

/** The format of a state whose rows may list earlier versions, which older builds would not find. */
export const LISTS_STATE_FORMAT_VERSION = 6;

const VERSION = 1;
const BYTES = 2 + 4 * 8 + 4;
/** With `sessionsEndedUpTo`. */
const LONGER_BYTES: number = BYTES + 8;

/** The oldest format that can represent the state. */
export function stateFormatOf(state: {
  readonly leases: number;
  readonly alarms: number;
  readonly sessionsEndedUpTo: LogIndex;
  readonly hasAuth: boolean;
  readonly listsVersions: boolean;
}): number {
  if (state.listsVersions) return LISTS_STATE_FORMAT_VERSION;
  if (state.hasAuth) return AUTH_STATE_FORMAT_VERSION;
  if (state.sessionsEndedUpTo > 0) return SESSIONS_STATE_FORMAT_VERSION;
  if (state.alarms > 0) return ALARMS_STATE_FORMAT_VERSION;
  return state.leases > 0 ? LEASES_STATE_FORMAT_VERSION : STATE_FORMAT_VERSION;
}

/** The feature level that a build needs to read a state of this format. */
export function levelOfState(format: number): FeatureLevel {
  switch (format) {
    case LISTS_STATE_FORMAT_VERSION:
      return EARLIER_VERSIONS_LEVEL;
    case AUTH_STATE_FORMAT_VERSION:
      return AUTH_LEVEL;
    case SESSIONS_STATE_FORMAT_VERSION:
      return FENCES_LEVEL;
    case ALARMS_STATE_FORMAT_VERSION:
      return ALARMS_LEVEL;
    case LEASES_STATE_FORMAT_VERSION:
      return LEASES_LEVEL;
    default:
      return OLDEST_LEVEL;
  }
}

export function encodeMeta(
  encoder: RowEncoder,
  meta: StateMeta,
  format: number = STATE_FORMAT_VERSION,
): Uint8Array {
  const isLonger = format >= SESSIONS_STATE_FORMAT_VERSION;
  encoder
    .begin(isLonger ? LONGER_BYTES : BYTES)
    .byte(VERSION)
    .byte(format)
    .uint64(meta.appliedIndex)
    .uint64(meta.appliedTerm)
    .uint64(meta.revision)
    .uint64(meta.compactRevision + 1)
    .uint32(meta.rollingHash);
  if (isLonger) encoder.uint64(meta.sessionsEndedUpTo);
  return encoder.finish();
}

/** The state's format, from its meta row. */
export function formatOfMeta(row: Uint8Array): number {
  return new RowDecoder(row, "meta").version(VERSION).byte();
}

/** A newer build wrote the state. The state is intact, but this build must not change it. */
export class NewerStateError extends HoldfastError {
  readonly code = "BUILD_TOO_OLD";
  readonly outcome = "not-applied";
}

/**
 * Decodes a meta row.
 *
 * @throws NewerStateError if the state has a newer format
 * @throws DamagedRowError on other bytes that {@link encodeMeta} never makes
 */
export function decodeMeta(row: Uint8Array): StateMeta {
  const decoder = new RowDecoder(row, "meta").version(VERSION);
  const format = decoder.byte();
  if (format < STATE_FORMAT_VERSION) throw new DamagedRowError("there is no state of format 0");
  if (format > LISTS_STATE_FORMAT_VERSION) {
    throw new NewerStateError(
      `the state has format ${format}, but this build reads only ${STATE_FORMAT_VERSION} to ${LISTS_STATE_FORMAT_VERSION}: start the newer software that wrote it`,
    );
  }
  return {
    appliedIndex: decoder.uint64(),
    appliedTerm: decoder.uint64(),
    revision: decoder.uint64(),
    compactRevision: decoder.uint64() - 1,
    rollingHash: decoder.uint32(),
    sessionsEndedUpTo: format >= SESSIONS_STATE_FORMAT_VERSION ? decoder.uint64() : 0,
  };
}
