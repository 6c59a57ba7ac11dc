// Keys are copied without the users and roles that protected them.
import { endpointsOf, type GlobalOptions, timeoutOf } from "./global-options.ts";
import type { Terminal } from "./terminal.ts";
import { UsageError } from "./usage-error.ts";

export interface AnonymousOption {
  readonly allowAnonymous?: boolean | undefined;
}

/** Whether a keyspace, by default the chosen one, has authentication. */
export async function hasAuthentication(
  terminal: Terminal,
  options: GlobalOptions,
  keyspace?: string,
): Promise<boolean> {
  const { AuthEndpoint, NodeAccess, RequestError } = await import("@holdfast/client");
  let lastFailure: unknown;
  for (const address of endpointsOf(options, terminal)) {
    using node = new AuthEndpoint(address, new NodeAccess({ keyspace }));
    try {
      return (await node.status({ timeoutMs: timeoutOf(options) })).enabled;
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      if (error.code === "PERMISSION_DENIED" || error.code === "NOT_AUTHENTICATED") return true;
      lastFailure = error;
    }
  }
  throw lastFailure;
}

/** @param protection such as "the source requires a login" */
export function openClusterError(protection: string): UsageError {
  return new UsageError(
    `${protection}, but this cluster has no authentication, so anyone could read the keys; run holdfast auth enable first, or add --allow-anonymous`,
  );
}
