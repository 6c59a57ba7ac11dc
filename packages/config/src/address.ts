/** The address of a listener. */
export interface Address {
  /** A name or an IP address, IPv6 without brackets. */
  readonly host: string;
  readonly port: number;
}

const PORT_MAX = 65_535;
const HOST_NAME = /^(?!-)[a-zA-Z0-9_.-]{1,253}$/;
const IPV6 = /^[0-9a-fA-F:.]{2,45}(%[a-zA-Z0-9_.-]{1,32})?$/;

/** Parses `host:port` or `[ipv6]:port`; `undefined` if it is neither. */
export function parseAddress(text: string): Address | undefined {
  const parts = /^(?:\[([^\]]*)\]|([^:[\]]*)):(\d{1,5})$/.exec(text);
  if (parts === null) return undefined;
  const [, ipv6, name, digits] = parts;
  const port = Number(digits);
  if (port < 1 || port > PORT_MAX) return undefined;
  if (ipv6 !== undefined) {
    return ipv6.includes(":") && IPV6.test(ipv6) ? { host: ipv6, port } : undefined;
  }
  return name !== undefined && HOST_NAME.test(name) ? { host: name, port } : undefined;
}

/** Whether the host means all interfaces. A node can listen on it, but clients cannot connect to it. */
export function isWildcardHost(host: string): boolean {
  return host === "0.0.0.0" || /^[0:]+$/.test(host);
}

/** Whether only programs on the same machine can connect to `host:port`. Sends no DNS query. */
export function isLoopbackAddress(text: string): boolean {
  return /^(localhost|::1|127(\.\d+){3})$/i.test(parseAddress(text)?.host ?? "");
}

/** Returns a text to compare addresses: `localhost`, `127.0.0.1` and `::1` are one host. Sends no DNS query. */
export function addressIdentity({ host, port }: Address): string {
  const lower = host.toLowerCase();
  return `${lower === "localhost" || lower === "::1" ? "127.0.0.1" : lower}:${port}`;
}
