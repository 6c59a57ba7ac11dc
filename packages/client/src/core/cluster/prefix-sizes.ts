import type { Revision } from "@holdfast/protocol/runtime";
import { BYTES, type Fields, type Rule, rule, SIGNAL } from "../base/fields.ts";
import { TIMEOUT } from "../calls/call.ts";
import type { BytesLike } from "../calls/key-selector.ts";

export interface MeasureOptions {
  /**
   * Only keys that start with it. Shorter than 1,024 bytes.
   *
   * @default all keys
   */
  readonly prefix?: BytesLike | undefined;
  /**
   * The number of levels below the prefix, from 1 to 16. Slashes separate levels, except a
   * leading one.
   *
   * @default 1
   */
  readonly depth?: number | undefined;
  /**
   * The maximum number of entries, from 1 to 1,000.
   *
   * @default 20
   */
  readonly limit?: number | undefined;
  /** The overall timeout, in ms. The node stops measuring when it has passed. */
  readonly timeoutMs: number;
  /** Stops the measurement on the node too. */
  readonly signal?: AbortSignal | undefined;
}

export const MEASURE_FIELDS: Fields<MeasureOptions> = {
  prefix: BYTES,
  depth: upTo(16),
  limit: upTo(1000),
  timeoutMs: TIMEOUT,
  signal: SIGNAL,
};

function upTo(max: number): Rule {
  return rule(
    `an integer from 1 to ${max}`,
    (value) => typeof value === "number" && Number.isInteger(value) && value >= 1 && value <= max,
  );
}

/** Bytes are those of keys and values before compression. See {@link PrefixSizes.isEstimated}. */
export interface KeysSize {
  /** The number of keys that exist. Always exact. */
  readonly keys: number;
  /** Their latest versions. */
  readonly liveBytes: number;
  /** Replaced versions and deletions that are not compacted yet. */
  readonly historyBytes: number;
  /** The latest change that counts; 0 if there is none. */
  readonly modRevision: Revision;
}

export interface PrefixSize extends KeysSize {
  /** Includes the requested prefix. Keys above 1,024 bytes are grouped by their start. */
  readonly prefix: Uint8Array;
  /** The level, from 1. An entry includes those of deeper levels that start with its prefix. */
  readonly depth: number;
  /** Whether the entry is the single key `prefix`. */
  readonly isKey: boolean;
}

export interface PrefixSizes {
  /** All keys with the prefix, including those of omitted entries. */
  readonly total: KeysSize;
  /** The largest entries of all levels, by live plus history bytes, in descending order. */
  readonly largest: readonly PrefixSize[];
  /** The number of smaller entries. */
  readonly omitted: number;
  /** The user may read only some keys with the prefix. The others do not count. */
  readonly isPartial: boolean;
  /**
   * Some sizes of values below 4 KiB come from a sample, because there were too many to read. Small
   * entries and their order may then be wrong; measure a longer prefix for exact sizes.
   */
  readonly isEstimated: boolean;
  /** The node could not reach a leader, so its replica may lack recent writes. */
  readonly isStale: boolean;
}
