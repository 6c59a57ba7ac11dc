import { credentials, loadPackageDefinition, type ServiceDefinition } from "@grpc/grpc-js";
import {
  createAuthority,
  type IssuedCertificate,
  issueCertificate,
} from "@holdfast/certificates/create";
import { CLIENT_DEFINITION } from "@holdfast/protocol";
import { expect, onTestFinished, test } from "vitest";
import type { StreamCall, UnaryCall } from "../src/calls.ts";
import { GrpcServer } from "../src/grpc-server.ts";

const notAfter = new Date(Date.now() + 60_000);
const authority = await createAuthority({ name: "the cluster's CA", notAfter });
const stranger = await createAuthority({ name: "another CA", notAfter });
const server = await issueCertificate(authority, { name: "n1", hosts: ["localhost"], notAfter });

/**
 * Calls a unary and a streaming method. Returns the names that their handlers found on the
 * connection.
 */
async function namesSeen(client: IssuedCertificate | undefined) {
  const grpc = new GrpcServer({
    tls: {
      cert: server.certificate,
      key: server.key,
      ca: authority.certificate,
      requestCert: true,
      rejectUnauthorized: false,
    },
  });
  const names: unknown[] = [];
  grpc.addService(
    CLIENT_DEFINITION["etcdserverpb.KV"] as ServiceDefinition,
    {
      Range: ({ connection }: UnaryCall, answer: (failure: null, response: object) => void) => {
        names.push(connection.certificateName);
        answer(null, {});
      },
    } as never,
  );
  grpc.addService(
    CLIENT_DEFINITION["etcdserverpb.Watch"] as ServiceDefinition,
    {
      Watch: (call: StreamCall) => {
        names.push(call.connection.certificateName);
        call.end();
      },
    } as never,
  );
  const port = await grpc.listen(0);
  onTestFinished(() => grpc.close());
  // biome-ignore lint/suspicious/noExplicitAny: clients of a loaded definition are untyped by nature
  const { KV, Watch } = loadPackageDefinition(CLIENT_DEFINITION)["etcdserverpb"] as any;
  const secure = credentials.createSsl(
    Buffer.from(authority.certificate),
    client && Buffer.from(client.key),
    client && Buffer.from(client.certificate),
  );
  const kv = new KV(`localhost:${port}`, secure);
  const watch = new Watch(`localhost:${port}`, secure);
  onTestFinished(() => {
    kv.close();
    watch.close();
  });
  await new Promise((resolve) => kv.Range({}, resolve));
  await new Promise((resolve) =>
    watch
      .Watch()
      .on("data", () => undefined)
      .on("end", resolve),
  );
  return names;
}

test("handlers see the CommonName of a client certificate", async () => {
  const alice = await issueCertificate(authority, { name: "alice", notAfter });

  expect(await namesSeen(alice)).toEqual(["alice", "alice"]);
});

test("handlers see no name if the client has no certificate, or one of a CA that the server does not trust", async () => {
  const forged = await issueCertificate(stranger, { name: "alice", notAfter });

  expect(await namesSeen(undefined)).toEqual([undefined, undefined]);
  expect(await namesSeen(forged)).toEqual([undefined, undefined]);
});
