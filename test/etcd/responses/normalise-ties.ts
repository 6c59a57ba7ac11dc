import type { WireRequest } from "../stores/wire-method.ts";
import { type Comparable, type ComparableFields, isFields } from "./plain-value.ts";

type Fields = Readonly<Record<string, unknown>>;

/** The field for each sort target. */
const SORTED_BY = ["key", "version", "create_revision", "mod_revision", "value"];

/**
 * Sorts pairs with equal sort fields by key, in every range of a response.
 *
 * etcd's sort is not stable: the order of equal pairs is random. If a limit separates equal pairs,
 * it is also random which of them are in the response; only their sort field is compared.
 */
export function normaliseTies(response: Comparable, { method, request }: WireRequest): Comparable {
  if (!isFields(response)) return response;
  if (method === "Range") return normaliseRange(response, request);
  return method === "Txn" ? normaliseTxn(response, request) : response;
}

function normaliseTxn(response: ComparableFields, request: Fields): ComparableFields {
  const { responses, succeeded } = response;
  const steps = request[succeeded === true ? "success" : "failure"];
  if (!Array.isArray(responses) || !Array.isArray(steps)) return response;
  const normalised = responses.map((step: Comparable, at) => normaliseStep(step, steps[at]));
  return { ...response, responses: normalised };
}

function normaliseStep(step: Comparable, asked: Fields | undefined): Comparable {
  if (!isFields(step)) return step;
  const { response_range: range, response_txn: txn } = step;
  const { request_range: query, request_txn: inner } = asked ?? {};
  if (isFields(range) && query !== undefined)
    return { ...step, response_range: normaliseRange(range, query as Fields) };
  if (isFields(txn) && inner !== undefined)
    return { ...step, response_txn: normaliseTxn(txn, inner as Fields) };
  return step;
}

function normaliseRange(found: ComparableFields, query: Fields): ComparableFields {
  const response = query["keys_only"] === true ? withoutLeases(found) : found;
  const field = SORTED_BY[Number(query["sort_target"] ?? 0)];
  const { kvs, more } = response;
  if (field === undefined || field === "key" || !Array.isArray(kvs)) return response;
  const pairs = kvs.filter(isFields);
  const isValueHidden = field === "value" && query["keys_only"] === true;
  const groups = isValueHidden ? [pairs] : groupEqual(pairs, field);
  const cut = more === true ? groups.length - 1 : groups.length;
  const normalised = groups.flatMap((group, at) =>
    at < cut ? group.toSorted(byKey) : group.map((pair) => ({ [field]: pair[field] ?? null })),
  );
  return { ...response, kvs: normalised };
}

/** Removes leases: etcd 3.7 answers ranges with `keys_only` from its index, which has no leases. */
function withoutLeases(response: ComparableFields): ComparableFields {
  const { kvs } = response;
  if (!Array.isArray(kvs)) return response;
  const pairs = kvs.filter(isFields).map(({ lease: _, ...pair }) => pair);
  return { ...response, kvs: pairs };
}

function groupEqual(pairs: readonly ComparableFields[], field: string): ComparableFields[][] {
  const groups: ComparableFields[][] = [];
  for (const pair of pairs) {
    const group = groups.at(-1);
    if (group?.[0]?.[field] === pair[field]) group?.push(pair);
    else groups.push([pair]);
  }
  return groups;
}

function byKey(one: ComparableFields, other: ComparableFields): number {
  return String(one["key"]) < String(other["key"]) ? -1 : 1;
}
