import { codeOf, HoldfastError } from "@holdfast/base";
import type { ClusterAdmin, GrpcKeyspaces, Holdfast } from "@holdfast/client";
import { explainCompaction } from "./explain-compaction.ts";
import { endpointsOf, type GlobalOptions, timeoutOf } from "./global-options.ts";
import type { Terminal } from "./terminal.ts";

/** Connects a client for the membership, runs `work` and closes the client. */
export async function withAdmin<T>(
  terminal: Terminal,
  globals: GlobalOptions,
  work: (admin: ClusterAdmin, call: { readonly timeoutMs: number }) => Promise<T>,
): Promise<T> {
  const timeoutMs = timeoutOf(globals);
  const endpoints = endpointsOf(globals, terminal);
  // Loaded here, because `up` and `serve` start faster without it.
  const { connectAdmin } = await import("@holdfast/client");
  using admin = connectAdmin(endpoints);
  return await work(admin, { timeoutMs });
}

/**
 * Returns the leader known to the node that replied last; `undefined` if that node knows none or
 * does not respond.
 */
export async function leaderAt(
  { endpoint }: ClusterAdmin,
  call: { readonly timeoutMs: number },
): Promise<number | undefined> {
  if (endpoint === undefined) return undefined;
  const { EtcdEndpoint } = await import("@holdfast/client");
  using node = new EtcdEndpoint(endpoint);
  const status = await node.status(call);
  return status.kind === "up" && status.leaderId !== 0 ? status.leaderId : undefined;
}

/**
 * The timeout for the list of the members, in ms. Without the list, commands use the given
 * addresses.
 */
const LIST_MS = 1000;

/** Returns the client addresses of all members; `undefined` if no node accepts a session. */
export async function memberAddresses(
  endpoints: readonly string[],
  timeoutMs: number,
): Promise<readonly string[] | undefined> {
  try {
    const { connect } = await import("@holdfast/client");
    await using store = await connect(endpoints, { timeoutMs: Math.min(timeoutMs, LIST_MS) });
    return store.endpoints.length > 0 ? store.endpoints : undefined;
  } catch {
    // A node without a leader rejects a session, but may still respond to other requests.
    return undefined;
  }
}

/**
 * Returns the advertised addresses that lead to another cluster than the given ones, with the
 * reasons.
 */
export async function foreignAddresses(
  given: readonly string[],
  advertised: readonly string[],
): Promise<ReadonlyMap<string, string>> {
  const { findOtherClusters } = await import("@holdfast/client");
  return findOtherClusters(given, advertised, LIST_MS);
}

/** Connects an SDK client, runs `work` and closes the client. */
export async function withStore<T>(
  terminal: Terminal,
  globals: GlobalOptions,
  work: (store: Holdfast) => Promise<T>,
): Promise<T> {
  const timeoutMs = timeoutOf(globals);
  // Loaded here, because `up` and `serve` start faster without it.
  const { connect } = await import("@holdfast/client");
  await using store = await connect(endpointsOf(globals, terminal), {
    timeoutMs,
    callTimeoutMs: timeoutMs,
  });
  try {
    return await work(store);
  } catch (failure) {
    if (codeOf(failure) !== "COMPACTED") throw failure;
    throw await explainCompaction(failure, endpointsOf(globals, terminal));
  }
}

/** Returns a client for the keyspaces of the cluster at `endpoints`. It keeps no connection. */
export async function keyspacesAt(
  endpoints: readonly string[],
  timeoutMs: number,
): Promise<GrpcKeyspaces> {
  const { connectKeyspaces } = await import("@holdfast/client");
  return connectKeyspaces(endpoints, timeoutMs);
}

/**
 * Call this before you report a node as down. @throws the failure if it says that the node does not
 * serve the chosen keyspace
 */
export function throwIfKeyspaceRejected(failure: unknown): undefined {
  if (!(failure instanceof HoldfastError)) return;
  if (failure.code === "KEYSPACE_NOT_FOUND" || failure.code === "INVALID_KEYSPACE") throw failure;
}
