export { CertificateError, CertificateFiles } from "./certificate-files.ts";
export type { CertificateUse } from "./find-problems.ts";
export { RefusalLog } from "./refusal-log.ts";
export { TlsHandshakes } from "./tls-handshakes.ts";
