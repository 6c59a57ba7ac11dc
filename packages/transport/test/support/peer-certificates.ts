import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { silentLogger } from "@holdfast/base";
import { CertificateFiles } from "@holdfast/certificates";
import {
  createAuthority,
  type IssuedCertificate,
  issueCertificate,
} from "@holdfast/certificates/create";
import type { PeerTls } from "../../src/grpc/peer-tls.ts";

const DAY_MS = 24 * 3_600_000;
const notAfter = new Date(Date.now() + DAY_MS);

export function authorityOf(name: string): Promise<IssuedCertificate> {
  return createAuthority({ name, notAfter });
}

const authority = await authorityOf("the peers' CA");

/** Issues a certificate for a peer on this machine, which trusts the CA of all peers. */
export async function certificatesOf(
  name: string,
  {
    by = authority,
    hosts = ["127.0.0.1"],
    allowedNames,
  }: {
    readonly allowedNames?: readonly string[];
    readonly by?: IssuedCertificate;
    readonly hosts?: readonly string[];
  } = {},
): Promise<PeerTls> {
  const { certificate, key } = await issueCertificate(by, { name, hosts, notAfter });
  const directory = await mkdtemp(join(tmpdir(), "holdfast-peer-"));
  const paths = {
    certFile: join(directory, "peer.crt"),
    keyFile: join(directory, "peer.key"),
    trustedCaFile: join(directory, "ca.crt"),
  };
  await writeFile(paths.certFile, certificate);
  await writeFile(paths.keyFile, key);
  await writeFile(paths.trustedCaFile, authority.certificate);
  const files = await CertificateFiles.open(paths, { logger: silentLogger, allowedNames });
  await rm(directory, { recursive: true });
  files.close();
  return { files };
}
