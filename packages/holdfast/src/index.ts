// What applications import from "holdfast".
import type { ConnectOptions, Holdfast } from "@holdfast/client";

export * from "@holdfast/client/api";
export * from "@holdfast/embedded";

/**
 * Connects to a cluster through any of its nodes. The client discovers the other addresses.
 *
 * @param endpoints `HOST:PORT,…`, a URL such as
 * `https://USER:PASSWORD@HOST:PORT,HOST:PORT/KEYSPACE`, or an array of them. Default: the
 * environment variable HOLDFAST_ENDPOINTS.
 * @throws RequestError `INVALID_ARGUMENT`; `TIMEOUT` if no node was reached; `ABORTED`;
 * `NOT_AUTHENTICATED`.
 */
export async function connect(
  endpoints?: string | readonly string[],
  options?: ConnectOptions,
): Promise<Holdfast> {
  // An in-memory store starts faster without gRPC.
  return (await import("@holdfast/client")).connect(endpoints, options);
}
