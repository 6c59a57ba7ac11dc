/** The client's credentials, for clusters with authentication. */
export type LoginOptions = {
  /**
   * The user name. The client logs in with `password`, and again before its token expires.
   *
   * @default the environment variable HOLDFAST_USER
   */
  readonly user?: string | undefined;
  /** @default the environment variable HOLDFAST_PASSWORD */
  readonly password?: string | undefined;
  /**
   * A token, or a function that returns one for each call and each stream, instead of a user and a
   * password.
   */
  readonly token?: string | (() => string | Promise<string>) | undefined;
} & ({ readonly token?: undefined } | { readonly user?: undefined; readonly password?: undefined });

/** Certificates and keys as PEM: the contents of the files, not their paths. */
export interface ClientTls {
  /**
   * The CAs that the client trusts. An intermediate CA counts without its root.
   *
   * @default the CAs that Node.js trusts
   */
  readonly ca?: string | Uint8Array | undefined;
  /** The client certificate, for nodes with `clientCertAuth`. */
  readonly cert?: string | Uint8Array | undefined;
  /** The private key of `cert`. */
  readonly key?: string | Uint8Array | undefined;
}

/** A client's TLS settings and credentials. */
export type AccessOptions = LoginOptions & {
  /**
   * Connects with TLS. If this is a function, the client calls it for each new connection, so it
   * can return renewed certificates. `true`: with the files of the environment, or else the
   * system's CAs. `false`: without TLS, overriding the environment.
   *
   * @default the files that the environment variables HOLDFAST_CACERT, HOLDFAST_CERT and
   * HOLDFAST_KEY name; `true` for an `https://` URL or with HOLDFAST_TLS=true; otherwise no TLS
   */
  readonly tls?: ClientTls | (() => ClientTls) | boolean | undefined;
  /**
   * The keyspace that the client uses. `false` selects none, overriding the environment.
   *
   * @default the environment variable HOLDFAST_KEYSPACE; without it the keyspace to which the user
   * is bound, or `default`
   */
  readonly keyspace?: string | false | undefined;
  /**
   * Identifies this client in `holdfast cluster top`, the console and the slow-request log: 1 to 64
   * printable ASCII characters without spaces, such as `billing-7`.
   *
   * @default none: only the user and the address identify the client
   */
  readonly clientName?: string | undefined;
};
