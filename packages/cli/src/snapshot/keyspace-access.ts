import { codeOf } from "@holdfast/base";
import { AdminEndpoint, NodeAccess, type Placement } from "@holdfast/client";
import { endpointsOf, type GivenGlobals, timeoutOf } from "../global-options.ts";
import type { Terminal } from "../terminal.ts";
import { keyspacesAt } from "../with-client.ts";

export interface ScopeOptions extends GivenGlobals {
  /** Where the user chose the keyspace, also if it is `default`. */
  readonly keyspaceFrom?: "option" | "environment" | undefined;
}

/** What a command covers in the running cluster. */
export interface Scope {
  /** The one keyspace that the options, the user or the port choose. */
  readonly chosen: string | undefined;
  /** `undefined` if the cluster has only `default`, does not respond, or refuses a tenant. */
  readonly placement: Placement | undefined;
}

export async function askScope(terminal: Terminal, options: ScopeOptions): Promise<Scope> {
  const endpoints = endpointsOf(options, terminal);
  const timeoutMs = timeoutOf(options);
  const given = options.keyspace ?? (options.keyspaceFrom && "default");
  const nodes = given === undefined ? endpoints.map((address) => new AdminEndpoint(address)) : [];
  const node = await Promise.any(nodes.map((each) => each.describe({ timeoutMs }))).catch(
    () => undefined,
  );
  for (const each of nodes) each[Symbol.dispose]();
  const chosen = given ?? node?.keyspace;
  if (chosen === undefined && !node?.hasKeyspaces) return { chosen, placement: undefined };
  const asked = (await keyspacesAt(endpoints, timeoutMs)).placement();
  return { chosen, placement: await (chosen === undefined ? asked : asked.catch(() => undefined)) };
}

/**
 * Runs `work` in a keyspace as the cluster's root, or else as a user of that keyspace.
 *
 * @param keyspace `undefined`: the one that the process uses anyway
 */
export async function inKeyspace<Result>(
  keyspace: string | undefined,
  { placement }: Scope,
  endpoint: string,
  work: (access: NodeAccess) => Promise<Result>,
): Promise<Result> {
  // Only the cluster's root gets the placement.
  if (placement !== undefined && keyspace !== undefined && keyspace !== "default") {
    const cluster = new NodeAccess({ keyspace: "default" });
    const login = await cluster.forHttp(endpoint).catch(() => undefined);
    const token = login?.headers.authorization;
    try {
      if (token !== undefined) return await work(new NodeAccess({ keyspace, token }));
    } catch (failure) {
      if (!isRefusal(failure)) throw failure;
    }
  }
  return work(new NodeAccess({ keyspace }));
}

export function isRefusal(failure: unknown): boolean {
  return ["NOT_AUTHENTICATED", "PERMISSION_DENIED"].includes(codeOf(failure));
}
