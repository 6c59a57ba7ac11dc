import { CLIENT_LIMITS } from "../base/client-limits.ts";
import { invalidArgument } from "../base/request-error.ts";
import { isAddress } from "./address-book.ts";

/** What a connection string says. */
export interface ConnectionString {
  /** Distinct, and each `host:port`. */
  readonly addresses: readonly string[];
  /** Whether the scheme is `https`. */
  readonly usesTls: boolean;
  readonly user: string | undefined;
  readonly password: string | undefined;
  readonly keyspace: string | undefined;
}

const FORM =
  "expected HOST:PORT,… or a URL such as https://USER:PASSWORD@HOST:PORT,HOST:PORT/KEYSPACE";
/** The credentials end at the last `@`, so that they may contain `,`, `/` and `@`. */
const PARTS = /^(?:([a-z][a-z\d+.-]*):\/\/)?(?:([^:]*)(?::(.*))?@)?([^/@]*)(?:\/([^@]*))?$/is;
const DEFAULT_PORTS: Readonly<Record<string, number>> = { http: 80, https: 443 };

/**
 * Parses `[SCHEME://][USER[:PASSWORD]@]HOST[:PORT][,HOST[:PORT]…][/KEYSPACE]`, or several of them
 * in an array or separated by commas. Without a scheme, the port is required. Errors never contain
 * a password.
 *
 * @throws RequestError `INVALID_ARGUMENT` if the text is invalid, if its parts contradict each
 * other, or if it has no address or more than `max`.
 */
export function parseConnectionString(
  given: string | readonly string[],
  max: number = CLIENT_LIMITS.addressesMax,
): ConnectionString {
  const texts = [given].flat();
  if (texts.some((text) => typeof text !== "string"))
    throw invalidArgument('an address must be a string, such as "127.0.0.1:2379"');
  // In a mangled URL, a password may be read as a port, a host or a path.
  const mayEcho = texts.length === 1 && /^[^:@/?,]*(:\d*)?$/.test(texts.join());
  const urls = texts
    .flatMap((text) => text.split(/,(?=\s*https?:\/\/)|(?<=:\d+\/),(?!.*@)/i))
    .map((text) => parseUrl(text.trim(), mayEcho));
  const addresses = [...new Set(urls.flatMap((url) => url.addresses))];
  if (addresses.length === 0) throw invalidArgument(`no address given; ${FORM}`);
  if (addresses.length > max)
    throw invalidArgument(`${addresses.length} addresses given; the limit is ${max}`);
  const common = (field: "scheme" | "user" | "password" | "keyspace"): string | undefined => {
    const values = new Set(urls.flatMap((url) => url[field] ?? []));
    if (values.size <= 1) return [...values][0];
    throw invalidArgument(`the URLs differ in their ${field}; use one URL with several hosts`);
  };
  return {
    addresses,
    usesTls: common("scheme") === "https",
    user: common("user"),
    password: common("password"),
    keyspace: common("keyspace"),
  };
}

function parseUrl(text: string, mayEcho: boolean) {
  const [, written, user, password, hosts = "", path = ""] = PARTS.exec(text) ?? [];
  const scheme = written?.toLowerCase();
  if (scheme !== undefined && !Object.hasOwn(DEFAULT_PORTS, scheme))
    throw invalidArgument("the URL's scheme is not supported; use http:// or https://");
  const addresses = hosts
    .split(",")
    .map((host) => host.trim())
    .filter((host) => host !== "")
    .map((host, at) => {
      const lacksPort = scheme !== undefined && /^(\[.*\]|[^:]*)$/.test(host);
      const address = lacksPort ? `${host}:${DEFAULT_PORTS[scheme]}` : host;
      if (isAddress(address) && !/[?#]/.test(address)) return address;
      const which = mayEcho ? JSON.stringify(host) : `number ${at + 1}`;
      throw invalidArgument(`address ${which} is invalid; ${FORM}`);
    });
  const keyspace = path.replace(/\/$/, "");
  if (!/^[\w-]*$/.test(keyspace))
    throw invalidArgument(`a URL may end only with a keyspace name, and has no query; ${FORM}`);
  if (user === "") throw invalidArgument(`the URL has an @ but no user; ${FORM}`);
  return {
    scheme,
    addresses,
    user: decoded(user),
    password: decoded(password),
    keyspace: keyspace || undefined,
  };
}

function decoded(text: string | undefined): string | undefined {
  try {
    return text && decodeURIComponent(text);
  } catch {
    throw invalidArgument("the URL's user or password has an invalid escape; write % as %25");
  }
}
