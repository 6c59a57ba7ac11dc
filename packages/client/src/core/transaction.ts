import { emptyBytes } from "@holdfast/base";
import {
  type CompactOperation,
  type Compare,
  type CompareResult,
  type DeleteRangeOperation,
  type Operation,
  type PointQuery,
  type PutOperation,
  pointQuery,
  RAISED_REVISION_MAX,
  type RangeQuery,
  type TxnBranchOperation,
  type TxnOperation,
  validateOperation,
} from "@holdfast/state-machine";
import { type BytesLike, type KeySelector, toBytes, toKey, toKeyRange } from "./key-selector.ts";
import { toLeaseId } from "./lease.ts";
import { invalidArgument } from "./request-error.ts";

/** Options of a range read. */
export interface RangeSelection {
  /** Maximum number of entries; 0 or absent: no limit. */
  readonly limit?: number;
  /** Reads at this revision. Default: the latest. */
  readonly revision?: number;
  /** @default "ascend" by key */
  readonly order?: "ascend" | "descend";
  /** @default "key" */
  readonly sortBy?: "key" | "version" | "create" | "mod" | "value";
  /** Returns keys without values. */
  readonly keysOnly?: boolean;
  /** Returns only the count. */
  readonly countOnly?: boolean;
  readonly minModRevision?: number;
  readonly maxModRevision?: number;
  readonly minCreateRevision?: number;
  readonly maxCreateRevision?: number;
}

export interface PutSettings {
  /** Attaches the key to this lease, which must exist. */
  readonly lease?: bigint;
  /** Keeps the key's lease. The key must exist. */
  readonly keepLease?: boolean;
  /** Returns the replaced entry. */
  readonly previous?: boolean;
}

/** A condition of a transaction on a key's value, version (0: the key does not exist), revisions or lease. */
export type Comparison = {
  /** If this selects a range, every key in it must match. */
  readonly key: KeySelector;
  /** @default "equal" */
  readonly is?: CompareResult;
} & (
  | { readonly value: BytesLike }
  | { readonly version: number }
  | { readonly createRevision: number }
  | { readonly modRevision: number }
  | { readonly lease: bigint }
);

export type TxnRequestOperation =
  | ({ readonly kind: "put"; readonly key: BytesLike; readonly value: BytesLike } & PutSettings)
  | { readonly kind: "delete"; readonly keys: KeySelector; readonly previous?: boolean }
  | { readonly kind: "get"; readonly key: BytesLike }
  | ({ readonly kind: "range"; readonly keys: KeySelector } & RangeSelection)
  | ({ readonly kind: "txn" } & TxnRequest);

/** Runs `then` if all comparisons match, otherwise `else`; atomically and at one revision. */
export interface TxnRequest {
  readonly compare?: readonly Comparison[];
  readonly then?: readonly TxnRequestOperation[];
  readonly else?: readonly TxnRequestOperation[];
}

type QueryNumber =
  | "limit"
  | "revision"
  | "minModRevision"
  | "maxModRevision"
  | "minCreateRevision"
  | "maxCreateRevision";

/** Nodes can configure these limits, so the client does not check them. */
const NODE_DECIDES = {
  txnOperationsMax: Number.MAX_SAFE_INTEGER,
  batchOperationsMax: Number.MAX_SAFE_INTEGER,
  requestBytesMax: Number.MAX_SAFE_INTEGER,
} as const;
/** Maximum nesting of transactions. */
const TXN_DEPTH_MAX = 8;

/** @throws RequestError `INVALID_ARGUMENT` */
export function toPut(key: BytesLike, value: BytesLike, settings: PutSettings): PutOperation {
  return {
    kind: "put",
    key: toKey(key),
    value: toBytes(value),
    lease: toLeaseId(settings.lease ?? 0n),
    prevKv: settings.previous ?? false,
    ignoreValue: false,
    ignoreLease: settings.keepLease ?? false,
  };
}

/** @throws RequestError `INVALID_ARGUMENT` */
export function toDelete(keys: KeySelector, previous: boolean): DeleteRangeOperation {
  return { kind: "delete-range", ...toKeyRange(keys), prevKv: previous };
}

/** @throws RequestError `INVALID_ARGUMENT` */
export function toRaiseRevision(revision: number): Operation {
  if (Number.isInteger(revision) && revision >= 0 && revision <= RAISED_REVISION_MAX) {
    return { kind: "raise-revision", revision };
  }
  throw invalidArgument(
    `the revision must be a whole number from 0 to ${RAISED_REVISION_MAX}, got ${revision}`,
  );
}

/** @throws RequestError `INVALID_ARGUMENT` */
export function toCompact(revision: number): CompactOperation {
  if (Number.isSafeInteger(revision) && revision >= 0) return { kind: "compact", revision };
  throw invalidArgument(`a revision is a whole number of at least 0, got ${revision}`);
}

/** @throws RequestError `INVALID_ARGUMENT` */
export function toPointQuery(key: BytesLike): PointQuery | RangeQuery {
  // An ASCII text has the same code units as its bytes, so it needs no conversion.
  return typeof key === "string" && isAscii(key) ? key : pointQuery(toKey(key));
}

function isAscii(text: string): boolean {
  for (let at = 0; at < text.length; at++) if (text.charCodeAt(at) > 0x7f) return false;
  return text !== "";
}

/** @throws RequestError `INVALID_ARGUMENT` */
export function toQuery(keys: KeySelector, selection: RangeSelection): RangeQuery {
  const { order, sortBy } = selection;
  const isSorted = order !== undefined || sortBy !== undefined;
  return {
    ...pointQuery(emptyBytes()),
    ...toKeyRange(keys),
    ...queryNumbers(selection),
    sortOrder: isSorted ? (order ?? "ascend") : "none",
    sortTarget: sortBy ?? "key",
    keysOnly: selection.keysOnly ?? false,
    countOnly: selection.countOnly ?? false,
  };
}

function queryNumbers(selection: RangeSelection): Pick<RangeQuery, QueryNumber> {
  const numberOf = (name: QueryNumber): number => {
    const value = selection[name] ?? 0;
    if (Number.isSafeInteger(value) && value >= 0) return value;
    throw invalidArgument(`${name} must be a whole number of at least 0, got ${value}`);
  };
  return {
    limit: numberOf("limit"),
    revision: numberOf("revision"),
    minModRevision: numberOf("minModRevision"),
    maxModRevision: numberOf("maxModRevision"),
    minCreateRevision: numberOf("minCreateRevision"),
    maxCreateRevision: numberOf("maxCreateRevision"),
  };
}

/** @throws RequestError `INVALID_ARGUMENT`, also if a branch changes one key twice. */
export function toTxn(request: TxnRequest): TxnOperation {
  const txn = toNestedTxn(request, 1);
  const refusal = validateOperation(txn, NODE_DECIDES);
  if (refusal !== undefined) throw invalidArgument(refusal.message);
  return txn;
}

function toNestedTxn(request: TxnRequest, depth: number): TxnOperation {
  if (depth > TXN_DEPTH_MAX)
    throw invalidArgument(`transactions nest at most ${TXN_DEPTH_MAX} deep`);
  return {
    kind: "txn",
    compares: (request.compare ?? []).map(toCompare),
    success: (request.then ?? []).map((operation) => toBranchOperation(operation, depth)),
    failure: (request.else ?? []).map((operation) => toBranchOperation(operation, depth)),
  };
}

function toBranchOperation(operation: TxnRequestOperation, depth: number): TxnBranchOperation {
  switch (operation.kind) {
    case "put":
      return toPut(operation.key, operation.value, operation);
    case "delete":
      return toDelete(operation.keys, operation.previous ?? false);
    case "get":
      return { kind: "range", query: pointQuery(toKey(operation.key)) };
    case "range":
      return { kind: "range", query: toQuery(operation.keys, operation) };
    case "txn":
      return toNestedTxn(operation, depth + 1);
  }
}

function toCompare(comparison: Comparison): Compare {
  const head = { ...toKeyRange(comparison.key), result: comparison.is ?? "equal" };
  if ("value" in comparison)
    return { ...head, target: "value", operand: toBytes(comparison.value) };
  if ("lease" in comparison)
    return { ...head, target: "lease", operand: toLeaseId(comparison.lease) };
  if ("version" in comparison)
    return { ...head, target: "version", operand: whole(comparison.version) };
  if ("modRevision" in comparison)
    return { ...head, target: "mod", operand: whole(comparison.modRevision) };
  return { ...head, target: "create", operand: whole(comparison.createRevision) };
}

function whole(operand: number): bigint {
  if (!Number.isSafeInteger(operand))
    throw invalidArgument(`a comparison needs a whole number, got ${operand}`);
  return BigInt(operand);
}
