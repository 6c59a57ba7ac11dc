/** A TCP port. A server that listens on port 0 gets a free one. */
export interface HostAndPort {
  /** A name or an IP address, IPv6 without brackets. */
  readonly host: string;
  readonly port: number;
}

/**
 * A TCP port or a Unix socket. `tls` is what the scheme of its URL says, and absent for a plain
 * `host:port`.
 */
export type Endpoint = (HostAndPort | { readonly path: string }) & { readonly tls?: boolean };

/** The longest list of endpoints that a node advertises for one port, in characters. */
export const ENDPOINTS_LENGTH_MAX = 2048;

const PORT_MAX = 65_535;
const TCP = /^(?:http(s?):\/\/)?(?:\[([^\]]*)\]|([^:[\]]*)):(\d{1,5})$/i;
/** The system cuts off longer paths. */
const UNIX = /^unix(s?):(?:\/\/|(?!\/\/))([!-+\--~]{1,107})$/i;
const HOST_NAME = /^(?!-)[a-zA-Z0-9_.-]{1,253}$/;
const IPV6 = /^(?=.*:)[0-9a-fA-F:.]{2,45}(%[a-zA-Z0-9_.-]{1,32})?$/;

/**
 * Parses `host:port`, `[ipv6]:port`, or a URL with the scheme `http`, `https`, `unix` or `unixs`;
 * otherwise `undefined`.
 */
export function parseEndpoint(text: string): Endpoint | undefined {
  const [, secure, ipv6, name = "", digits] = TCP.exec(text) ?? [];
  const port = Number(digits);
  if (port <= PORT_MAX && (ipv6 === undefined ? HOST_NAME.test(name) : IPV6.test(ipv6))) {
    return { host: ipv6 ?? name, port, ...(secure !== undefined && { tls: secure !== "" }) };
  }
  const [, secureSocket, path] = UNIX.exec(text) ?? [];
  return path === undefined ? undefined : { path, tls: secureSocket !== "" };
}

/** Returns the endpoints in a checked list, which separates them by commas. */
export function endpointsOf(list: string): readonly Endpoint[] {
  return list.split(",").flatMap((text) => parseEndpoint(text) ?? []);
}

/** Returns `host:port` or `unix://path`: where the endpoint is, whether or not it uses TLS. */
export function addressOf(endpoint: Endpoint): string {
  if ("path" in endpoint) return `unix://${endpoint.path}`;
  const { host, port } = endpoint;
  return host.includes(":") ? `[${host}]:${port}` : `${host}:${port}`;
}

/** Returns a list of addresses in one order, so that equal sets have equal texts. */
export function addressList(endpoints: readonly Endpoint[]): string {
  return [...new Set(endpoints.map(addressOf))].sort().join(",");
}

export function urlOf(endpoint: Endpoint, tls: boolean): string {
  const secure = tls ? "s" : "";
  return "path" in endpoint
    ? `unix${secure}://${endpoint.path}`
    : `http${secure}://${addressOf(endpoint)}`;
}

/**
 * Returns the first `host:port` in a list, for clients that take one address of each node; the list
 * itself if it has none.
 */
export function mainAddress(list: string): string {
  const first = endpointsOf(list).find((endpoint) => "host" in endpoint);
  return first === undefined ? list : addressOf(first);
}
