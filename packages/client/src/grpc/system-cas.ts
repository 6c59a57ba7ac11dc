import tls from "node:tls";

/** The CAs that the operating system trusts, and those that Node.js trusts, as PEM. */
export function systemCas(): string {
  const all = [...tls.getCACertificates("default"), ...tls.getCACertificates("system")];
  return [...new Set(all)].join("\n");
}
