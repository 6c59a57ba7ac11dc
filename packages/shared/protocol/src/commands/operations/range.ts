import { fieldsOf } from "../codec/message-fields.ts";
import { pairsBytes, rangeFields, readRange } from "../codec/pair-codec.ts";
import { queryFields, readQuery } from "../codec/query-codec.ts";
import type { OperationFormat } from "../operation-format.ts";
import type { RangeQuery, RangeResult } from "../query.ts";
import type { RequestRejectionReason } from "../rejection.ts";

/** A read in a transaction. A batch cannot have it. */
export interface RangeOperation {
  readonly kind: "range";
  readonly query: RangeQuery;
}

export interface RangeOperationResult {
  readonly kind: "range";
  readonly range: RangeResult;
}

const SORT_ORDERS: ReadonlySet<unknown> = new Set(["none", "ascend", "descend"]);
const SORT_TARGETS: ReadonlySet<unknown> = new Set(["key", "version", "create", "mod", "value"]);

export const RANGE: OperationFormat<RangeOperation, RangeOperationResult> = {
  level: 1,
  tag: 2,
  encode: (tag, { query }) => [tag, queryFields(query)],
  decode: (fields) => ({ kind: "range", query: readQuery(fieldsOf(fields, "range", 2)[1]) }),
  validate: ({ query }) => queryRejection(query),
  bytes: ({ query }) => query.key.length + query.rangeEnd.length,
  result: {
    tag: 2,
    encode: (tag, { range }) => [tag, rangeFields(range)],
    decode: (fields) => ({ kind: "range", range: readRange(fields[1]) }),
    bytes: ({ range }) => pairsBytes(range.kvs),
  },
  namespace: {
    addPrefix: ({ kind, query }, prefix) => ({ kind, query: prefix.range(query) }),
    removePrefix: ({ kind, range }, prefix) => ({
      kind,
      range: { ...range, kvs: range.kvs.map((kv) => prefix.pair(kv)) },
    }),
  },
};

export function queryRejection(query: RangeQuery): RequestRejectionReason | undefined {
  if (query.key.length === 0) return "key-not-provided";
  if (!SORT_ORDERS.has(query.sortOrder) || !SORT_TARGETS.has(query.sortTarget)) {
    return "invalid-sort-option";
  }
  return undefined;
}
