/** Limits for one request. They are checked when a node receives it, not when it is applied. */
export interface OperationLimits {
  /**
   * Comparisons of a transaction, and operations of each branch. A nested transaction may only use
   * the rest of its parent's limit (etcd's `--max-txn-ops`).
   *
   * @default 128
   */
  readonly txnOperationsMax: number;
  /**
   * Operations of one batch.
   *
   * @default 1024
   */
  readonly batchOperationsMax: number;
  /**
   * Size of one request or batch, in bytes: keys, values, and {@link OPERATION_OVERHEAD_BYTES} for
   * each operation and comparison (etcd's `--max-request-bytes`).
   *
   * @default 1572864 (1.5 MiB)
   */
  readonly requestBytesMax: number;
}

export const DEFAULT_OPERATION_LIMITS: OperationLimits = Object.freeze({
  txnOperationsMax: 128,
  batchOperationsMax: 1024,
  requestBytesMax: 1_572_864,
});

/**
 * Added to the size of each operation and comparison. So a batch within `requestBytesMax` has at
 * most 8,192 of them, also inside transactions, and is decoded and checked within 5 ms
 * (decision 4).
 */
export const OPERATION_OVERHEAD_BYTES = 192;

/**
 * Maximum number of operations and comparisons in a request with {@link DEFAULT_OPERATION_LIMITS},
 * including nested ones.
 */
export const REQUEST_PARTS_MAX: number = Math.floor(
  DEFAULT_OPERATION_LIMITS.requestBytesMax / OPERATION_OVERHEAD_BYTES,
);

/**
 * Maximum depth of the transactions inside a transaction, whatever `txnOperationsMax` allows. It is
 * the depth that etcd's default allows, and members decode no entry that is much deeper.
 */
export const TXN_DEPTH_MAX = 128;

/**
 * Maximum number of arrays in an encoded batch with {@link DEFAULT_OPERATION_LIMITS}. The smallest
 * transaction has four nested arrays, any other operation one or two, and the batch itself five.
 */
export const BATCH_ARRAYS_MAX: number = 4 * REQUEST_PARTS_MAX + 5;

/**
 * Maximum number of array elements in the encoded batch or queries of a client. Each part of a
 * request has at most 14.
 */
export const REQUEST_ELEMENTS_MAX = 131_072;

/**
 * Operations of a session that may be sent before the client acknowledges older results
 * (decision 29).
 */
export const SESSION_WINDOW = 8192;

/** The longest TTL of a lease, in seconds, as in etcd. */
export const LEASE_TTL_SECONDS_MAX = 9_000_000_000;

/**
 * The highest revision of `raise-revision`. It leaves 10^15 revisions below 2^53, and is part of
 * the format.
 */
export const RAISED_REVISION_MAX = 8_000_000_000_000_000;

/** Leases that one operation may renew. */
export const LEASE_IDS_MAX = 1024;

/**
 * Users and roles of the cluster together, and permissions of one role. Members keep all of them in
 * memory. The limits must be the same on every member.
 */
export const AUTH_NAMES_MAX = 100_000;
export const PERMISSIONS_MAX = 10_000;
/**
 * The highest cost of a bcrypt hash from etcd, whose default is 10. Each step doubles the time of a
 * login.
 */
export const BCRYPT_COST_MAX = 14;
/**
 * Bytes in the name of a user or a role. So the name of its user fits into the
 * {@link OPERATION_OVERHEAD_BYTES} of each operation in the log.
 */
export const AUTH_NAME_BYTES_MAX = 128;

/**
 * Keys that one revision may delete. All its rows stay in memory until the revision ends, about 700
 * bytes for each key (decision 10). The limit decides the result of committed operations, so it is
 * part of the format: members with different limits would diverge.
 */
export const REVISION_DELETIONS_MAX = 1_048_576;

/**
 * Deletions in one part of an entry. An entry with many revisions becomes durable in several parts,
 * so that not all its rows are in memory. Each part has its own block of events, so the limit must
 * be the same on every member.
 */
export const PART_DELETIONS = 65_536;

/**
 * The stored values that the puts with `ignoreValue` of one transaction may copy, in bytes. The
 * same on every member.
 */
export const REVISION_COPIED_BYTES_MAX: number = 64 * 1024 * 1024;

/** Like {@link PART_DELETIONS}, for the bytes that such puts copy. */
export const PART_COPIED_BYTES: number = 16 * 1024 * 1024;
