import { readFileSync } from "node:fs";
import tls from "node:tls";

/** The CA bundles of Debian and Alpine, Fedora, openSUSE, and macOS and the BSDs. */
const BUNDLES = [
  "/etc/ssl/certs/ca-certificates.crt",
  "/etc/pki/tls/certs/ca-bundle.crt",
  "/etc/ssl/ca-bundle.pem",
  "/etc/ssl/cert.pem",
];

type CaSource = (type: "default" | "system") => readonly string[];

let cached: string | undefined;

/** The CAs that the operating system trusts, and those that Node.js trusts, as PEM. */
export function systemCas(): string {
  // Node.js 22.15 added this function.
  const source = (tls as { getCACertificates?: CaSource }).getCACertificates ?? fromFiles;
  cached ??= [...new Set([...source("default"), ...source("system")])].join("\n");
  return cached;
}

function fromFiles(type: "default" | "system"): readonly string[] {
  const { NODE_EXTRA_CA_CERTS: extra, SSL_CERT_FILE: chosen } = process.env;
  if (type === "default") return [...tls.rootCertificates, ...read(extra)];
  return (chosen ? [chosen] : BUNDLES).flatMap(read).slice(0, 1);
}

/** Like Node.js and OpenSSL, this skips a file that cannot be read. */
function read(path: string | undefined): readonly string[] {
  try {
    return path ? [readFileSync(path, "utf8")] : [];
  } catch {
    return [];
  }
}
