import { HoldfastError, type LogIndex, type Revision, type Term } from "@holdfast/base";
import { CorruptRowError, RowDecoder } from "./row-decoder.ts";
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
  /** Set once the state has had a queue. Version 0.6.0 then refuses to open it. */
  readonly hasQueues?: true;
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

/**
 * The format of all rows together. It rises when rows get a meaning that an older build would miss.
 */
const STATE_FORMAT = 2;
const FORMAT_WITHOUT_QUEUES = 1;
const VERSION = 1;
const BYTES = 2 + 5 * 8 + 4;

export function encodeMeta(encoder: RowEncoder, meta: StateMeta): Uint8Array {
  return encoder
    .begin(BYTES)
    .byte(VERSION)
    .byte(meta.hasQueues ? STATE_FORMAT : FORMAT_WITHOUT_QUEUES)
    .uint64(meta.appliedIndex)
    .uint64(meta.appliedTerm)
    .uint64(meta.revision)
    .uint64(meta.compactRevision + 1)
    .uint32(meta.rollingHash)
    .uint64(meta.sessionsEndedUpTo)
    .finish();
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
 * @throws CorruptRowError on other bytes that {@link encodeMeta} never makes
 */
export function decodeMeta(row: Uint8Array): StateMeta {
  const decoder = new RowDecoder(row, "meta").version(VERSION);
  const format = decoder.byte();
  if (format === 0) throw new CorruptRowError("there is no state of format 0");
  if (format > STATE_FORMAT) {
    throw new NewerStateError(
      `the state uses format ${format}, but this build reads only formats up to ${STATE_FORMAT}: run the newer version that wrote it`,
    );
  }
  return {
    appliedIndex: decoder.uint64(),
    appliedTerm: decoder.uint64(),
    revision: decoder.uint64(),
    compactRevision: decoder.uint64() - 1,
    rollingHash: decoder.uint32(),
    sessionsEndedUpTo: decoder.uint64(),
    ...(format === STATE_FORMAT && { hasQueues: true }),
  };
}
