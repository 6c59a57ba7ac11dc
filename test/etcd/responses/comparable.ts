import type { WireMethod, WireRequest, WireResponse } from "../stores/wire-method.ts";
import { maskedFields } from "./known-differences.ts";
import { normaliseTies } from "./normalise-ties.ts";
import { type Comparable, isFields, plainOf } from "./plain-value.ts";

/** Reduces a response to the fields that must be equal in both stores. */
export function comparable(answer: WireResponse, request: WireRequest): Comparable {
  const { code, details, response } = answer;
  if (response === undefined) return { code, details };
  const plain = plainOf(response);
  const normalised = normaliseLeases(normaliseTies(plain, request), request.method);
  return { code, response: masked(normalised, request.method) };
}

function masked(response: Comparable, method: WireMethod): Comparable {
  const fields = maskedFields(method);
  if (!isFields(response)) return response;
  return Object.fromEntries(Object.entries(response).filter(([name]) => !fields.includes(name)));
}

/**
 * Sorts leases and their keys, because etcd returns them in any order. Replaces the remaining time
 * of a lease, if there is any.
 */
function normaliseLeases(response: Comparable, method: WireMethod): Comparable {
  if (!isFields(response)) return response;
  const { keys, leases, TTL } = response;
  if (method === "LeaseLeases" && Array.isArray(leases))
    return { ...response, leases: leases.toSorted(byText) };
  if (method !== "LeaseTimeToLive" || !Array.isArray(keys)) return response;
  return {
    ...response,
    keys: keys.toSorted(byText),
    TTL: Number(TTL) > 0 ? "(some)" : (TTL ?? null),
  };
}

function byText(one: Comparable, other: Comparable): number {
  return JSON.stringify(one) < JSON.stringify(other) ? -1 : 1;
}
