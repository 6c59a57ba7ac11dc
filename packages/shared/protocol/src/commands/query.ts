import { type ByteString, emptyBytes, type Revision } from "@holdfast/base";

export type SortTarget = "key" | "version" | "create" | "mod" | "value";
export type SortOrder = "none" | "ascend" | "descend";

/** A read of one key or a range. */
export interface RangeQuery {
  readonly key: Uint8Array;
  /**
   * Empty: only `key`. One zero byte: all keys from `key` on. Otherwise the first key after the
   * range.
   */
  readonly rangeEnd: Uint8Array;
  /** 0: no limit. */
  readonly limit: number;
  /** 0: the latest. */
  readonly revision: Revision;
  readonly sortOrder: SortOrder;
  readonly sortTarget: SortTarget;
  readonly keysOnly: boolean;
  readonly countOnly: boolean;
  /** The caller ignores `count`, so the read may stop at the limit. */
  readonly skipsCount?: boolean;
  /** Inclusive bounds; 0: no bound. */
  readonly minModRevision: Revision;
  readonly maxModRevision: Revision;
  readonly minCreateRevision: Revision;
  readonly maxCreateRevision: Revision;
}

export interface RangeResult {
  /** The store's latest revision at the time of the read, also for reads of older revisions. */
  readonly revision: Revision;
  readonly kvs: readonly KeyValue[];
  readonly more: boolean;
  /** All keys of the range at the requested revision, regardless of the limit and the bounds. */
  readonly count: number;
}

/** A key: the short form of a query for its latest value. */
export type PointQuery = ByteString;

/** The query for the latest value of one key. */
export function pointQuery(key: Uint8Array): RangeQuery {
  return {
    key,
    rangeEnd: emptyBytes(),
    limit: 0,
    revision: 0,
    sortOrder: "none",
    sortTarget: "key",
    keysOnly: false,
    countOnly: false,
    minModRevision: 0,
    maxModRevision: 0,
    minCreateRevision: 0,
    maxCreateRevision: 0,
  };
}

/** One key at one revision, as in etcd. */
export interface KeyValue {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  /** The revision that created the key, or created it again after a deletion. */
  readonly createRevision: Revision;
  /** The revision of this value. */
  readonly modRevision: Revision;
  /** 1 at creation; each put adds 1. */
  readonly version: number;
  /** The lease that the last put attached; 0n: none. */
  readonly lease: bigint;
}

/**
 * One change of one key. A deletion has only `key` and `modRevision`; the other fields are 0 or
 * empty.
 */
export interface KeyEvent extends KeyValue {
  readonly kind: "put" | "delete";
}

/** The hash of the keys at a revision and of their history since the compacted revision. */
export interface HashKv {
  readonly hash: number;
  /** The hashed revision. */
  readonly revision: Revision;
  /** -1 before the first compaction. */
  readonly compactRevision: Revision;
  /** The store's latest revision at the time of the read. */
  readonly storeRevision: Revision;
}
