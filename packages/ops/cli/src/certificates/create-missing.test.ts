import { X509Certificate } from "node:crypto";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { parseClusterConfig } from "@holdfast/config";
import { temporaryDirectory } from "@holdfast/testkit";
import { expect, onTestFinished, test } from "vitest";
import { createMissing } from "./create-missing.ts";

const YEAR_MS = 365 * 24 * 3_600_000;

test("the CAs outlast their first certificates, so that renewed certificates stay valid", async () => {
  const directory = await temporaryDirectory();
  onTestFinished(() => directory.remove());
  const at = (name: string): string => join(directory.path, name);
  const filesOf = (port: string) => ({
    certFile: at(`${port}.crt`),
    keyFile: at(`${port}.key`),
    trustedCaFile: at(`${port}-ca.crt`),
  });
  const file = {
    cluster: "demo",
    tls: { client: { ...filesOf("client"), clientCertAuth: true }, peer: filesOf("peer") },
    nodes: [{ id: "n1", client: "127.0.0.1:1001", peer: "127.0.0.1:1002", data: at("n1") }],
  };
  const yearsOf = async (name: string): Promise<number> =>
    (Date.parse(new X509Certificate(await readFile(at(name))).validTo) - Date.now()) / YEAR_MS;

  await createMissing(parseClusterConfig(JSON.stringify(file), "demo.yaml"), {
    clients: [],
    days: 365,
  });

  for (const port of ["client", "peer"]) {
    expect(await yearsOf(`${port}.crt`)).toBeCloseTo(1);
    expect(await yearsOf(`${port}-ca.crt`)).toBeCloseTo(11);
  }
});
