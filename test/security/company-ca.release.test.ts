import { createAuthority } from "@holdfast/certificates/create";
import { temporaryDirectory } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { holdfast } from "../support/run-command.ts";
import { sharedCluster } from "../support/shared-cluster.ts";
import { TrialCertificates } from "./trial-certificates.ts";

// All sides trust only an intermediate CA. It ends long before the certificates that it has signed.
const notAfter = new Date(Date.now() + 2.5 * 24 * 3_600_000);
const parent = await createAuthority({ name: "root", notAfter, pathLength: 1 });
const certificates = await TrialCertificates.create({ parent, notAfter });
const { caFile: trustedCaFile } = certificates;
certificates.use(await certificates.issue("alice"));

const cluster = sharedCluster({
  expectsErrors: true,
  tls: {
    client: { ...(await certificates.issue("node")), trustedCaFile, clientCertAuth: true },
    peer: { ...(await certificates.issue("peer")), trustedCaFile },
  },
});

const run = (...args: string[]) => holdfast(["--endpoints", cluster().endpoints.join(), ...args]);
const check = () =>
  holdfast(["serve", "--config", cluster().configPath, "--node", "n1", "--check"]);

test("peers, the SDK and the command trust an intermediate CA", async () => {
  await using store = await cluster().connect();
  await store.put("key", "stored");

  expect((await run("get", "key")).stdout).toContain("stored");
  expect(await run("cluster", "events")).toMatchObject({ code: 0 });
});

test("the check and the metric count the days until the CA ends", async () => {
  const { code, stdout } = await check();

  expect(code).toBe(0);
  expect(stdout.match(/.*CN=test CA.*/g)).toMatchInlineSnapshot(`
    [
      "warning: the CA "CN=test CA" of the client port expires in 2 days",
      "warning: the CA "CN=test CA" of the peer port expires in 2 days",
    ]
  `);
  const metrics = await cluster().nodes[0]?.metrics();
  expect(metrics?.get('holdfast_certificate_expiry_days{port="client"}')).toBeCloseTo(2.5, 1);
});

test("join adds no member whose host the certificates lack", async () => {
  await using directory = await temporaryDirectory();
  const addresses = ["--client", "127.0.0.5:1", "--peer", "127.0.0.5:2"];
  const node = ["--name", "n4", ...addresses, "--data", `${directory.path}/n4`];

  const { code, stderr } = await holdfast([
    "member",
    "join",
    cluster().endpoints[0] ?? "",
    ...node,
  ]);

  expect(stderr.replaceAll(certificates.directory, "DIR")).toMatchInlineSnapshot(`
    "error CERTIFICATE: tls.client: the certificate does not contain the advertised host 127.0.0.5
      tls.peer: the certificate does not contain the advertised host 127.0.0.5
      next: make the files readable by the user running this command; run holdfast cluster cert to create missing ones: docs/guides/security.md#certificates
    "
  `);
  expect(code).not.toBe(0);
  expect((await run("member", "list")).stdout).not.toContain("n4");
});

test("the commands report a renewed certificate with which a node could not return", async () => {
  await certificates.issue("peer", { usages: ["serverAuth"] });

  for (const rejected of [
    await run("member", "drain", "n1"),
    await run("cluster", "rolling-restart"),
    await check(),
  ]) {
    expect(rejected.stderr).toContain("clientAuth");
    expect(rejected.code).not.toBe(0);
  }
  expect((await run("doctor")).stdout).toContain("clientAuth");

  await certificates.issue("peer");
  expect(await run("member", "drain", "n1")).toMatchObject({ code: 0 });
});
