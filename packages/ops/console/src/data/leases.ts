import { call, type RequestOptions } from "../requests.ts";

/** The gateway omits zeros. */
export interface Lease {
  readonly ID: string;
  /** The seconds that are left; -1 if it has just ended. */
  readonly TTL?: string;
  readonly grantedTTL?: string;
  /** As base64. */
  readonly keys?: readonly string[];
}

/** The rows that a list of leases or locks shows at first, and that "Show more" adds. */
export const ROWS_PER_STEP = 50;
/** Each row costs a request or two in every refresh. */
export const ROWS_MAX = 500;

export const LEASES_DENIED =
  "This list needs permission to read all keys that have a lease, and your roles do not cover them. Under “Keys”, each key that you may read shows its lease.";

export async function readLeaseIds(options: RequestOptions): Promise<readonly string[]> {
  const { leases = [] } = await call<{ readonly leases?: readonly Lease[] }>(
    "/v3/lease/leases",
    {},
    options,
  );
  return leases.map(({ ID }) => ID);
}

export function readLease(id: string, options: RequestOptions): Promise<Lease> {
  return call<Lease>("/v3/lease/timetolive", { ID: id, keys: true }, options);
}

/** Leases have the same names as in the output of `holdfast lease list`. */
export function leaseName(id: string): string {
  return BigInt(id).toString(16).padStart(16, "0");
}
