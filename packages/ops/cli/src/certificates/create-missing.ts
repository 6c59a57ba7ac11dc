import { X509Certificate } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { dirname } from "node:path";
import { checkServerIdentity } from "node:tls";
import { endpointsOf, messageOf } from "@holdfast/base";
import { makeDirectoryDurably, writeFileDurably } from "@holdfast/base/node";
import {
  type CertificateRequest,
  createAuthority,
  type IssuedCertificate,
  issueCertificate,
} from "@holdfast/certificates/create";
import type { ClusterConfig } from "@holdfast/config";
import { UsageError } from "../usage-error.ts";
import { type CertificateFile, clientCaFile, clientFile } from "./client-file.ts";

const LOCAL_HOSTS = ["localhost", "127.0.0.1", "::1"];
const DAY_MS = 24 * 3_600_000;
/**
 * A new CA outlasts its first certificates by this time, because a renewed certificate is valid
 * only as long as its CA.
 */
const CA_EXTRA_DAYS = 3650;

/**
 * Creates the certificates that a cluster file names and that do not exist, and those of clients.
 * The key of a new CA is next to its certificate.
 *
 * @returns the paths of the new certificates
 * @throws UsageError if only the certificate or only its key exists: this function never replaces a
 * file
 */
export async function createMissing(
  config: ClusterConfig,
  { clients, days }: { readonly clients: readonly string[]; readonly days: number },
): Promise<readonly string[]> {
  const { nodes, cluster, tls } = config;
  const notAfter = new Date(Date.now() + days * DAY_MS);
  const created: string[] = [];
  const write = async (file: CertificateFile, issued: IssuedCertificate) => {
    await save(file, issued);
    created.push(file.certFile);
  };
  const issue = async (
    file: CertificateFile,
    caFile: string,
    request: Pick<CertificateRequest, "name" | "hosts">,
  ) => {
    if (exist(file)) return;
    const ca = { certFile: caFile, keyFile: `${caFile.replace(/\.[^./]*$/, "")}.key` };
    if (!existsSync(caFile) && !exist(ca)) {
      const caEnds = new Date(notAfter.getTime() + CA_EXTRA_DAYS * DAY_MS);
      await write(ca, await createAuthority({ name: `CA of ${cluster}`, notAfter: caEnds }));
    }
    await write(file, await issueCertificate(await read(ca), { ...request, notAfter }));
  };
  const hostsOf = (port: "client" | "peer") =>
    withLocalHosts(nodes.flatMap((node) => hostsIn(node[port])));

  if (tls.client !== undefined) {
    const caFile = clientCaFile(tls.client);
    await issue(tls.client, caFile, { name: "node", hosts: hostsOf("client") });
    for (const name of clients) await issue(clientFile(tls.client, name), caFile, { name });
  }
  if (tls.peer?.trustedCaFile !== undefined) {
    await issue(tls.peer, tls.peer.trustedCaFile, { name: "node", hosts: hostsOf("peer") });
  }
  return created;
}

/**
 * Says which existing certificates of the ports do not fit the cluster file, because
 * {@link createMissing} keeps them.
 */
export function unusableCertificates({ nodes, tls }: ClusterConfig): readonly string[] {
  return (["client", "peer"] as const).flatMap((port) => {
    const { certFile, trustedCaFile } = tls[port] ?? {};
    if (certFile === undefined || !existsSync(certFile)) return [];
    const replace = "move it and its key aside, then rerun this command";
    if (trustedCaFile !== undefined && !existsSync(trustedCaFile)) {
      return `${certFile} exists, but its CA ${trustedCaFile} does not: restore the CA. Otherwise ${replace}`;
    }
    const names = readCertificate(certFile).toLegacyObject();
    const lacking = nodes
      .flatMap((node) => hostsIn(node[port]))
      .find((host) => checkServerIdentity(host, names) !== undefined);
    return lacking === undefined ? [] : `${certFile} is missing the host ${lacking}: ${replace}`;
  });
}

function readCertificate(path: string): X509Certificate {
  try {
    return new X509Certificate(readFileSync(path));
  } catch (cause) {
    throw new UsageError(`cannot read the certificate ${path}: ${messageOf(cause)}`, { cause });
  }
}

/**
 * Creates a certificate that nobody trusts, unless a valid one exists. It encrypts connections and
 * proves nothing.
 */
export async function createUntrusted(
  file: CertificateFile,
  endpoints: string,
  days: number,
): Promise<void> {
  const old = await readFile(file.certFile).catch(() => undefined);
  if (old?.length && Date.parse(new X509Certificate(old).validTo) > Date.now()) return;
  const notAfter = new Date(Date.now() + days * DAY_MS);
  const authority = await createAuthority({ name: "untrusted CA", notAfter });
  await save(
    file,
    await issueCertificate(authority, {
      name: "node",
      hosts: withLocalHosts(hostsIn(endpoints)),
      notAfter,
    }),
  );
}

function hostsIn(endpoints: string): readonly string[] {
  return endpointsOf(endpoints).flatMap((one) => ("host" in one ? one.host : []));
}

function withLocalHosts(hosts: readonly string[]): readonly string[] {
  return [...new Set([...LOCAL_HOSTS, ...hosts])];
}

async function save(
  { certFile, keyFile }: CertificateFile,
  issued: IssuedCertificate,
): Promise<void> {
  await makeDirectoryDurably(dirname(certFile));
  await makeDirectoryDurably(dirname(keyFile));
  await writeFileDurably(keyFile, issued.key, 0o600);
  await writeFileDurably(certFile, issued.certificate);
}

/** @throws UsageError if only one of the files exists */
function exist({ certFile, keyFile }: CertificateFile): boolean {
  const [found, missing] = existsSync(certFile) ? [certFile, keyFile] : [keyFile, certFile];
  if (!existsSync(found)) return false;
  if (existsSync(missing)) return true;
  throw new UsageError(
    `${found} exists, but ${missing} does not: restore it, or move the other file aside`,
  );
}

async function read({ certFile, keyFile }: CertificateFile): Promise<IssuedCertificate> {
  try {
    return { certificate: await readFile(certFile, "utf8"), key: await readFile(keyFile, "utf8") };
  } catch (cause) {
    throw new UsageError(`signing certificates requires the CA key: ${messageOf(cause)}`, {
      cause,
    });
  }
}
