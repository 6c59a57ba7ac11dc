import { readFileSync } from "node:fs";
import {
  checkServerIdentity,
  createSecureContext,
  type SecureContext,
  type SecureContextOptions,
} from "node:tls";
import { type ChannelCredentials, type ClientOptions, credentials } from "@grpc/grpc-js";
import { messageOf } from "@holdfast/protocol/runtime";
import { BYTES, checkFields, type Fields, isRecord, rule, TEXT } from "../core/base/fields.ts";
import { invalidArgument } from "../core/base/request-error.ts";
import { checkKeyspaceName } from "../core/cluster/keyspaces.ts";
import type { AccessOptions, ClientTls } from "../core/connection/access-options.ts";
import { parseConnectionString } from "../core/connection/connection-string.ts";
import { ipAddressOf } from "./channel-options.ts";
import { clientArguments, sending } from "./client-arguments.ts";
import { KEYSPACE_HEADER } from "./keyspace-metadata.ts";
import { Login } from "./login.ts";
import { systemCas } from "./system-cas.ts";

const CLIENT_NAME_HEADER = "holdfast-client-name";

export const ACCESS_FIELDS: Fields<AccessOptions> = {
  user: TEXT,
  password: TEXT,
  token: rule(
    "text or a function",
    (value) => typeof value === "string" || typeof value === "function",
  ),
  tls: rule(
    "an object, a function, true or false",
    (value) => isRecord(value) || typeof value === "function" || typeof value === "boolean",
  ),
  keyspace: rule("text or false", (value) => typeof value === "string" || value === false),
  clientName: rule(
    '1 to 64 printable ASCII characters without spaces, such as "billing-7"',
    (value) => typeof value === "string" && /^[!-~]{1,64}$/.test(value),
  ),
};
const TLS_FIELDS: Fields<ClientTls> = { ca: BYTES, cert: BYTES, key: BYTES };

type TlsSource = Exclude<AccessOptions["tls"], true>;

/**
 * Completes the options with the settings in a connection string.
 *
 * @throws RequestError `INVALID_ARGUMENT`
 */
export function readConnectionString(
  endpoints: string | readonly string[],
  options: AccessOptions,
  addressesMax?: number,
): { readonly addresses: readonly string[]; readonly access: AccessOptions } {
  const url = parseConnectionString(endpoints, addressesMax);
  if (url.usesTls && options.tls === false)
    throw invalidArgument(
      "`tls: false` contradicts the https:// URL; use http://, or omit the option",
    );
  const {
    tls = url.usesTls || undefined,
    keyspace = url.keyspace,
    user,
    token,
    clientName,
  } = options;
  // The URL's password belongs to the URL's user.
  const hasOtherLogin = token !== undefined || (user ?? url.user) !== url.user;
  const login = hasOtherLogin
    ? { user, password: options.password, token }
    : { user: url.user, password: options.password ?? url.password };
  return {
    addresses: url.addresses,
    access: { ...login, tls, keyspace, clientName } as AccessOptions,
  };
}

export interface HttpAccess {
  /** `undefined`: no TLS. */
  readonly tls: SecureContextOptions | undefined;
  readonly headers: { readonly authorization?: string; readonly "holdfast-keyspace"?: string };
}

/** Creates the credentials of connections, and logs in. */
export class NodeAccess {
  readonly logIn: Login;
  readonly keyspace: string | undefined;
  readonly #clientName: string | undefined;
  readonly #tls: TlsSource;
  #context: SecureContext | undefined;

  /**
   * @throws RequestError INVALID_ARGUMENT for invalid certificates, or a user without a password;
   * INVALID_KEYSPACE
   */
  constructor({
    tls: given = requiresTls(process.env) || filesIn(process.env, false),
    keyspace = environmentKeyspace(process.env),
    clientName,
    ...user
  }: AccessOptions = {}) {
    if (keyspace !== false) checkKeyspaceName(keyspace);
    this.keyspace = keyspace || undefined;
    const tls = given === true ? (filesIn(process.env, true) ?? { ca: systemCas() }) : given;
    this.#clientName = clientName;
    this.#tls = tls;
    this.logIn = new Login(user, this.keyspace);
    try {
      this.#context = create(tls);
    } catch (error) {
      throw invalidArgument(`the certificates cannot be used: ${messageOf(error)}`);
    }
  }

  /** The credentials and the options for a client of the node at `address`. */
  to(address: string): readonly [string, ChannelCredentials, ClientOptions] {
    const credentials = this.#newCredentials(address);
    const interceptors = this.logIn.interceptors(address, credentials);
    return clientArguments(address, credentials, [
      ...sending(KEYSPACE_HEADER, this.keyspace),
      ...sending(CLIENT_NAME_HEADER, this.#clientName),
      ...interceptors,
    ]);
  }

  /** The certificates and the headers for HTTP requests to the node at `address`. */
  async forHttp(address: string): Promise<HttpAccess> {
    const token = await this.logIn.tokenFor(address, this.#newCredentials(address));
    const headers = {
      ...(token !== "" && { authorization: token }),
      ...(this.keyspace !== undefined && { [KEYSPACE_HEADER]: this.keyspace }),
    };
    const tls = typeof this.#tls === "function" ? this.#tls() : this.#tls;
    return { tls: tls ? tlsOptions(tls) : undefined, headers };
  }

  /** The credentials for a new connection. */
  #newCredentials(address: string): ChannelCredentials {
    if (typeof this.#tls === "function") {
      try {
        this.#context = create(this.#tls);
      } catch {
        // While the files are being replaced they may not match, and the old certificates may
        // still be valid.
      }
    }
    if (this.#context === undefined) return credentials.createInsecure();
    const ip = ipAddressOf(address);
    // Otherwise grpc-js would compare the certificate with the server name of `channelOptions`.
    return credentials.createFromSecureContext(
      this.#context,
      ip === undefined
        ? {}
        : { checkServerIdentity: (_name, certificate) => checkServerIdentity(ip, certificate) },
    );
  }
}

function create(tls: TlsSource): SecureContext | undefined {
  if (!tls) return undefined;
  const given = typeof tls === "function" ? tls() : tls;
  checkFields("tls", given, TLS_FIELDS);
  const { ca, key, cert } = given;
  if ((cert === undefined) !== (key === undefined))
    throw new Error("specify both cert and key, or neither");
  checkPem("ca", ca, "CERTIFICATE");
  checkPem("cert", cert, "CERTIFICATE");
  checkPem("key", key, "PRIVATE KEY");
  return createSecureContext(tlsOptions({ ca, key, cert }));
}

/** Node.js ignores a `ca` that is not PEM. The error omits the text, which may be a key. */
function checkPem(field: keyof ClientTls, pem: ClientTls["ca"], label: string): void {
  const begin = new RegExp(`-----BEGIN [A-Z\\d ]*${label}-----[ \\t\\r]*\\n`);
  if (pem === undefined || begin.test(Buffer.from(pem).toString())) return;
  throw new Error(
    `${field} is not in PEM format: it has no line "-----BEGIN ${label}-----"; the tls option takes a file's content, such as readFileSync(path), not its path`,
  );
}

function tlsOptions(tls: ClientTls): SecureContextOptions {
  const [ca, cert, key] = [tls.ca, tls.cert, tls.key].map((pem) =>
    pem === undefined ? undefined : Buffer.from(pem),
  );
  return { ca, cert, key, allowPartialTrustChain: ca !== undefined };
}

/** A value such as `1` must not silently mean plain text. */
function requiresTls({ HOLDFAST_TLS: text }: NodeJS.ProcessEnv): boolean {
  if (/^(true|false|)$/i.test(text ?? "")) return text?.toLowerCase() === "true";
  throw invalidArgument(`HOLDFAST_TLS must be true or false, found ${JSON.stringify(text)}`);
}

/** An empty name must not select the data of `default`. */
function environmentKeyspace({ HOLDFAST_KEYSPACE: name }: NodeJS.ProcessEnv): string | false {
  if (name !== "") return name ?? false;
  throw invalidArgument("HOLDFAST_KEYSPACE is empty: set it to a keyspace name, or to default");
}

function filesIn(env: NodeJS.ProcessEnv, trustsSystem: boolean): (() => ClientTls) | undefined {
  const { HOLDFAST_CACERT: ca, HOLDFAST_CERT: cert, HOLDFAST_KEY: key } = env;
  if (!ca && !cert && !key) return undefined;
  const read = (path: string | undefined) => (path ? readFileSync(path) : undefined);
  return () => ({
    ca: read(ca) ?? (trustsSystem ? systemCas() : undefined),
    cert: read(cert),
    key: read(key),
  });
}
