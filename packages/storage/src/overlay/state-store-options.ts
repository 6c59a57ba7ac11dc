import type { ByteString, Clock, Logger, Row, RowScan } from "@holdfast/base";
import type { Engine } from "../engine.ts";
import type { ChunkPool } from "./chunk-pool.ts";

export interface StateLimits {
  /**
   * Maximum memory for applied rows. Above it the store is `full` and its writer pauses. Rows
   * between two commit points may exceed it.
   *
   * @default 64 MiB
   */
  readonly overlayBytesMax: number;
  /**
   * The store flushes immediately when applied rows of this size have accumulated.
   *
   * @default 20 MiB
   */
  readonly flushBytes: number;
  /**
   * The delay before applied rows are flushed together, in ms. A longer delay means fewer syncs,
   * and fewer writes of hot rows, but more log entries to replay after a crash. The
   * delay is twice as long if the rows have a quarter of `flushBytes` by then.
   *
   * @default 1000
   */
  readonly flushDelayMs: number;
  /**
   * Maximum memory for durable rows that were written or read recently.
   *
   * @default 32 MiB
   */
  readonly recentBytesMax: number;
  /**
   * How long a view may stay open, in ms.
   *
   * @default 60000
   */
  readonly viewMillisMax: number;
  /**
   * Maximum number of open views.
   *
   * @default 1024
   */
  readonly viewsMax: number;
}

const MIB = 1024 * 1024;

export const STATE_LIMITS: StateLimits = Object.freeze({
  overlayBytesMax: 64 * MIB,
  flushBytes: 20 * MIB,
  flushDelayMs: 1_000,
  recentBytesMax: 32 * MIB,
  viewMillisMax: 60_000,
  viewsMax: 1_024,
});

export interface StateStoreOptions {
  /** The caller closes it after the store. */
  readonly engine: Engine;
  readonly clock: Clock;
  readonly logger: Logger;
  /** Default: a pool for this store alone. */
  readonly chunks?: ChunkPool | undefined;
  readonly limits?: Partial<StateLimits>;
  /**
   * The store keeps durable rows in memory only if their keys begin with this prefix.
   *
   * @default all rows
   */
  readonly recentPrefix?: ByteString;
}

/**
 * The applier's reads, which also see its unpublished writes. It must not write during a scan.
 */
export interface RowReads {
  /**
   * Whether the row or its deletion is in memory, so that {@link peek} does not read from the
   * engine.
   */
  isInMemory(key: ByteString): boolean;
  /** Reads synchronously: from memory, or in some microseconds from the engine. */
  peek(key: ByteString): Uint8Array | undefined;
  rows(keys: readonly ByteString[]): Promise<readonly (Uint8Array | undefined)[]>;
  scan(scan: RowScan): Promise<readonly Row[]>;
}

export interface StateStats {
  /** Memory of all generations: active, being written, and kept for views. */
  readonly overlayBytes: number;
  /** The part that is durable and kept only for views. */
  readonly keptForViewsBytes: number;
  readonly views: number;
  readonly lastFlushMs: number;
}
