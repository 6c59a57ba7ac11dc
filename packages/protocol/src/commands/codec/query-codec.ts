import { arrayLength, emptyBytes, toByteString } from "@holdfast/base";
import type { PointQuery, RangeQuery, SortOrder, SortTarget } from "../query.ts";
import { decodeMessage, FORMAT_VERSION, type MessageField, wholeNumber } from "./message-codec.ts";
import {
  bytesAt,
  choiceAt,
  fieldsOf,
  flagsAt,
  integerAt,
  optional,
  readEach,
} from "./message-fields.ts";
import { MessageWriter } from "./message-writer.ts";

const KEYS_ONLY = 1;
const COUNT_ONLY = 2;
const ALL_FLAGS: number = KEYS_ONLY | COUNT_ONLY;

/** The positions are the numbers in etcd's API. */
const SORT_ORDERS: readonly SortOrder[] = ["none", "ascend", "descend"];
const SORT_TARGETS: readonly SortTarget[] = ["key", "version", "create", "mod", "value"];

/** The usual size of a query. */
const QUERY_BYTES = 32;

const NO_BYTES: Uint8Array = emptyBytes();

/** Encodes `Queries` of docs/reference/formats/commands.md. */
export function encodeQueries(queries: readonly (PointQuery | RangeQuery)[]): Uint8Array {
  const writer = new MessageWriter(queries.length * QUERY_BYTES).array(queries.length);
  for (const query of queries) {
    if (typeof query === "string") writer.array(1).byteString(query);
    else if (isPointQuery(query)) writer.array(1).bytes(query.key);
    else writer.field(queryFields(query));
  }
  return writer.finish();
}

/**
 * Decodes queries. Keys are views of `bytes`. It rejects more than `queriesMax` queries early.
 *
 * @throws MalformedCommandError on invalid bytes
 */
export function decodeQueries(
  bytes: Uint8Array,
  bounds: { readonly queriesMax?: number } = {},
): readonly RangeQuery[] {
  const { queriesMax = Number.POSITIVE_INFINITY } = bounds;
  return readEach(decodeMessage(bytes, queriesMax + 1), "query", readQuery);
}

/**
 * Returns the keys if all queries read the latest version of one key; `undefined` for other queries, for malformed bytes
 * and for empty keys. Much faster than {@link decodeQueries}.
 */
export function decodePointQueries(bytes: Uint8Array): readonly PointQuery[] | undefined {
  const count = arrayLength(bytes, 1);
  if (bytes[0] !== FORMAT_VERSION || count < 0) return undefined;
  // One conversion for all keys, because each costs more than the rest of this function.
  const text = toByteString(bytes);
  const keys: PointQuery[] = [];
  const head = bytes[1];
  let at = head === 0xdc ? 4 : head === 0xdd ? 6 : 2;
  while (at < bytes.length) {
    // A query with only a key: an array of one byte string.
    if (bytes[at] !== 0x91 || bytes[at + 1] !== 0xc4) return undefined;
    const start = at + 3;
    at = start + (bytes[at + 2] ?? 0);
    if (at === start || at > bytes.length) return undefined;
    keys.push(text.slice(start, at));
  }
  return keys.length === count ? keys : undefined;
}

/** The number of queries that the array's header declares, unchecked; -1 if the bytes are not an array. */
export function declaredQueries(bytes: Uint8Array): number {
  return arrayLength(bytes, 1);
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
  const flags = (query.keysOnly ? KEYS_ONLY : 0) | (query.countOnly ? COUNT_ONLY : 0);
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
  return {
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
}
