import { connect } from "node:http2";
import { lookUpName } from "@holdfast/base/node";
import { createAuthority, issueCertificate } from "@holdfast/certificates/create";
import { kubernetes } from "./kubernetes-api.ts";
import type { DataObject } from "./kubernetes-objects.ts";
import { CALL } from "./node-client.ts";

const VALID_MS = 3650 * 86_400_000;

/**
 * Fills the empty secret `NAME-peers` with a new certificate for `hosts`.
 * The CA key is discarded, so nobody can issue another peer certificate.
 */
export async function fillPeerSecret(name: string, hosts: readonly string[]): Promise<void> {
  const path = `secrets/${name}-peers`;
  const { metadata, data } = await kubernetes<DataObject>("get", path);
  if (data !== undefined) return;
  const stringData = await createFiles(name, hosts);
  const { resourceVersion } = metadata;
  await kubernetes("merge", path, { metadata: { resourceVersion }, stringData });
}

async function createFiles(name: string, hosts: readonly string[]): Promise<object> {
  const notAfter = new Date(Date.now() + VALID_MS);
  const ca = await createAuthority({ name: `${name} peers`, notAfter });
  const { certificate, key } = await issueCertificate(ca, { name, hosts, notAfter });
  return { "ca.crt": ca.certificate, "tls.crt": certificate, "tls.key": key };
}

/** Returns why a node with this secret could not connect to the peer port at `address`. */
export async function whyNoPeer(secret: string, address: string): Promise<string | undefined> {
  const { data = {} } = await kubernetes<DataObject>("get", `secrets/${secret}`);
  const [ca, cert, key] = ["ca.crt", "tls.crt", "tls.key"].map((file) =>
    Buffer.from(data[file] ?? "", "base64"),
  );
  const tls = { ca, cert, key, allowPartialTrustChain: true };
  const session = connect(`https://${address}`, { ...tls, lookup: lookUpName });
  return new Promise<string | undefined>((resolve) => {
    // In TLS 1.3, the handshake ends before the server has checked the client's certificate.
    session.on("remoteSettings", () => resolve(undefined));
    session.on("error", ({ message }) => resolve(message));
    session.on("close", () => resolve("the node rejected the certificate"));
    setTimeout(resolve, CALL.timeoutMs, "no response");
  }).finally(() => session.destroy());
}
