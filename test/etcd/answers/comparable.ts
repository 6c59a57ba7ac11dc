import type { WireAnswer, WireMethod, WireRequest } from "../stores/wire-method.ts";
import { maskedFields } from "./known-differences.ts";
import { normaliseLeases } from "./normalise-leases.ts";
import { normaliseTies } from "./normalise-ties.ts";
import { type Comparable, isFields, plainOf } from "./plain-value.ts";

/** Reduces a response to the fields that must be equal in both stores. */
export function comparable(answer: WireAnswer, request: WireRequest): Comparable {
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
