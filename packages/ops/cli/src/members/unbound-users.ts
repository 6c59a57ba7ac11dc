import { messageOf, SEVENTH_LEVEL } from "@holdfast/base";
import type { AccessOptions, NodeDescription } from "@holdfast/client";
import type { ClusterConfig } from "@holdfast/config";

/** Earlier builds accept a certificate or a JWT in every keyspace with a user of that name. */
export function acceptsUnboundNames({ featureLevel = 0 }: NodeDescription): boolean {
  return featureLevel < SEVENTH_LEVEL;
}

export const BINDING_REMEDY =
  "bind the names that use a certificate or a JWT with holdfast keyspace update KEYSPACE --users ALL_ITS_NAMES. Do not bind a name that is also in other keyspaces: that cuts off its users there at once. Give those users different names, or list the name in sharedUsers. That list replaces the default [root], and 0.6.0 rejects a file with it, so add it only together with the new version";

/** The users of one keyspace whom an upgrade may lock out. */
export interface Lockout {
  readonly text: string;
  /** The users have no password, and so no other way to log in. */
  readonly isCertain: boolean;
}

/** Whether certificates or JWTs name users. */
export function hasExternalUsers({ jwt, tls: { client } }: ClusterConfig): boolean {
  return (
    jwt !== undefined || (client?.clientCertAuth === true && client.certificateUsers !== false)
  );
}

/**
 * Finds the users of named keyspaces whose certificates and JWTs a node of an earlier version
 * accepts, and this version would deny. Only a keyspace's own root may list its users, so this
 * reads them from the start of a snapshot, which the cluster's root may take.
 *
 * @throws RequestError if the node does not list the keyspaces
 */
export async function findLockouts(
  { sharedUsers }: ClusterConfig,
  endpoint: string,
  { timeoutMs, access = {} }: { readonly timeoutMs: number; readonly access?: AccessOptions },
): Promise<readonly Lockout[]> {
  const { EtcdEndpoint, GrpcKeyspaces, inKeyspace, NodeAccess } = await import("@holdfast/client");
  const { readUsers } = await import("@holdfast/backup");
  const { isValidIn } = await import("@holdfast/config");
  const ofCluster = new NodeAccess({ ...access, keyspace: false });
  const nodes = { addresses: () => [endpoint] };
  const placement = await new GrpcKeyspaces(nodes, timeoutMs, ofCluster).placement();
  const { keyspaces, absent = [] } = placement;
  const bindings = new Map(
    [...keyspaces, ...absent].flatMap(({ name, users = [] }) => users.map((user) => [user, name])),
  );
  const usersOf = (keyspace: string) =>
    inKeyspace(keyspace, { chosen: undefined, placement, access }, endpoint, async (within) => {
      using node = new EtcdEndpoint(endpoint, within);
      return await readUsers(keyspace, node.snapshot(AbortSignal.timeout(timeoutMs)));
    });
  const lockouts: Lockout[] = [];
  const usersIn = new Map<string, Awaited<ReturnType<typeof usersOf>>>();
  const report = (keyspace: string, text: string, isCertain = false) =>
    lockouts.push({ text: `keyspace ${keyspace}: ${text}`, isCertain });
  const named = keyspaces.map(({ name }) => name);
  // The users of `default` keep their access, unless the remedy binds their names elsewhere.
  for (const keyspace of ["default", ...named]) {
    await usersOf(keyspace).then(
      (users) => usersIn.set(keyspace, users),
      (failure: unknown) =>
        report(keyspace, `cannot check for unbound users: ${messageOf(failure)}`),
    );
  }
  const describe = (user: string, keyspace: string): string => {
    const others = [...usersIn]
      .filter(([other, users]) => other !== keyspace && users.some(({ name }) => name === user))
      .map(([other]) => other);
    return JSON.stringify(user) + (others.length > 0 ? ` (also in ${others.join(", ")})` : "");
  };
  for (const keyspace of named) {
    // A name that is bound to another keyspace was already denied.
    const denied = (usersIn.get(keyspace) ?? []).filter(
      ({ name }) =>
        !bindings.has(name) && !isValidIn(keyspace, name, { boundTo: undefined, sharedUsers }),
    );
    for (const [hasPassword, group] of Map.groupBy(denied, (user) => user.hasPassword)) {
      const effect = hasPassword ? "could log in only with their passwords" : "would be locked out";
      const names = group.map(({ name }) => describe(name, keyspace)).join(", ");
      report(keyspace, `these unbound users ${effect}: ${names}`, !hasPassword);
    }
  }
  return lockouts;
}
