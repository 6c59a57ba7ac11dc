import { createAuthority, issueCertificate } from "@holdfast/certificates/create";
import { expect, test } from "vitest";
import type { ClientTls } from "../core/connection/access-options.ts";
import { NodeAccess } from "./node-access.ts";

const notAfter = new Date(Date.now() + 3_600_000);
const authority = await createAuthority({ name: "CA", notAfter });
const ca = authority.certificate;
const { certificate: cert, key } = await issueCertificate(authority, {
  name: "app",
  hosts: ["localhost"],
  notAfter,
});
const secret = key.split("\n")[1] as string;

test.for<[string, ClientTls]>([
  ["a path as ca", { ca: "./certs/ca.pem" }],
  ["a path as cert", { ca, cert: "client.pem", key }],
  ["a path as key", { ca, cert, key: Buffer.from("client-key.pem") }],
  ["an empty ca", { ca: "" }],
  ["a key as ca", { ca: key }],
  ["swapped cert and key", { cert: key, key: cert }],
  ["a key without its armor", { cert, key: secret }],
  ["a key with escaped line breaks", { cert, key: key.replaceAll("\n", "\\n") }],
])("%s is rejected with the remedy, and is not echoed", ([, tls]) => {
  for (const given of [tls, () => tls])
    expect(() => new NodeAccess({ tls: given })).toThrow(
      expect.objectContaining({
        code: "INVALID_ARGUMENT",
        message: expect.not.stringContaining(secret),
      }),
    );
  expect(() => new NodeAccess({ tls })).toThrowErrorMatchingSnapshot();
});

test("PEM may have comments, CRLF, and both the key and the certificate", () => {
  const both = Buffer.from(`subject=CN = app\n${key}\n${cert}`.replaceAll("\n", "\r\n"));

  const access = new NodeAccess({ tls: { ca: `# Our CA\n${ca}`, cert: both, key: both } });

  expect(access.to("localhost:2379")[1]._isSecure()).toBe(true);
});
