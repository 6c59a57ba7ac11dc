import { arrayLength, emptyBytes, fromByteString, toByteString } from "@holdfast/base";
import type { PointQuery, RangeQuery, SortOrder, SortTarget } from "../query.ts";
import { type QueueQuery, queueQueryFields, readQueueQuery } from "../queue-query.ts";
import { decodeMessage, encodeMessage, type MessageField, wholeNumber } from "./message-codec.ts";
import {
  bytesAt,
  choiceAt,
  fieldsOf,
  flagsAt,
  integerAt,
  optional,
  readEach,
} from "./message-fields.ts";
import { hasPointForm, pointQueryFields, readPointQueries } from "./point-codec.ts";

const KEYS_ONLY = 1;
const COUNT_ONLY = 2;
const SKIPS_COUNT = 4;
const ALL_FLAGS: number = KEYS_ONLY | COUNT_ONLY | SKIPS_COUNT;

/** The positions are the numbers in etcd's API. */
const SORT_ORDERS: readonly SortOrder[] = ["none", "ascend", "descend"];
const SORT_TARGETS: readonly SortTarget[] = ["key", "version", "create", "mod", "value"];

const NO_BYTES: Uint8Array = emptyBytes();

/** Encodes `Queries` of docs/reference/formats/commands.md. */
export function encodeQueries(queries: readonly (PointQuery | RangeQuery)[]): Uint8Array {
  const keys = queries.map(pointKeyOf);
  if (keys.length > 0 && !keys.includes("")) return encodeMessage(pointQueryFields(keys));
  return encodeMessage(
    queries.map((query) =>
      typeof query === "string" ? [fromByteString(query)] : queryFields(query),
    ),
  );
}

export function encodeQueueQuery(query: QueueQuery): Uint8Array {
  return encodeMessage(queueQueryFields(query));
}

/**
 * Decodes queries, or only their keys if the message has the short form. Byte strings are views of
 * `bytes`. It rejects more than `queriesMax` nested arrays early; {@link declaredQueries} counts
 * the queries of both forms.
 *
 * @throws MalformedCommandError on invalid bytes
 */
export function decodeQueries(
  bytes: Uint8Array,
  bounds: { readonly queriesMax?: number } = {},
):
  | readonly RangeQuery[]
  | QueueQuery
  | { readonly kind: "keys"; readonly keys: readonly PointQuery[] } {
  const { queriesMax = Number.POSITIVE_INFINITY } = bounds;
  const fields = decodeMessage(bytes, queriesMax + 1);
  if (typeof fields[0] === "number") return readQueueQuery(fields);
  if (hasPointForm(fields)) return { kind: "keys", keys: readPointQueries(fields) };
  return readEach(fields, "query", readQuery);
}

/**
 * The number of queries that the array's header declares, unchecked; -1 if the bytes are not an
 * array.
 */
export function declaredQueries(bytes: Uint8Array): number {
  return arrayLength(bytes, 1);
}

/** The key, if the query reads the latest value of one key; otherwise empty. */
function pointKeyOf(query: PointQuery | RangeQuery): PointQuery {
  if (typeof query === "string") return query;
  return isPointQuery(query) ? toByteString(query.key) : "";
}

/** Whether all fields except the key have their defaults. */
function isPointQuery(query: RangeQuery): boolean {
  return (
    query.rangeEnd.length === 0 &&
    query.revision === 0 &&
    query.limit === 0 &&
    !query.keysOnly &&
    !query.countOnly &&
    query.sortOrder === "none" &&
    query.sortTarget === "key" &&
    query.minModRevision === 0 &&
    query.maxModRevision === 0 &&
    query.minCreateRevision === 0 &&
    query.maxCreateRevision === 0
  );
}

/** Encodes one query, without default values at the end. */
export function queryFields(query: RangeQuery): MessageField[] {
  const flags =
    (query.keysOnly ? KEYS_ONLY : 0) |
    (query.countOnly ? COUNT_ONLY : 0) |
    (query.skipsCount === true ? SKIPS_COUNT : 0);
  const fields: MessageField[] = [
    query.key,
    query.rangeEnd,
    flags,
    wholeNumber(query.limit),
    wholeNumber(query.revision),
    SORT_ORDERS.indexOf(query.sortOrder),
    SORT_TARGETS.indexOf(query.sortTarget),
    wholeNumber(query.minModRevision),
    wholeNumber(query.maxModRevision),
    wholeNumber(query.minCreateRevision),
    wholeNumber(query.maxCreateRevision),
  ];
  while (fields.at(-1) === 0) fields.pop();
  if (fields.length === 2 && query.rangeEnd.length === 0) fields.pop();
  return fields;
}

export function readQuery(value: unknown): RangeQuery {
  const fields = fieldsOf(value, "query", 1, 11);
  const flags = flagsAt(fields, 2, "flags", ALL_FLAGS);
  const query = {
    key: bytesAt(fields, 0, "key"),
    rangeEnd: optional(bytesAt, fields, 1, "range end", NO_BYTES),
    keysOnly: (flags & KEYS_ONLY) !== 0,
    countOnly: (flags & COUNT_ONLY) !== 0,
    limit: optional(integerAt, fields, 3, "limit", 0),
    revision: optional(integerAt, fields, 4, "revision", 0),
    sortOrder: choiceAt(fields, 5, "sort order", SORT_ORDERS),
    sortTarget: choiceAt(fields, 6, "sort target", SORT_TARGETS),
    minModRevision: optional(integerAt, fields, 7, "min mod revision", 0),
    maxModRevision: optional(integerAt, fields, 8, "max mod revision", 0),
    minCreateRevision: optional(integerAt, fields, 9, "min create revision", 0),
    maxCreateRevision: optional(integerAt, fields, 10, "max create revision", 0),
  };
  return (flags & SKIPS_COUNT) === 0 ? query : { ...query, skipsCount: true };
}
