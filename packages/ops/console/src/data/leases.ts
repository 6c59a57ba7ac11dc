import { callChosen } from "../requests.ts";

export interface Lease {
  readonly ID: string;
  /** The seconds that are left; -1 if it has just ended. */
  readonly TTL: string;
  readonly grantedTTL: string;
  /** As base64. */
  readonly keys?: readonly string[];
}

/** The leases that one call of {@link readLeases} reads, each with a request. */
export const LEASES_READ = 50;

/** Reads the leases from the position `first` on. */
export async function readLeases(
  first = 0,
): Promise<{ readonly leases: readonly Lease[]; readonly total: number }> {
  const { leases: all = [] } = await callChosen<{
    readonly leases?: readonly { readonly ID: string }[];
  }>("/v3/lease/leases", {});
  const leases = await Promise.all(
    all.slice(first, first + LEASES_READ).map(({ ID }) => readLease(ID)),
  );
  return { leases: leases.filter(isActive), total: all.length };
}

export function readLease(id: string): Promise<Lease> {
  return callChosen<Lease>("/v3/lease/timetolive", { ID: id, keys: true });
}

export function isActive({ TTL = "0" }: Lease): boolean {
  return Number(TTL) >= 0;
}

/** Leases have the same names as in the output of `holdfast lease list`. */
export function leaseName(id: string): string {
  return BigInt(id).toString(16).padStart(16, "0");
}
