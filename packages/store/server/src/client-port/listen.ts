import type { Socket } from "node:net";
import { addressOf, codeOf, type Endpoint, endpointsOf, messageOf } from "@holdfast/base";
import type { Listeners } from "@holdfast/base/node";
import { ListenError, PortTakenError } from "./listen-errors.ts";
import { findPortHolder } from "./port-holder.ts";

/**
 * Whether the connections of an address use TLS. `either`: the list has the address with and
 * without TLS.
 */
export type TlsUse = boolean | "either";

/**
 * Listens on each address in a list of endpoints.
 *
 * @param hasTls Whether an address without a scheme uses TLS.
 * @throws PortTakenError if a port is in use, ListenError for any other reason
 */
export async function listen(
  listeners: Listeners,
  list: string,
  hasTls: boolean,
  accept: (socket: Socket, tls: TlsUse) => void,
): Promise<void> {
  const uses = new Map<string, { readonly endpoint: Endpoint; readonly tls: TlsUse }>();
  for (const endpoint of endpointsOf(list)) {
    const { tls = hasTls } = endpoint;
    const earlier = uses.get(addressOf(endpoint))?.tls ?? tls;
    uses.set(addressOf(endpoint), { endpoint, tls: earlier === tls ? tls : "either" });
  }
  for (const { endpoint, tls } of uses.values()) {
    try {
      await listeners.listen(endpoint, (socket) => accept(socket, tls));
    } catch (error) {
      throw await explain(endpoint, error);
    }
  }
}

async function explain(endpoint: Endpoint, cause: unknown): Promise<Error> {
  if ("port" in endpoint && codeOf(cause) === "EADDRINUSE") {
    return new PortTakenError(endpoint.host, endpoint.port, await findPortHolder(endpoint.port));
  }
  const next =
    "path" in endpoint
      ? "choose an unused path in a directory writable by this user"
      : "check that it is a local address. If clients connect to an address other than the one the node listens on, set listen.client";
  return new ListenError(`cannot listen on ${addressOf(endpoint)}: ${messageOf(cause)}; ${next}`, {
    cause,
  });
}
