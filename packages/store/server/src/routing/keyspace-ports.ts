import { addressOf, endpointsOf, mainAddress, urlOf } from "@holdfast/base";
import { StreamCall } from "@holdfast/grpc-http2";
import type { SessionReply, WireAdminMember, WireMember } from "@holdfast/protocol";
import type { ClientEdgeDeps } from "../client-services.ts";
import type { Respond, RoutedCall } from "./routed-call.ts";

/** Returns the TCP endpoints in a list with another port. */
export function onPort(list: string, port: number): string {
  return endpointsOf(list)
    .flatMap((one) => ("host" in one ? { ...one, port } : []))
    .map((one) => (one.tls === undefined ? addressOf(one) : urlOf(one, one.tls)))
    .join(",");
}

/**
 * Replaces the client addresses in the responses to a call that came through a keyspace's own port.
 * The client sends no choice, so a shared port would lead it to `default`. A member without such a
 * port gets the address that the client used.
 */
export function showKeyspacePorts(
  call: RoutedCall,
  respond: Respond,
  { node: { keyspaces }, settings, certificates }: ClientEdgeDeps,
): Respond {
  const { keyspace = "", keyspacePort = "" } = call;
  const endpointsFor = (shared: string | undefined = "", fallback = keyspacePort): string => {
    const node = keyspaces
      .nodes()
      .find(({ clientAddress }) => mainAddress(clientAddress) === mainAddress(shared));
    const port = settings?.().nodes.find(({ id }) => id === node?.name)?.keyspacePorts?.[keyspace];
    return node !== undefined && typeof port === "number"
      ? onPort(node.clientAddress, port)
      : fallback;
  };
  const addressFor = (shared = ""): string => shared && mainAddress(endpointsFor(shared));
  if (call instanceof StreamCall) {
    const write = call._write.bind(call);
    call._write = (reply: SessionReply, ...others) => {
      const { started } = reply;
      if (!started) return write(reply, ...others);
      const endpoints = started.endpoints?.map(addressFor);
      write(
        {
          started: {
            ...started,
            endpoints,
            leader_endpoint: addressFor(started.leader_endpoint),
            degraded_endpoints: started.degraded_endpoints?.flatMap(
              (one) => mainAddress(endpointsFor(one, "")) || [],
            ),
          },
        },
        ...others,
      );
    };
    return respond;
  }
  const shown = (member: WireMember & WireAdminMember): object => {
    const shared = member.client_address ?? member.clientURLs?.join(",");
    if (!shared) return member;
    const clientURLs = certificates.urlsOf("client", endpointsFor(shared));
    return { ...member, clientURLs, client_url: clientURLs[0], client_address: addressFor(shared) };
  };
  return (failure, response?: { readonly members?: readonly WireMember[] }) =>
    respond?.(
      failure,
      response?.members ? { ...response, members: response.members.map(shown) } : response,
    );
}
