import { X509Certificate } from "node:crypto";
import { isIP } from "node:net";
import type { TLSSocket } from "node:tls";
import { endpointsOf } from "@holdfast/base";
import { addressesOfName } from "@holdfast/base/node";
import type { CertificateFiles } from "@holdfast/certificates";

/** The maximum number of host names in a certificate that the node looks up. */
const LOOKED_UP_MAX = 16;
/**
 * By default, `checkHost` takes the CommonName of a certificate without DNS names for a host
 * (`x509.checkHost` in the documentation of Node.js). In a client's certificate, that is a user's
 * name. Go's `VerifyHostname` ignores it, and accepts a wildcard only as a whole label.
 */
const AS_IN_ETCD = { subject: "never", partialWildcards: false } as const;

/**
 * Returns why a certificate from a trusted CA does not identify a peer. The same CA may issue
 * client certificates.
 *
 * As in etcd, a certificate for the source address is valid too. A node must accept a leader that
 * has joined during its absence, and must tell a former member of its removal.
 *
 * @param addresses the peer addresses of the members
 */
export async function whyNoPeer(
  socket: TLSSocket,
  addresses: readonly string[],
  files: CertificateFiles,
): Promise<string | undefined> {
  // A Unix socket has no address.
  const source = socket.remoteAddress?.replace(/^::ffff:|%.*/g, "") ?? "127.0.0.1";
  const certificate = new X509Certificate(socket.getPeerCertificate().raw);
  const names = (host: string) =>
    isIP(host) ? certificate.checkIP(host) : certificate.checkHost(host, AS_IN_ETCD);
  const hosts = addresses.flatMap(endpointsOf).flatMap((one) => ("host" in one ? one.host : []));
  if ([source, ...hosts].some(names)) return undefined;
  if (!hasHosts(certificate)) {
    // If this node dials with such a certificate, its peers do too.
    const own = new X509Certificate(String(files.dialOptions.cert));
    return hasHosts(own) ? "a certificate that names no host" : undefined;
  }
  const written = certificate.subjectAltName?.match(/(?<=(^|, )DNS:)[\w.-]+/g) ?? [];
  const lookups = written.slice(0, LOOKED_UP_MAX).map(async (name) => {
    if ((await addressesOfName(name)).some(({ address }) => address === source)) return undefined;
    throw new Error(`${name} is a different host`);
  });
  return Promise.any(lookups).catch(
    () => "a certificate that matches neither a member's host nor its source address",
  );
}

function hasHosts({ subjectAltName = "" }: X509Certificate): boolean {
  return /(^|, )(DNS|IP Address):/.test(subjectAltName);
}
