// Runs the programs of the guide. Only the address and the place of the .proto files differ.
import { execFile, spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { eventually, startCluster, temporaryDirectory } from "@holdfast/testkit";
import { expect, onTestFinished, type TestContext, test } from "vitest";
import { TrialCertificates } from "../security/trial-certificates.ts";
import { cached } from "../support/cache.ts";
import { requireTool } from "../support/require-tool.ts";
import { holdfastProcess } from "../support/run-command.ts";
import { sharedCluster } from "../support/shared-cluster.ts";

const GUIDE = readFileSync(new URL("../../docs/guides/clients.md", import.meta.url), "utf8");
const CHANGES = "PUT new\nPUT taken\nPUT leased\nDELETE \n";
/** Long enough to download or compile a library. */
const PATIENT = { timeout: 600_000 };
const PYTHON_TOOLS = cached("python-tools");
const ROOT = new URL("../..", import.meta.url);
const cluster = sharedCluster({ nodes: 1 });

function programIn(language: string, at = 0, address = cluster().node("n1").client): string {
  const blocks = [...GUIDE.matchAll(new RegExp(`\`\`\`${language}\n(.*?)\`\`\``, "gs"))];
  return (blocks[at]?.[1] ?? "")
    .replace("127.0.0.1:2379", address)
    .replace("node_modules/holdfast/", "");
}

async function run(program: string, ...args: readonly string[]): Promise<string> {
  return (await promisify(execFile)(program, args, { cwd: ROOT })).stdout;
}

async function installPython(context: TestContext): Promise<void> {
  requireTool("python3", context);
  const install = [
    "install",
    "--no-compile",
    "--only-binary=:all:",
    `--target=${PYTHON_TOOLS}`,
    "grpcio-tools==1.86.0",
  ];
  await run("python3", "-m", "pip", ...install).catch(({ message }) =>
    context.skip(`needs a download: ${message}`),
  );
}

function python(program: string, ...env: readonly string[]): Promise<string> {
  return run("env", `PYTHONPATH=${PYTHON_TOOLS}`, ...env, "python3", "-c", program);
}

test("grpcurl", async (context) => {
  requireTool("grpcurl", context);

  const values = ["new", "taken", "leased"].map(btoa);
  expect(await run("sh", "-ec", programIn("sh"))).toMatch(
    new RegExp([...values, "DELETE"].join(".*"), "s"),
  );
});

test("Node", async () => {
  expect(await run(process.execPath, "--input-type=module", "--eval", programIn("js"))).toBe(
    CHANGES,
  );
});

test("Python", PATIENT, async (context) => {
  await installPython(context);
  expect(await python(programIn("python"))).toBe(CHANGES);

  const certificates = await TrialCertificates.create();
  await using secured = await startCluster({
    nodes: 1,
    start: [],
    tls: { client: await certificates.issue("node") },
  });
  const node = secured.node("n1");
  await node.start();
  await node.untilLogged({ code: "node-ready" });
  const access = [`--endpoints=${node.client}`, `--cacert=${certificates.caFile}`];
  await holdfastProcess(["user", "add", "root:secret", ...access]);
  expect(await holdfastProcess(["auth", "enable", ...access])).toMatchObject({ code: 0 });
  const env = ["USER=root", "PASSWORD=secret", `CACERT=${certificates.caFile}`];
  expect(
    await python(programIn("python", 1, node.client), ...env.map((one) => `HOLDFAST_${one}`)),
  ).toBe("bought\nrepeated\nsold out\n['orders/a']\n");
});

test("jobs from Python and curl reach a worker of the SDK", PATIENT, async (context) => {
  requireTool("curl", context);
  await installPython(context);
  await using store = await cluster().connect();
  const payloads: unknown[] = [];

  for (const _ of ["first", "duplicate"]) await python(programIn("python", 2));
  await run("sh", "-ec", programIn("sh", 1));

  await using _worker = store.queue("sms").work(({ payload }) => void payloads.push(payload));
  await eventually(() => payloads.length === 2);
  expect(payloads).toEqual([{ to: "Ada" }, { to: "Bob" }]);
});

test("jobs of the SDK reach the worker in Python", PATIENT, async (context) => {
  await installPython(context);
  await using store = await cluster().connect();
  const sms = store.queue("sms");
  const env = { ...process.env, PYTHONPATH: PYTHON_TOOLS };
  const stdio = ["ignore", "ignore", "inherit"] as const;
  const worker = spawn("python3", ["-c", programIn("python", 3)], {
    cwd: ROOT,
    env,
    stdio: [...stdio],
  });
  onTestFinished(() => void worker.kill());

  await sms.add({ to: "Zoë" }, { id: "good" });
  await sms.add({ nobody: true }, { id: "bad" });

  await expect
    .poll(() => sms.counts(), { timeout: 60_000 })
    .toEqual({ ready: 0, delayed: 0, running: 0, dead: 1 });
  expect((await store.get("sent/good"))?.text()).toBe("yes");
  expect(await store.get("sent/bad")).toBeUndefined();
});

test("Go", PATIENT, async (context) => {
  requireTool("go", context);
  await using directory = await temporaryDirectory();
  const file = join(directory.path, "main.go");
  await writeFile(file, programIn("go"));

  // This module pins etcd's client.
  expect(await run("go", "-C", "test/etcd/module", "run", file)).toBe(CHANGES);
});
