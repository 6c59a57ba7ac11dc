import { toText } from "@holdfast/base";
import { DEFAULT_KEYSPACE } from "@holdfast/keyspaces";
import type { LimitName } from "@holdfast/replica";
import type { KeyspaceServices } from "./keyspace-services.ts";

/** How much of one limit a replica uses. From a share of 1 on, the limit rejects requests. */
export interface LimitInUse {
  readonly keyspace: string;
  readonly limit: LimitName;
  readonly share: number;
  /** For `user-leases`: the user with the most leases. Only root may see user names. */
  readonly user?: string;
}

/** Operators get a warning from this share of a limit on. */
export const WARNING_SHARE = 0.8;

export function limitsInUse(
  { keyspace, replica, watches }: KeyspaceServices,
  { namesUsers = false }: { readonly namesUsers?: boolean } = {},
): readonly LimitInUse[] {
  const name = keyspace?.().name ?? DEFAULT_KEYSPACE;
  const user = namesUsers ? replica.leases.topOwner() : undefined;
  return Object.entries({ ...replica.usage(), watches: watches.hub.usedShare }).map(
    ([limit, share]) => ({
      keyspace: name,
      limit: limit as LimitName,
      share,
      ...(limit === "user-leases" && user !== undefined && { user: toText(user) }),
    }),
  );
}
