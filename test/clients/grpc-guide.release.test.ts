// Runs the programs of the guide. Only the address and the place of the .proto files differ.
import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { temporaryDirectory } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { cached } from "../support/cache.ts";
import { requireTool } from "../support/require-tool.ts";
import { sharedCluster } from "../support/shared-cluster.ts";

const GUIDE = readFileSync(new URL("../../docs/guides/grpc.md", import.meta.url), "utf8");
const CHANGES = "PUT new\nPUT taken\nPUT leased\nDELETE \n";
/** Long enough to download or compile a library. */
const PATIENT = { timeout: 600_000 };
const cluster = sharedCluster({ nodes: 1 });

function programIn(language: string): string {
  const [, code = ""] = new RegExp(`\`\`\`${language}\n(.*?)\`\`\``, "s").exec(GUIDE) ?? [];
  return code
    .replace("127.0.0.1:2379", cluster().node("n1").client)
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

  expect(await run("env", `PYTHONPATH=${target}`, "python3", "-c", programIn("python"))).toBe(
    CHANGES,
  );
});

test("Go", PATIENT, async (context) => {
  requireTool("go", context);
  await using directory = await temporaryDirectory();
  const file = join(directory.path, "main.go");
  await writeFile(file, programIn("go"));

  // This module pins etcd's client.
  expect(await run("go", "-C", "test/etcd/module", "run", file)).toBe(CHANGES);
});
