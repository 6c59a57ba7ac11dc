// What applications import from "holdfast".
import type { ConnectOptions, Holdfast } from "@holdfast/client";

export * from "@holdfast/client/api";
export * from "@holdfast/embedded";

/**
 * Connects to a cluster by the address of any of its nodes, `host:port`. The client learns the
 * other addresses.
 *
 * @throws RequestError `INVALID_ARGUMENT`; `TIMEOUT` if no node was reached; `ABORTED`;
 * `NOT_AUTHENTICATED`.
 */
export async function connect(
  addresses: string | readonly string[],
  options?: ConnectOptions,
): Promise<Holdfast> {
  // A store in memory starts faster without gRPC.
  return (await import("@holdfast/client")).connect(addresses, options);
}
