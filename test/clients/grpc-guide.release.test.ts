// Runs the programs of the guide. Only the address and the place of the .proto files differ.
import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { startCluster, temporaryDirectory } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { TrialCertificates } from "../security/trial-certificates.ts";
import { cached } from "../support/cache.ts";
import { requireTool } from "../support/require-tool.ts";
import { holdfastProcess } from "../support/run-command.ts";
import { sharedCluster } from "../support/shared-cluster.ts";

const GUIDE = readFileSync(new URL("../../docs/guides/clients.md", import.meta.url), "utf8");
const CHANGES = "PUT new\nPUT taken\nPUT leased\nDELETE \n";
/** Long enough to download or compile a library. */
const PATIENT = { timeout: 600_000 };
const cluster = sharedCluster({ nodes: 1 });

function programIn(language: string, at = 0, address = cluster().node("n1").client): string {
  const blocks = [...GUIDE.matchAll(new RegExp(`\`\`\`${language}\n(.*?)\`\`\``, "gs"))];
  return (blocks[at]?.[1] ?? "")
    .replace("127.0.0.1:2379", address)
    .replace("node_modules/holdfast/", "");
}

async function run(program: string, ...args: readonly string[]): Promise<string> {
  return (await promisify(execFile)(program, args, { cwd: new URL("../..", import.meta.url) }))
    .stdout;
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
  requireTool("python3", context);
  const target = cached("python-tools");
  const install = [
    "install",
    "--no-compile",
    "--only-binary=:all:",
    `--target=${target}`,
    "grpcio-tools==1.86.0",
  ];
  await run("python3", "-m", "pip", ...install).catch(({ message }) =>
    context.skip(`needs a download: ${message}`),
  );

  const python = (program: string, ...env: readonly string[]) =>
    run("env", `PYTHONPATH=${target}`, ...env, "python3", "-c", program);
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

test("Go", PATIENT, async (context) => {
  requireTool("go", context);
  await using directory = await temporaryDirectory();
  const file = join(directory.path, "main.go");
  await writeFile(file, programIn("go"));

  // This module pins etcd's client.
  expect(await run("go", "-C", "test/etcd/module", "run", file)).toBe(CHANGES);
});
