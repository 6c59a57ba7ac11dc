import type { WireMethod } from "../stores/wire-method.ts";
import { type Comparable, isFields } from "./plain-value.ts";

/**
 * Sorts leases and their keys, because etcd returns them in any order. Replaces the remaining time
 * of a lease, if there is any.
 */
export function normaliseLeases(response: Comparable, method: WireMethod): Comparable {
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
