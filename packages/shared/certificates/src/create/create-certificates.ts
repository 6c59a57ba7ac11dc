import "./metadata-polyfill.ts";
import type { webcrypto } from "node:crypto";
import { isIP } from "node:net";
import {
  AuthorityKeyIdentifierExtension,
  BasicConstraintsExtension,
  ExtendedKeyUsage,
  ExtendedKeyUsageExtension,
  KeyUsageFlags,
  KeyUsagesExtension,
  PemConverter,
  SubjectAlternativeNameExtension,
  SubjectKeyIdentifierExtension,
  X509Certificate,
  X509CertificateGenerator,
  X509CrlGenerator,
} from "@peculiar/x509";

/** A certificate and its private key, as PEM. */
export interface IssuedCertificate {
  readonly certificate: string;
  readonly key: string;
}

export interface CertificateRequest {
  /** The CommonName. With client certificates it is the name of the user. */
  readonly name: string;
  /**
   * The host names and IP addresses of a server. Without them the certificate is only valid for a
   * client.
   */
  readonly hosts?: readonly string[];
  /** Default: `clientAuth`, and with `hosts` also `serverAuth`. */
  readonly usages?: readonly ("serverAuth" | "clientAuth")[];
  /** In hexadecimal. Default: random. */
  readonly serialNumber?: string;
  readonly notBefore?: Date;
  readonly notAfter: Date;
}

export interface AuthorityRequest extends Omit<CertificateRequest, "hosts" | "usages"> {
  /** The authority that signs the certificate. Default: the new one itself. */
  readonly parent?: IssuedCertificate;
  /** The number of levels of authorities that may follow below it. Default: 0. */
  readonly pathLength?: number;
}

const ALGORITHM = { name: "ECDSA", namedCurve: "P-256", hash: "SHA-256" } as const;

/** Creates the certificate of a certificate authority. */
export async function createAuthority(request: AuthorityRequest): Promise<IssuedCertificate> {
  const keys = await generateKeys();
  const { parent, pathLength = 0 } = request;
  const { subject, ...validity } = subjectAndValidity(request);
  const certificate = await X509CertificateGenerator.create({
    subject,
    ...validity,
    issuer: parent === undefined ? subject : new X509Certificate(parent.certificate).subjectName,
    publicKey: keys.publicKey,
    signingKey: parent === undefined ? keys.privateKey : await signingKeyOf(parent),
    signingAlgorithm: ALGORITHM,
    extensions: [
      new BasicConstraintsExtension(true, pathLength, true),
      new KeyUsagesExtension(KeyUsageFlags.keyCertSign | KeyUsageFlags.cRLSign, true),
      await SubjectKeyIdentifierExtension.create(keys.publicKey),
    ],
  });
  return issued(certificate, keys);
}

/** Creates a certificate that the authority signs. */
export async function issueCertificate(
  authority: IssuedCertificate,
  request: CertificateRequest,
): Promise<IssuedCertificate> {
  const { hosts = [] } = request;
  const issuer = new X509Certificate(authority.certificate);
  const keys = await generateKeys();
  const usages =
    request.usages ?? (hosts.length > 0 ? ["serverAuth", "clientAuth"] : ["clientAuth"]);
  const certificate = await X509CertificateGenerator.create({
    ...subjectAndValidity(request),
    issuer: issuer.subjectName,
    publicKey: keys.publicKey,
    signingKey: await signingKeyOf(authority),
    signingAlgorithm: ALGORITHM,
    extensions: [
      new BasicConstraintsExtension(false, undefined, true),
      new KeyUsagesExtension(KeyUsageFlags.digitalSignature, true),
      new ExtendedKeyUsageExtension(usages.map((usage) => ExtendedKeyUsage[usage])),
      await SubjectKeyIdentifierExtension.create(keys.publicKey),
      await AuthorityKeyIdentifierExtension.create(issuer),
      ...(hosts.length === 0 ? [] : [new SubjectAlternativeNameExtension(hosts.map(hostName))]),
    ],
  });
  return issued(certificate, keys);
}

/** Creates a list of certificates that the authority has revoked, as PEM. */
export async function createRevocationList(
  authority: IssuedCertificate,
  revoked: readonly IssuedCertificate[],
  nextUpdate: Date,
): Promise<string> {
  const issuer = new X509Certificate(authority.certificate);
  const list = await X509CrlGenerator.create({
    issuer: issuer.subjectName,
    extensions: [await AuthorityKeyIdentifierExtension.create(issuer)],
    thisUpdate: new Date(),
    nextUpdate,
    signingAlgorithm: ALGORITHM,
    signingKey: await signingKeyOf(authority),
    entries: revoked.map(({ certificate }) => ({
      serialNumber: new X509Certificate(certificate).serialNumber,
      revocationDate: new Date(),
    })),
  });
  return `${list.toString("pem")}\n`;
}

function generateKeys(): Promise<webcrypto.CryptoKeyPair> {
  return crypto.subtle.generateKey(ALGORITHM, true, ["sign", "verify"]);
}

function signingKeyOf({ key }: IssuedCertificate): Promise<webcrypto.CryptoKey> {
  const der = PemConverter.decodeFirst(key);
  return crypto.subtle.importKey("pkcs8", der, ALGORITHM, false, ["sign"]);
}

async function issued(
  certificate: X509Certificate,
  { privateKey }: webcrypto.CryptoKeyPair,
): Promise<IssuedCertificate> {
  const der = await crypto.subtle.exportKey("pkcs8", privateKey);
  return {
    certificate: `${certificate.toString("pem")}\n`,
    key: `${PemConverter.encode(der, "PRIVATE KEY")}\n`,
  };
}

function subjectAndValidity(request: CertificateRequest) {
  const { name, serialNumber, notBefore = new Date(), notAfter } = request;
  return { subject: [{ CN: [name] }], ...(serialNumber && { serialNumber }), notBefore, notAfter };
}

function hostName(host: string): { readonly type: "ip" | "dns"; readonly value: string } {
  return { type: isIP(host) === 0 ? "dns" : "ip", value: host };
}
