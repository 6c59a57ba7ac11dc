import { addressOf, endpointsOf } from "@holdfast/base";
import { isLoopbackAddress } from "./address.ts";
import type { ClusterConfig } from "./cluster-config.ts";
import type { ConfigProblem } from "./config-error.ts";

export type AccessSettings = Pick<ClusterConfig, "tls" | "allowAnonymous">;

/** What an operator can do about a client port that {@link needsUsers} and has none. */
export const CLIENT_ACCESS_REMEDY =
  "set HOLDFAST_ROOT_PASSWORD or tls.client.clientCertAuth; to admit everyone, set allowAnonymous: [clients]";

/**
 * Whether a client port that listens on these endpoints may serve only while authentication is on.
 *
 * The address of a client does not count: behind a proxy, a sidecar or a published container port,
 * remote clients seem local.
 */
export function needsUsers({ tls, allowAnonymous }: AccessSettings, listen: string): boolean {
  if (allowAnonymous?.includes("clients")) return false;
  return endpointsOf(listen).some(
    (one) =>
      !isLoopbackAddress(addressOf(one)) && !(tls.client?.clientCertAuth && one.tls !== false),
  );
}

/**
 * Why a peer port must not listen on these endpoints; `undefined` if it may.
 *
 * @param acceptsClients Whether the port's CAs and names admit the certificates of clients.
 */
export function peerAccessProblem(
  { tls, allowAnonymous }: AccessSettings,
  listen: string,
  acceptsClients: boolean,
): ConfigProblem | undefined {
  if (allowAnonymous?.includes("peers") || isLoopbackAddress(listen)) return undefined;
  const problem = (expected: string, who: string): ConfigProblem => ({
    path: "tls.peer",
    line: undefined,
    expected: `${expected} (or allowAnonymous: [peers] on a trusted network)`,
    found: `that ${who} could act as a member at ${listen}, and read and change all data`,
  });
  if (tls.peer?.trustedCaFile === undefined) return problem("certificates with a CA", "anyone");
  return acceptsClients
    ? problem("a CA other than that of the clients, or allowedNames", "every client")
    : undefined;
}
