import { dirname, join } from "node:path";
import type { TlsPorts } from "@holdfast/config";

export interface CertificateFile {
  readonly certFile: string;
  readonly keyFile: string;
}

type ClientTls = NonNullable<TlsPorts["client"]>;

/**
 * The CA that clients trust: from the cluster file, or `ca.crt` next to the node's certificate if
 * clients need none.
 */
export function clientCaFile({ certFile, trustedCaFile }: ClientTls): string {
  return trustedCaFile ?? join(dirname(certFile), "ca.crt");
}

/** Where `holdfast cluster cert` creates the certificate of a client. */
export function clientFile(tls: ClientTls, name: string): CertificateFile {
  const directory = dirname(clientCaFile(tls));
  return { certFile: join(directory, `${name}.crt`), keyFile: join(directory, `${name}.key`) };
}
