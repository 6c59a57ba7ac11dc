import { addressOf, type Endpoint, type HostAndPort, parseEndpoint } from "@holdfast/base";

/**
 * Parses `host:port` or `[ipv6]:port` with a port that others can dial; `undefined` if it is
 * neither.
 */
export function parseAddress(text: string): HostAndPort | undefined {
  const found = parseEndpoint(text);
  return found && "port" in found && found.port > 0 && found.tls === undefined ? found : undefined;
}

/**
 * Whether the host means all interfaces. A node can listen on it, but clients cannot connect to it.
 */
export function isWildcardHost(host: string): boolean {
  return host === "0.0.0.0" || /^[0:]+$/.test(host);
}

/**
 * Whether only programs on the same machine can connect to the endpoints in a list. Sends no DNS
 * query.
 */
export function isLoopbackAddress(list: string): boolean {
  return list
    .split(",")
    .map(parseEndpoint)
    .every(
      (one) =>
        one && ("path" in one || /^(localhost|::1|127(\.\d+){3})$/.test(canonicalHost(one.host))),
    );
}

/**
 * Returns a text to compare addresses: `localhost`, `127.0.0.1` and `::1` are one host. Sends no
 * DNS query.
 */
export function addressIdentity(endpoint: Endpoint): string {
  if ("path" in endpoint) return addressOf(endpoint);
  const { host, port } = endpoint;
  const name = canonicalHost(host);
  return `${name === "localhost" || name === "::1" ? "127.0.0.1" : name}:${port}`;
}

/** An IPv6 address has many spellings, and a URL has the shortest. */
function canonicalHost(host: string): string {
  return URL.parse(`http://[${host}]`)?.hostname.slice(1, -1) ?? host.toLowerCase();
}

/** Whether a machine cannot listen on both endpoints. */
export function overlap(one: Endpoint, other: Endpoint): boolean {
  const isSame = addressIdentity(one) === addressIdentity(other);
  if ("path" in one || "path" in other) return isSame;
  if (one.port === 0 || one.port !== other.port) return false;
  return isSame || isWildcardHost(one.host) || isWildcardHost(other.host);
}
