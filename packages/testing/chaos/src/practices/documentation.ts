import { execFile } from "node:child_process";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { PLATFORM, UnsupportedPlatformError } from "@holdfast/base/node";
import { type ClusterConfig, formatClusterConfig, parseClusterConfig } from "@holdfast/config";
import { Cluster, freePorts, temporaryDirectory } from "@holdfast/testkit";
import type { Shown } from "../practice.ts";

/** Where the instructions keep the cluster file and the certificates. */
const DIRECTORY = "/etc/holdfast";
const COMMAND_MS_MAX = 30_000;

/**
 * Starts the cluster file in the section "Start" of the page, and runs the section's `holdfast`
 * commands as they are written.
 */
export async function showDocumentation(page: URL, print: (line: string) => void): Promise<Shown> {
  if (!PLATFORM.isPosix)
    throw new UnsupportedPlatformError(
      "this practice runs POSIX shell commands: use WSL on Windows",
    );
  const [, section = ""] = /^## Start\n(.*?)^#/ms.exec(await readFile(page, "utf8")) ?? [];
  const [, file = ""] = /```yaml\n(.*?)```/s.exec(section) ?? [];
  const temporary = await temporaryDirectory();
  const { path: directory } = temporary;
  const local = (text: string): string => text.replaceAll(DIRECTORY, directory);
  const config = await onThisMachine(
    parseClusterConfig(local(file), fileURLToPath(page)),
    directory,
  );
  await using cluster = new Cluster(config, { directory, temporary });
  await writeFile(cluster.configPath, formatClusterConfig(config));

  const prelude = [
    'holdfast() { "$NODE" "$COMMAND" "$@"; }',
    ...(section.match(/(?<=^ *)export .+$/gm) ?? []),
    `export HOLDFAST_ENDPOINTS=${cluster.endpoints.join(",")}`,
  ];
  const env = { ...process.env, NODE: process.execPath, COMMAND: cluster.nodes[0]?.command };
  const run = (command: string) =>
    promisify(execFile)("sh", ["-c", local([...prelude, command].join("\n"))], {
      env,
      timeout: COMMAND_MS_MAX,
    });
  const steps = section.match(/(?<=^ *)(holdfast|systemctl) .+$/gm) ?? [];
  const commands = steps.filter((step) => step.startsWith("holdfast"));
  const failed: string[] = [];
  for (const step of steps) {
    if (commands.includes(step)) {
      print(step);
      await run(step).catch(() => failed.push(step));
    } else if (step.includes("holdfast@")) {
      await cluster.start({ start: cluster.nodes.map(({ id }) => id) });
      for (const node of cluster.nodes) await node.untilLogged({ code: "node-ready" });
    }
  }
  const greeting = (await run("holdfast get greeting").catch(() => undefined))?.stdout.trim();
  return {
    did: "start the cluster described in docs/guides/deploy.md, and run its commands",
    found:
      failed.length === 0
        ? `${commands.length} commands work as written`
        : `these commands failed: ${failed.join("; ")}`,
    isCorrect: commands.length > 0 && failed.length === 0 && greeting === "hello",
    budgets: [],
    outcomes: [],
  };
}

/** Replaces the addresses and directories by free ones on this machine. */
async function onThisMachine(config: ClusterConfig, directory: string): Promise<ClusterConfig> {
  const ports = await freePorts(2 * config.nodes.length);
  const nodes = config.nodes.map((node, at) => {
    const client = `127.0.0.1:${ports[2 * at]}`;
    const peer = `127.0.0.1:${ports[2 * at + 1]}`;
    return { ...node, client, peer, listen: { client, peer }, data: join(directory, node.id) };
  });
  return { ...config, nodes };
}
