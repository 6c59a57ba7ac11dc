import type { Millis } from "@holdfast/base";
import type {
  CommandBatch,
  CompactOperation,
  Operation,
  OperationResult,
  QueueQuery,
  QueueQueryResult,
  RangeOperation,
  RangeOutcome,
  RangeQuery,
  ReadRejection,
  RequestRejection,
} from "@holdfast/protocol/commands";
import type { Read } from "@holdfast/state-machine";

/** What a client wants from a keyspace, whatever its protocol. A request is plain data. */
export type StoreRequest =
  | Operation
  | RangeOperation
  /** With `physical`, it waits until this node has deleted the history from its disk. */
  | (CompactOperation & { readonly physical?: boolean })
  | BatchRequest
  | QueriesRequest
  | QueueQuery
  | RenewalRequest
  /** Goes through the log, and changes nothing. */
  | { readonly kind: "empty-write" }
  /** Asks the leader for the commit index, if one is known, and waits until it is applied. */
  | { readonly kind: "catch-up" };

/** Validated operations in a client's own session. */
export interface BatchRequest {
  readonly kind: "batch";
  readonly batch: CommandBatch;
  /** The batch as the client has encoded it. */
  readonly bytes: Uint8Array;
  /** The lease of each operation, if all are renewals that may bypass the log (decision 13). */
  readonly renewed: readonly bigint[] | undefined;
}

/** Validated queries, which see one state. */
export interface QueriesRequest {
  readonly kind: "queries";
  readonly read: readonly RangeQuery[] | Extract<Read, { readonly kind: "keys" }>;
  readonly count: number;
  /** The size of the encoded queries, and the limit for their results. */
  readonly bytes: number;
  readonly answerBytesMax: number;
}

export interface RenewalRequest {
  readonly kind: "renewal";
  readonly id: bigint;
}

export interface QueryResults {
  readonly encoded: Uint8Array;
  readonly staleness: Staleness;
}

/** What may be outdated in the state that has answered a read. */
export interface Staleness {
  /** How old the state of a serializable read may be; 0 if unknown or linearizable. */
  readonly ageMs: Millis;
  /** See `ReplicaLeases.overdueMs`; 0 for a serializable read. */
  readonly overdueMs: number;
}

interface Results {
  range: RequestRejection | Promise<RangeOutcome>;
  txn: RequestRejection | Promise<OperationResult | ReadRejection>;
  compact: Promise<OperationResult | ReadRejection>;
  batch: Promise<readonly OperationResult[]>;
  queries: Promise<QueryResults>;
  "queue-query": Promise<QueueQueryResult>;
  /** The new TTL in seconds; 0 if the lease does not exist. */
  renewal: Promise<number>;
  "empty-write": Promise<OperationResult>;
  /** Whether the replica has caught up. */
  "catch-up": Promise<boolean>;
}

export type ResultOf<Kind extends StoreRequest["kind"]> = Kind extends keyof Results
  ? Results[Kind]
  : RequestRejection | Promise<OperationResult>;
