export { CertificateError, CertificateFiles } from "./certificate-files.ts";
export type { CertificateUse } from "./find-problems.ts";
export { RejectionLog } from "./rejection-log.ts";
export { TlsHandshakes } from "./tls-handshakes.ts";
