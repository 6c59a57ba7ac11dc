import { readFileSync } from "node:fs";
import { connect } from "@holdfast/client";
import { eventually, STARTS_WITHIN_MS, Subprocess, startCluster } from "@holdfast/testkit";
import { afterAll, beforeAll, expect, test } from "vitest";
import { holdfastProcess } from "../support/run-command.ts";
import { TrialCertificates } from "./trial-certificates.ts";

const certificates = await TrialCertificates.create();
const outdated = await TrialCertificates.create();
const node = await certificates.issue("node");
const PASSWORD = "p@ss,word/1";
/** Makes the test's CA one of the system's. */
const env = { SSL_CERT_FILE: certificates.caFile };

const cluster = await startCluster({ start: [], tls: { client: node } });
afterAll(() => cluster.stop());
const [address = ""] = cluster.endpoints;
const url = (password = PASSWORD, path = "") =>
  `https://root:${encodeURIComponent(password)}@127.0.0.1:1,${address}${path}`;
const run = (endpoints: string, ...args: string[]) =>
  holdfastProcess(args, { env: { ...env, HOLDFAST_ENDPOINTS: endpoints } });

beforeAll(async () => {
  await Promise.all(cluster.nodes.map((one) => one.start()));
  for (const one of cluster.nodes) await one.untilLogged({ code: "node-ready" });
  for (const args of [
    ["keyspace", "create", "shop", "--timeout=30s"],
    ["user", "add", `root:${PASSWORD}`],
    ["user", "grant-role", "root", "root"],
    ["auth", "enable"],
  ])
    expect(await run(`https://${address}`, ...args)).toMatchObject({ code: 0, stderr: "" });
});

test("the CLI and connect() take TLS, the user and the keyspace from one variable", async () => {
  expect(await run(url(PASSWORD, "/shop"), "put", "k", "in shop")).toMatchObject({ code: 0 });
  const program = `
    import { connect } from "holdfast";
    const store = await connect();
    console.log((await store.get("k")).text(), await store.keyspace("default").get("k"));
    await store.close();`;

  await using application = new Subprocess({
    command: [process.execPath, "--input-type=module", "--eval", program],
    env: { ...env, NO_COLOR: "1", HOLDFAST_ENDPOINTS: url(PASSWORD, "/shop") },
  });

  expect([await application.exited, application.stdout]).toEqual([0, "in shop undefined\n"]);
});

test.for([
  [url("hunter2"), "get", "k", "--timeout=1s"],
  [url("hunter2"), "status", "--timeout=1s"],
  [`${url("hunter2")}:x`, "get", "k"],
  [address, "get", "k", `--endpoint=${url("hunter2")}`],
  [address, "get", "k", "--endpoint=ann:hunter2@127.0.0.1:1"],
  [url(), "cluster", "import", "etcd://ann:hunter2@127.0.0.1:1"],
  ["unix:hunter2@127.0.0.1:1", "status", "--timeout=1s"],
])("the failure of %s %s does not show the password", async ([endpoints = "", ...args]) => {
  const { code, stdout, stderr } = await run(endpoints, ...args);

  expect(code).not.toBe(0);
  expect(stdout + stderr).not.toContain("hunter2");
});

test("`tls: true` does not trust an unknown CA", async () => {
  await expect(connect(address, { tls: true, timeoutMs: 1000 })).rejects.toThrow(/certificate/);
});

test("a watch warns if its client's CA is outdated", async () => {
  let ca = readFileSync(certificates.caFile);
  await using store = await connect(url(), { tls: () => ({ ca }) });
  await using watch = store.watch("k");
  await watch.startRevision;
  const warned = new Promise<Error>((resolve) =>
    process.on("warning", (warning) => warning.name === "HoldfastWarning" && resolve(warning)),
  );

  ca = readFileSync(outdated.caFile);
  for (const one of cluster.nodes) {
    await one.kill();
    await one.start();
    // If all nodes were down at once, the warning could list only refused connections.
    await eventually(async () => (await one.logged({ code: "node-started" })).length > 1, {
      within: STARTS_WITHIN_MS,
    });
  }

  expect((await warned).message).toMatch(/certificate/);
});
