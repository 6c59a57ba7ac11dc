import { execFile } from "node:child_process";
import { generateKeyPairSync, sign } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { connect, RequestError } from "@holdfast/client";
import { eventually } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { etcdctl } from "../etcd/etcd-tools.ts";
import { requireTool } from "../support/require-tool.ts";
import { holdfast } from "../support/run-command.ts";
import { sharedCluster } from "../support/shared-cluster.ts";
import { TrialCertificates } from "./trial-certificates.ts";

const certificates = await TrialCertificates.create();
const node = await certificates.issue("node", { hosts: ["127.0.0.1", "db.example"] });
const alice = await certificates.issue("alice");
const stranger = await certificates.issue("stranger");
const { caFile } = certificates;

certificates.use(alice);

const identityProvider = generateKeyPairSync("ed25519");
const keysFile = join(certificates.directory, "identity-provider.pem");
writeFileSync(keysFile, identityProvider.publicKey.export({ type: "spki", format: "pem" }));

const cluster = sharedCluster({
  jwt: { keysFile, audience: "*" },
  tls: { client: { ...node, trustedCaFile: caFile, clientCertAuth: true } },
});

const run = promisify(execFile);
const ETCDCTL = [`--cacert=${caFile}`, `--cert=${alice.certFile}`, `--key=${alice.keyFile}`];
const CURL = ["-sS", "--cacert", caFile, "--cert", alice.certFile, "--key", alice.keyFile];

test("etcdctl reads and writes, and finds all members at https URLs", async (context) => {
  requireTool("etcdctl", context);

  expect(await etcdctl(cluster(), [...ETCDCTL, "put", "a", "1"])).toMatchObject({ stdout: "OK\n" });
  const health = await etcdctl(cluster(), [...ETCDCTL, "endpoint", "health", "--cluster"], {
    endpoints: [cluster().endpoints[0] ?? ""],
  });

  // etcdctl 3.4 prints these lines to standard error.
  expect((health.stdout + health.stderr).match(/^https:.* is healthy/gm)).toHaveLength(3);
});

test("the members have URLs that fit the configuration", async () => {
  const list = ["member", "list", "--output", "json", "--endpoints", cluster().endpoints.join(",")];

  const { members } = JSON.parse((await holdfast(list)).stdout) as {
    readonly members: readonly Readonly<Record<string, readonly string[]>>[];
  };

  for (const { clientURLs, peerURLs } of members) {
    expect(clientURLs).toEqual([expect.stringMatching("^https://")]);
    expect(peerURLs).toEqual([expect.stringMatching("^http://")]);
  }
});

test("curl gets the metrics, the health and the gateway on the same port", async () => {
  const url = `https://${cluster().endpoints[0]}`;

  expect((await run("curl", [...CURL, `${url}/health`])).stdout).toContain('"health":"true"');
  expect((await run("curl", [...CURL, `${url}/metrics`])).stdout).toMatch(
    /holdfast_certificate_expiry_days\{port="client"\} 59\.9/,
  );
  const range = [...CURL, `${url}/v3/kv/range`, "-d", '{"key":"AA==","range_end":"AA=="}'];
  expect(JSON.parse((await run("curl", range)).stdout)).toHaveProperty("header.revision");
});

test("a node accepts the host names in its certificate", async () => {
  const url = `https://${cluster().endpoints[0]}/events`;
  const get = async (host: string) => (await run("curl", [...CURL, url, `-HHost:${host}`])).stdout;

  expect(await get("db.example")).toContain('"events"');
  expect(await get("other.example")).toContain("http.allowedHosts");
});

test("the SDK and the command connect with the files that the environment names", async () => {
  await using client = await cluster().connect();
  await client.put("sdk", "1");

  const { stdout } = await holdfast(["get", "sdk", "--endpoints", cluster().endpoints.join(",")]);
  expect(stdout).toBe("1\n");
});

test("clients without a certificate, and clients without TLS, are told that there is no connection", async () => {
  const [endpoint = ""] = cluster().endpoints;
  const rejections = () => cluster().node("n1").logged({ code: "connections-rejected" });
  const before = (await rejections()).length;

  await expect(connect(endpoint, { tls: {}, timeoutMs: 1000 })).rejects.toThrow(RequestError);
  await expect(run("curl", ["-sS", `http://${endpoint}/health`])).rejects.toThrow();
  await expect(
    run("curl", ["-sS", "--cacert", caFile, `https://${endpoint}/health`]),
  ).rejects.toThrow();

  const reasons = await eventually(async () => {
    const found = new Set((await rejections()).slice(before).map(({ reason }) => reason));
    return found.size >= 2 && [...found].sort();
  });
  expect(reasons).toMatchInlineSnapshot(`
    [
      "no certificate",
      "the remote side is not using TLS",
    ]
  `);
});

test("the CommonName of a certificate is the user, unless the client has a token", async () => {
  const run = (...args: readonly string[]) =>
    holdfast([...args, "--endpoints", cluster().endpoints.join(",")]);
  for (const command of [
    ["user", "add", "root:secret"],
    ["user", "add", "alice", "--no-password"],
    ["role", "add", "orders"],
    ["role", "grant-permission", "orders", "readwrite", "orders/", "--prefix"],
    ["user", "grant-role", "alice", "orders"],
    ["auth", "enable"],
  ]) {
    expect(await run(...command)).toMatchObject({ code: 0 });
  }
  const asStranger = ["--cert", stranger.certFile, "--key", stranger.keyFile];
  const asRoot = ["--user", "root:secret"];

  expect(await run("put", "orders/1", "new")).toMatchObject({ code: 0, stderr: "" });
  for (const rejected of [
    ["put", "stock", "1"],
    ["get", "orders", "--prefix"],
    ["get", "orders/1", ...asStranger],
  ]) {
    expect((await run(...rejected)).stderr).toMatch(/^error PERMISSION_DENIED/);
  }
  expect(await run("put", "stock", "1", ...asStranger, ...asRoot)).toMatchObject({ code: 0 });
});

test("nodes accept the tokens of the identity provider in the cluster file", async () => {
  const encode = (part: object): string => Buffer.from(JSON.stringify(part)).toString("base64url");
  const exp = Math.floor(Date.now() / 1000) + 3_600;
  const claims = `${encode({ alg: "EdDSA" })}.${encode({ username: "root", exp })}`;
  const signature = sign(null, Buffer.from(claims), identityProvider.privateKey);
  const token = `${claims}.${signature.toString("base64url")}`;
  await using client = await cluster().connect({ token });

  // The client's certificate permits alice nothing there.
  await client.put("stock", "2");

  expect((await client.get("stock"))?.text()).toBe("2");
});
