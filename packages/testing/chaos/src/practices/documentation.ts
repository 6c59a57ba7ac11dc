import { execFile } from "node:child_process";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { PLATFORM, UnsupportedPlatformError } from "@holdfast/base/node";
import { type ClusterConfig, parseClusterConfig } from "@holdfast/config";
import { Cluster, freePorts, temporaryDirectory } from "@holdfast/testkit";
import type { Shown } from "../practice.ts";

/** The path of the cluster file in the instructions. */
const FILE = "/etc/holdfast/cluster.yaml";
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
  const commands = section.match(/(?<=^ *)holdfast .+$/gm) ?? [];
  const temporary = await temporaryDirectory();
  const { path: directory } = temporary;
  const config = await onThisMachine(parseClusterConfig(file, fileURLToPath(page)), directory);
  await using cluster = new Cluster(config, { directory, temporary });
  await cluster.start();

  const env = {
    ...process.env,
    HOLDFAST_ENDPOINTS: cluster.endpoints.join(","),
    NODE: process.execPath,
    COMMAND: cluster.nodes[0]?.command,
  };
  const failed: string[] = [];
  for (const command of commands) {
    print(command);
    const script = `holdfast() { "$NODE" "$COMMAND" "$@"; }\n${command.replace(FILE, cluster.configPath)}`;
    const ended = promisify(execFile)("sh", ["-c", script], { env, timeout: COMMAND_MS_MAX });
    await ended.catch(() => failed.push(command));
  }
  await using client = await cluster.connect();
  const greeting = (await client.get("greeting"))?.text();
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
