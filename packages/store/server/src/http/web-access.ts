import type { IncomingMessage } from "node:http";
import { TLSSocket } from "node:tls";
import { addressOf, endpointsOf, type Logger } from "@holdfast/base";
import { RejectionLog } from "@holdfast/certificates";
import type { ClusterConfig } from "@holdfast/config";
import type { ReplicaApi } from "@holdfast/replica";

/** Returns the current settings of the cluster file. */
export type WebSettings = () => Pick<ClusterConfig, "http" | "nodes">;

const FOREIGN_ORIGIN =
  "cross-origin request from a page other than the cluster console. To allow the page, add its origin to http.allowedOrigins in the cluster file";
const FOREIGN_HOST =
  "is an unknown name, and authentication is disabled. Use an IP address, or add the name to http.allowedHosts in the cluster file";
/** The longest DNS name. */
const HOST_NAME_CHARS_MAX = 253;

/** Hosts that a browser does not look up in DNS. */
const LITERAL_HOST = /^(localhost|\d+\.\d+\.\d+\.\d+|\[[^\]]+\])$/;
const LOOPBACK_HOST = /^(localhost|127\.\d+\.\d+\.\d+|\[::1\])$/;

/**
 * Keeps foreign web pages away from the cluster. A page can send requests to every address that its
 * browser reaches.
 *
 * The browser names the page in `Origin`. But the owner of a page can also point its name at the
 * node (DNS rebinding). The page then looks like the console, and only `Host` shows the foreign
 * name.
 */
export class WebAccess {
  readonly #replica: () => Pick<ReplicaApi, "status" | "auth">;
  readonly #rejections: RejectionLog;
  readonly #settings: WebSettings;

  constructor(
    replica: () => Pick<ReplicaApi, "status" | "auth">,
    logger: Logger,
    settings: WebSettings = () => ({ nodes: [] }),
  ) {
    this.#replica = replica;
    this.#rejections = new RejectionLog(logger);
    this.#settings = settings;
  }

  /**
   * Returns and logs why the node rejects the `Origin` of a request; `undefined` if the node
   * accepts it.
   */
  checkOrigin(request: IncomingMessage): string | undefined {
    const { origin } = request.headers;
    const isAllowed =
      origin === undefined ||
      allows(this.#settings().http?.allowedOrigins, origin) ||
      this.isFromConsole(request);
    return isAllowed ? undefined : this.#reject(request, FOREIGN_ORIGIN);
  }

  /**
   * Returns and logs why the node rejects the `Host` of a request; `undefined` if the node accepts
   * it.
   */
  checkHost(request: IncomingMessage): string | undefined {
    const { headers, socket } = request;
    // Browsers always send the header. With authentication, a foreign page has no token.
    if (!headers.host || this.#replica().auth?.isEnabled === true) return undefined;
    const name = hostNameOf(headers.host);
    const isAllowed =
      LITERAL_HOST.test(name) ||
      allows(this.#settings().http?.allowedHosts, name) ||
      this.#nodeAddresses().some((address) => hostNameOf(address) === name) ||
      (socket instanceof TLSSocket && isInCertificate(socket, name));
    if (isAllowed) return undefined;
    // The log keeps a counter for each reason, so only the response has the name.
    this.#reject(request, `the Host header ${FOREIGN_HOST}`);
    const shown = name.slice(0, HOST_NAME_CHARS_MAX).replace(/[^\w.-]/g, "?");
    return `the Host header (${shown}) ${FOREIGN_HOST}`;
  }

  /**
   * Whether a node of this cluster has served the page that sends the request. Relies on
   * {@link checkHost}.
   */
  isFromConsole({ headers: { origin = "", host }, socket }: IncomingMessage): boolean {
    if (!URL.canParse(origin)) return false;
    const page = new URL(origin);
    const isSecurePage = page.protocol === "https:";
    // The opposite is possible, behind a proxy that ends TLS.
    if (socket instanceof TLSSocket && !isSecurePage) return false;
    if (page.host === host?.toLowerCase()) return true;
    const name = hostNameOf(page.host);
    const port = page.port || (isSecurePage ? "443" : "80");
    const isAlias = LOOPBACK_HOST.test(name) || this.#settings().http?.allowedHosts?.includes(name);
    return this.#nodeAddresses().some(
      (address) => address.endsWith(`:${port}`) && (isAlias || hostNameOf(address) === name),
    );
  }

  /** A new node knows no members yet, and the cluster file lacks the members that joined later. */
  #nodeAddresses(): readonly string[] {
    return [
      ...this.#settings().nodes.map(({ client }) => client),
      ...this.#replica()
        .status()
        .membership.profiles.map(({ clientAddress }) => clientAddress),
    ].flatMap((list) => endpointsOf(list).map(addressOf));
  }

  #reject({ socket }: IncomingMessage, reason: string): string {
    this.#rejections.add(socket.remoteAddress, reason);
    return reason;
  }
}

function allows(list: readonly string[] | undefined, value: string): boolean {
  return list !== undefined && (list.includes(value) || list.includes("*"));
}

/** Removes the port, and the final dot of a fully qualified name. */
function hostNameOf(address: string): string {
  return address.toLowerCase().replace(/\.?(:\d{1,5})?$/, "");
}

function isInCertificate(socket: TLSSocket, name: string): boolean {
  // OpenSSL takes a leading dot as a wildcard.
  return /^\w/.test(name) && socket.getX509Certificate()?.checkHost(name) !== undefined;
}
