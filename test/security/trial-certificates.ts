import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import {
  type AuthorityRequest,
  type CertificateRequest,
  createAuthority,
  type IssuedCertificate,
  issueCertificate,
} from "@holdfast/certificates/create";
import { afterAll, vi } from "vitest";

const DAY_MS = 24 * 3_600_000;

export interface CertificateFile {
  readonly certFile: string;
  readonly keyFile: string;
}

/** The certificates of a test, as files. They are deleted after the last test of the test file. */
export class TrialCertificates {
  readonly directory: string = mkdtempSync(join(tmpdir(), "holdfast-certificates-"));
  readonly caFile: string;
  readonly #authority: IssuedCertificate;

  static async create(request: Partial<AuthorityRequest> = {}): Promise<TrialCertificates> {
    const notAfter = new Date(Date.now() + 90 * DAY_MS);
    return new TrialCertificates(await createAuthority({ name: "test CA", notAfter, ...request }));
  }

  private constructor(authority: IssuedCertificate) {
    this.#authority = authority;
    this.caFile = join(this.directory, "ca.crt");
    writeFileSync(this.caFile, authority.certificate);
    afterAll(() => rmSync(this.directory, { recursive: true, force: true }));
  }

  /** Lets the SDK and the commands of this test file connect with a certificate. */
  use({ certFile, keyFile }: CertificateFile): void {
    vi.stubEnv("HOLDFAST_CACERT", this.caFile);
    vi.stubEnv("HOLDFAST_CERT", certFile).stubEnv("HOLDFAST_KEY", keyFile);
    afterAll(() => void vi.unstubAllEnvs());
  }

  /** Writes a certificate for clients and for servers on this machine. */
  async issue(
    name: string,
    { days = 60, ...request }: { readonly days?: number } & Partial<CertificateRequest> = {},
  ): Promise<CertificateFile> {
    const { certificate, key } = await issueCertificate(this.#authority, {
      name,
      hosts: ["127.0.0.1"],
      notBefore: new Date(Date.now() - 90 * DAY_MS),
      notAfter: new Date(Date.now() + days * DAY_MS),
      ...request,
    });
    const certFile = join(this.directory, `${name}.crt`);
    const keyFile = join(this.directory, `${name}.key`);
    writeFileSync(certFile, certificate);
    writeFileSync(keyFile, key, { mode: 0o600 });
    return { certFile, keyFile };
  }
}
