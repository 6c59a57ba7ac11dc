import { Client, Server, ServerCredentials, status } from "@grpc/grpc-js";
import { createAuthority, issueCertificate } from "@holdfast/certificates/create";
import { expect, onTestFinished, test } from "vitest";
import { NodeAccess } from "../src/grpc/node-access.ts";

test.each([
  ["127.0.0.1", "UNIMPLEMENTED"],
  ["127.0.0.2", "UNAVAILABLE"],
  ["ip-address.invalid", "UNAVAILABLE"],
] as const)(
  "a call to 127.0.0.1 with a certificate for %s ends with %s",
  async (host, expected) => {
    const notAfter = new Date(Date.now() + 3_600_000);
    const authority = await createAuthority({ name: "CA", notAfter });
    const { certificate, key } = await issueCertificate(authority, {
      name: "n1",
      hosts: [host],
      notAfter,
    });
    const secure = ServerCredentials.createSsl(null, [
      { cert_chain: Buffer.from(certificate), private_key: Buffer.from(key) },
    ]);
    const server = new Server();
    const port = await new Promise((resolve) =>
      server.bindAsync("127.0.0.1:0", secure, (_failure, bound) => resolve(bound)),
    );
    const client = new Client(
      ...new NodeAccess({ tls: { ca: authority.certificate } }).to(`127.0.0.1:${port}`),
    );
    onTestFinished(() => {
      client.close();
      server.forceShutdown();
    });
    const same = (bytes: Buffer): Buffer => bytes;

    const failure = await new Promise((resolve) =>
      client.makeUnaryRequest("/Unknown/Method", same, same, Buffer.alloc(0), resolve),
    );

    expect(failure).toMatchObject({ code: status[expected] });
  },
);
