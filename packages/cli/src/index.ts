// What applications import from "holdfast".
import type { ConnectOptions, Holdfast } from "@holdfast/client";

export * from "@holdfast/client/api";
export * from "@holdfast/embedded";

/** Connects to a cluster. This is `connect` of `@holdfast/client`, but it loads gRPC only when it is called. */
export async function connect(
  addresses: string | readonly string[],
  options?: ConnectOptions,
): Promise<Holdfast> {
  return (await import("@holdfast/client")).connect(addresses, options);
}
