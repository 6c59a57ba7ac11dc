// What applications import from "holdfast".
import type { ConnectOptions, Holdfast } from "@holdfast/client";

export * from "@holdfast/client/api";
export * from "@holdfast/embedded";

/**
 * Connects to a cluster through the `host:port` of any node. The client discovers the
 * other addresses.
 *
 * @throws RequestError `INVALID_ARGUMENT`; `TIMEOUT` if no node was reached; `ABORTED`;
 * `NOT_AUTHENTICATED`.
 */
export async function connect(
  addresses: string | readonly string[],
  options?: ConnectOptions,
): Promise<Holdfast> {
  // An in-memory store starts faster without gRPC.
  return (await import("@holdfast/client")).connect(addresses, options);
}
