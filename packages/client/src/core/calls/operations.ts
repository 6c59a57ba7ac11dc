import {
  appendStem,
  type CompactOperation,
  type Compare,
  type CompareResult,
  type DeleteRangeOperation,
  duplicateKeyOf,
  LEASE_TTL_SECONDS_MAX,
  type Operation,
  type PointQuery,
  type PutOperation,
  pointQuery,
  RAISED_REVISION_MAX,
  type RangeQuery,
  sumInByteOrder,
  type TxnBranchOperation,
  type TxnOperation,
  validateOperation,
} from "@holdfast/protocol/commands";
import { type ByteString, emptyBytes, fromByteString } from "@holdfast/protocol/runtime";
import {
  ARRAY,
  BIGINT,
  BOOLEAN,
  BYTES,
  COUNT,
  checkFields,
  checkKind,
  type Fields,
  type FieldsByKind,
  INTEGER,
  oneOf,
  rule,
  TEXT,
} from "../base/fields.ts";
import { invalidArgument } from "../base/request-error.ts";
import { textOf } from "./entry.ts";
import {
  type BytesLike,
  type DeleteSelector,
  isKey,
  type KeySelector,
  SELECTOR,
  spanOf,
  toBytes,
  toDeletedRange,
  toKey,
  toKeyRange,
} from "./key-selector.ts";

/** Range read options. */
export interface RangeSelection {
  /** Maximum number of entries; 0 or absent: no limit. */
  readonly limit?: number | undefined;
  /** Reads at this revision. Default: the latest. */
  readonly revision?: number | undefined;
  /** @default "ascend" by key */
  readonly order?: "ascend" | "descend" | undefined;
  /** @default "key" */
  readonly sortBy?: "key" | "version" | "create" | "mod" | "value" | undefined;
  /** Returns keys without values. */
  readonly keysOnly?: boolean | undefined;
  /** Returns only the count. */
  readonly countOnly?: boolean | undefined;
  readonly minModRevision?: number | undefined;
  readonly maxModRevision?: number | undefined;
  readonly minCreateRevision?: number | undefined;
  readonly maxCreateRevision?: number | undefined;
}

/** How long a key lives. Without any field it lives until it is deleted. */
export type Lifetime = {
  /** Attaches the key to this lease, which must exist. */
  readonly lease?: bigint | undefined;
  /** Keeps the key's lease or TTL. The key must exist. Incompatible with `lease`. */
  readonly keepLease?: boolean | undefined;
  /**
   * Deletes the key this many whole seconds after this write: never earlier, and within 5 s
   * while the cluster has a leader. The next put replaces the TTL. Incompatible with `lease` and
   * `keepLease`.
   */
  readonly ttlSeconds?: number | undefined;
} & (
  | { readonly lease?: undefined; readonly keepLease?: false | undefined }
  | { readonly lease?: undefined; readonly ttlSeconds?: undefined }
  | { readonly keepLease?: false | undefined; readonly ttlSeconds?: undefined }
);

export type PutSettings = Lifetime & {
  /** Returns the replaced entry. */
  readonly previous?: boolean | undefined;
};

export interface AddSettings {
  /**
   * The TTL, in whole seconds, for a key that is missing or has neither a TTL nor a lease. Any
   * other key keeps what it has.
   */
  readonly ttlSeconds?: number | undefined;
  /** Rejects the addition, and its transaction, if the new value would be less than this. */
  readonly min?: number | undefined;
  /** Rejects the addition, and its transaction, if the new value would be greater than this. */
  readonly max?: number | undefined;
}

/** How long an appended key lives. See {@link Lifetime}. */
export type AppendSettings =
  | { readonly lease?: bigint | undefined; readonly ttlSeconds?: undefined }
  | { readonly ttlSeconds?: number | undefined; readonly lease?: undefined };

/** What a comparison can check. */
interface Operands {
  /**
   * Strings and bytes compare in byte order, and never match a missing key. A number compares with
   * the integer that `add` reads: a missing key counts as 0, and any other value fails with
   * `NOT_AN_INTEGER`.
   */
  readonly value: BytesLike | number;
  /** 0: the key does not exist. */
  readonly version: number;
  readonly createRevision: number;
  readonly modRevision: number;
  readonly lease: bigint;
}

/**
 * A transaction condition on a key's value, version, revisions or lease. It needs at least one
 * of them. With several, each must match, and each counts as one comparison towards the transaction
 * limit.
 */
export type Comparison = {
  /** If this selects a range, every key in it must match. */
  readonly key: KeySelector;
  /** @default "equal" */
  readonly is?: CompareResult | undefined;
} & Partial<Operands> &
  { [Name in keyof Operands]: Pick<Operands, Name> }[keyof Operands];

export type TxnRequestOperation =
  | ({ readonly kind: "put"; readonly key: BytesLike; readonly value: BytesLike } & PutSettings)
  | ({ readonly kind: "add"; readonly key: BytesLike; readonly amount: number } & AddSettings)
  | ({
      readonly kind: "append";
      readonly prefix: BytesLike;
      readonly value: BytesLike;
    } & AppendSettings)
  | { readonly kind: "delete"; readonly keys: DeleteSelector; readonly previous?: boolean }
  | { readonly kind: "get"; readonly key: BytesLike }
  | ({ readonly kind: "range"; readonly keys: KeySelector } & RangeSelection)
  | ({ readonly kind: "txn" } & TxnRequest);

/** Runs `then` if all comparisons match, otherwise `else`; atomically and at one revision. */
export interface TxnRequest {
  readonly compare?: readonly Comparison[] | undefined;
  readonly then?: readonly TxnRequestOperation[] | undefined;
  readonly else?: readonly TxnRequestOperation[] | undefined;
}

export const SELECTION_FIELDS: Fields<RangeSelection> = {
  limit: COUNT,
  revision: COUNT,
  order: oneOf("ascend", "descend"),
  sortBy: oneOf("key", "version", "create", "mod", "value"),
  keysOnly: BOOLEAN,
  countOnly: BOOLEAN,
  minModRevision: COUNT,
  maxModRevision: COUNT,
  minCreateRevision: COUNT,
  maxCreateRevision: COUNT,
};
export const LIFETIME_FIELDS: Fields<Lifetime> = {
  lease: BIGINT,
  keepLease: BOOLEAN,
  ttlSeconds: INTEGER,
};
export const PUT_SETTINGS_FIELDS: Fields<PutSettings> = { ...LIFETIME_FIELDS, previous: BOOLEAN };
export const ADD_SETTINGS_FIELDS: Fields<AddSettings> = {
  ttlSeconds: INTEGER,
  min: INTEGER,
  max: INTEGER,
};
export const APPEND_SETTINGS_FIELDS: Fields<AppendSettings> = {
  lease: BIGINT,
  ttlSeconds: INTEGER,
};
const OPERAND_FIELDS: Fields<Operands> = {
  value: rule(
    "a string, a Uint8Array or an integer",
    (value) => BYTES.accepts(value) || INTEGER.accepts(value),
  ),
  version: INTEGER,
  createRevision: INTEGER,
  modRevision: INTEGER,
  lease: BIGINT,
};
const OPERANDS = Object.keys(OPERAND_FIELDS) as readonly (keyof Operands)[];
const COMPARISON_FIELDS: Fields<Comparison> = {
  key: SELECTOR,
  is: oneOf("equal", "not-equal", "greater", "less"),
  ...OPERAND_FIELDS,
};
const TXN_FIELDS: Fields<TxnRequest> = { compare: ARRAY, then: ARRAY, else: ARRAY };
const OPERATION_FIELDS: FieldsByKind<TxnRequestOperation> = {
  put: { kind: TEXT, key: BYTES, value: BYTES, ...PUT_SETTINGS_FIELDS },
  add: { kind: TEXT, key: BYTES, amount: INTEGER, ...ADD_SETTINGS_FIELDS },
  append: { kind: TEXT, prefix: BYTES, value: BYTES, ...APPEND_SETTINGS_FIELDS },
  delete: { kind: TEXT, keys: SELECTOR, previous: BOOLEAN },
  get: { kind: TEXT, key: BYTES },
  range: { kind: TEXT, keys: SELECTOR, ...SELECTION_FIELDS },
  txn: { kind: TEXT, ...TXN_FIELDS },
};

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
  if (settings.keepLease === true && settings.lease !== undefined)
    throw invalidArgument("`lease` and `keepLease` are mutually exclusive in a put");
  const put: PutOperation = {
    kind: "put",
    key: toKey(key),
    value: toBytes(value),
    lease: toLeaseId(settings.lease ?? 0n),
    prevKv: settings.previous ?? false,
    ignoreValue: false,
    ignoreLease: settings.keepLease ?? false,
  };
  if (settings.ttlSeconds === undefined) return put;
  if (put.ignoreLease || settings.lease !== undefined)
    throw invalidArgument("a put with `ttlSeconds` cannot have `lease` or `keepLease`");
  return { ...put, ttlSeconds: toTtlSeconds(settings.ttlSeconds) };
}

/** @throws RequestError `INVALID_ARGUMENT` */
export function toPutIfAbsent(put: PutOperation): TxnOperation {
  if (put.ignoreLease)
    throw invalidArgument("`ifAbsent` and `keepLease` are mutually exclusive in a put");
  return {
    kind: "txn",
    compares: toCompares({ key: put.key, version: 0 }),
    success: [{ ...put, prevKv: false }],
    failure: put.prevKv ? [{ kind: "range", query: pointQuery(put.key) }] : [],
  };
}

/** @throws RequestError `INVALID_ARGUMENT` */
export function toAdd(key: BytesLike, amount: number, settings: AddSettings): PutOperation {
  if (!Number.isSafeInteger(amount))
    throw invalidArgument("the amount to add must be a safe integer, within ±(2^53 - 1)");
  // The format has no -0.
  const put = { ...toPut(key, "", settings), amount: amount + 0 };
  if (settings.min === undefined && settings.max === undefined) return put;
  const { min = Number.MIN_SAFE_INTEGER, max = Number.MAX_SAFE_INTEGER } = settings;
  if (min > max) throw invalidArgument("`min` in an addition must not be greater than `max`");
  return { ...put, bounds: { min: min + 0, max: max + 0 } };
}

/**
 * @param namespace the prefix that the caller adds
 * @throws RequestError `INVALID_ARGUMENT`
 */
export function toAppend(
  prefix: BytesLike,
  value: BytesLike,
  settings: AppendSettings,
  namespace: ByteString,
): PutOperation {
  const bytes = toBytes(prefix);
  if (bytes.length === 0 && namespace === "")
    throw invalidArgument('the prefix of an append must not be empty; use one such as "ledger/"');
  return { ...toPut(appendStem(bytes), value, settings), isAppend: true };
}

/**
 * The deletion of a range spares the keys that `list` hides. That of one key deletes any key, so
 * that an operator can break a lock.
 *
 * @throws RequestError `INVALID_ARGUMENT`
 */
export function toDelete(
  keys: DeleteSelector,
  previous: boolean,
  prefix: ByteString,
): DeleteRangeOperation {
  const range = toDeletedRange(keys, prefix);
  const deletion = { kind: "delete-range", ...range, prevKv: previous } as const;
  const isOneKey = range.rangeEnd.length === 0 || isKey(spanOf(range));
  return isOneKey ? deletion : { ...deletion, sparesClaims: true };
}

/** @throws RequestError `INVALID_ARGUMENT` */
export function toRaiseRevision(revision: number): Operation {
  if (Number.isInteger(revision) && revision >= 0 && revision <= RAISED_REVISION_MAX) {
    return { kind: "raise-revision", revision };
  }
  throw invalidArgument(
    `the revision must be an integer from 0 to ${RAISED_REVISION_MAX}, got ${revision}`,
  );
}

/** @throws RequestError `INVALID_ARGUMENT` */
export function toCompact(revision: number): CompactOperation {
  if (Number.isSafeInteger(revision) && revision >= 0) return { kind: "compact", revision };
  throw invalidArgument(`a revision must be a non-negative integer, got ${revision}`);
}

/** @throws RequestError `INVALID_ARGUMENT` */
export function toPointQuery(key: BytesLike): PointQuery | RangeQuery {
  // An ASCII string has the same code units as its bytes, so it needs no conversion.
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
    limit: selection.limit ?? 0,
    revision: selection.revision ?? 0,
    minModRevision: selection.minModRevision ?? 0,
    maxModRevision: selection.maxModRevision ?? 0,
    minCreateRevision: selection.minCreateRevision ?? 0,
    maxCreateRevision: selection.maxCreateRevision ?? 0,
    sortOrder: isSorted ? (order ?? "ascend") : "none",
    sortTarget: sortBy ?? "key",
    keysOnly: selection.keysOnly ?? false,
    countOnly: selection.countOnly ?? false,
  };
}

/**
 * Returns a read without a result. It makes its transaction fail with `COMPACTED` if the store no
 * longer has `revision`, as after a recovery (decision 83). The user must be allowed to read `key`.
 */
export function revisionCheck(key: Uint8Array, revision: number): TxnBranchOperation {
  const query = { ...pointQuery(key), revision, countOnly: true, skipsCount: true };
  return { kind: "range", query };
}

/** For the key of each guard, the prefix of its claim's namespace. */
const GUARD_PREFIXES = new WeakMap<object, ByteString>();

/** Makes `txn` reject a guard in other namespaces, where its key would be another one. */
export function onlyBelow(prefix: ByteString, guard: Comparison): Comparison {
  GUARD_PREFIXES.set(guard.key as Uint8Array, prefix);
  return guard;
}

/**
 * @param prefix that of the namespace, which the caller adds
 * @throws RequestError `INVALID_ARGUMENT`, including when a branch changes one key twice.
 */
export function toTxn(request: TxnRequest, prefix: ByteString): TxnOperation {
  checkFields("a transaction", request, TXN_FIELDS);
  const txn = toNestedTxn(request, 1, prefix);
  const sum = sumInByteOrder(txn);
  if (sum !== undefined)
    throw invalidArgument(
      `the txn adds to ${JSON.stringify(textOf(sum))}, but orders its value as text, where "5" is greater than "29"; compare it with a number, or give the addition a min or max`,
    );
  const rejection = validateOperation(txn, NODE_DECIDES);
  if (rejection === undefined) return txn;
  const duplicate = duplicateKeyOf(txn);
  if (duplicate === undefined) throw invalidArgument(rejection.message);
  throw invalidArgument(
    `the txn would write ${JSON.stringify(textOf(fromByteString(duplicate)))} twice; keep one write for each key, or use transaction, which merges them`,
  );
}

function toNestedTxn(request: TxnRequest, depth: number, prefix: ByteString): TxnOperation {
  if (depth > TXN_DEPTH_MAX)
    throw invalidArgument(`transactions can be nested at most ${TXN_DEPTH_MAX} levels deep`);
  const comparisons = Array.from(request.compare ?? []);
  const compares = comparisons.flatMap(toCompares);
  if (comparisons.some(({ key }) => (GUARD_PREFIXES.get(key as object) ?? prefix) !== prefix))
    throw invalidArgument(
      "the guard belongs to a lock in another namespace; call txn on the namespace that acquired the lock, or use withLock, which fences all namespaces",
    );
  const toBranch = (operation: TxnRequestOperation) => toBranchOperation(operation, depth, prefix);
  return {
    kind: "txn",
    compares,
    success: Array.from(request.then ?? [], toBranch),
    failure: Array.from(request.else ?? [], toBranch),
  };
}

function toBranchOperation(
  operation: TxnRequestOperation,
  depth: number,
  prefix: ByteString,
): TxnBranchOperation {
  checkKind("a transaction operation", operation, OPERATION_FIELDS);
  switch (operation.kind) {
    case "put":
      return toPut(operation.key, operation.value, operation);
    case "add":
      return toAdd(operation.key, operation.amount, operation);
    case "append":
      return toAppend(operation.prefix, operation.value, operation, prefix);
    case "delete":
      return toDelete(operation.keys, operation.previous ?? false, prefix);
    case "get":
      return { kind: "range", query: pointQuery(toKey(operation.key)) };
    case "range":
      return { kind: "range", query: toQuery(operation.keys, operation) };
    case "txn":
      return toNestedTxn(operation, depth + 1, prefix);
  }
}

/** @throws RequestError `INVALID_ARGUMENT` */
export function toCompares(comparison: Comparison): readonly Compare[] {
  checkFields("a comparison", comparison, COMPARISON_FIELDS);
  // Without this, `modRevision: entry?.modRevision` would drop the condition for a missing key.
  const unset = OPERANDS.find((name) => name in comparison && comparison[name] === undefined);
  if (unset !== undefined)
    throw invalidArgument(
      `${unset} in a comparison is undefined; \`version: 0\` matches a missing key`,
    );
  const {
    key,
    is: result = "equal",
    value,
    version,
    createRevision,
    modRevision,
    lease,
  } = comparison;
  const range = toKeyRange(key);
  const compares: Compare[] = [];
  const add = (target: Exclude<Compare["target"], "value">, operand: bigint): void => {
    compares.push({ target, operand, result, ...range });
  };
  if (typeof value === "number") add("integer", BigInt(value));
  else if (value !== undefined)
    compares.push({ target: "value", operand: toBytes(value), result, ...range });
  if (version !== undefined) add("version", BigInt(version));
  if (createRevision !== undefined) add("create", BigInt(createRevision));
  if (modRevision !== undefined) add("mod", BigInt(modRevision));
  if (lease !== undefined) add("lease", toLeaseId(lease));
  if (compares.length > 0) return compares;
  throw invalidArgument(`a comparison requires at least one of ${OPERANDS.join(", ")}`);
}

/** A lease id is a signed 64-bit number. */
const ID_BITS = 64;

/** @throws RequestError `INVALID_ARGUMENT` */
export function toLeaseId(id: bigint): bigint {
  if (typeof id === "bigint" && BigInt.asIntN(ID_BITS, id) === id) return id;
  throw invalidArgument(`a lease ID must be a ${ID_BITS}-bit bigint, got ${id}`);
}

/** @throws RequestError `INVALID_ARGUMENT` */
export function toTtlSeconds(ttlSeconds: number): number {
  const isWhole = Number.isSafeInteger(ttlSeconds);
  if (isWhole && ttlSeconds >= 1 && ttlSeconds <= LEASE_TTL_SECONDS_MAX) return ttlSeconds;
  throw invalidArgument(
    `ttlSeconds must be an integer from 1 to ${LEASE_TTL_SECONDS_MAX}, got ${ttlSeconds}`,
  );
}
