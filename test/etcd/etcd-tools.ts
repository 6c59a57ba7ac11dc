import { execFile, execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { mkdir, rename } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import type { Cluster } from "@holdfast/testkit";
import { cached } from "../support/cache.ts";

type EtcdTool = "etcd" | "etcdctl" | "etcdutl";

/** A Go module that pins the release of etcd; its own package is the server. */
const MODULE = fileURLToPath(new URL("./module/", import.meta.url));
const PACKAGES: Readonly<Record<EtcdTool, string>> = {
  etcd: ".",
  etcdctl: "go.etcd.io/etcd/etcdctl/v3",
  etcdutl: "go.etcd.io/etcd/etcdutl/v3",
};
const SUITES = "go.etcd.io/etcd/tests/v3";
const run = promisify(execFile);

/**
 * The program to run for a tool of etcd: the one in the directory that `HOLDFAST_ETCD_TOOLS` names,
 * else the one that {@link buildEtcdTools} built, else the one on the PATH.
 */
export function etcdTool(name: EtcdTool): string {
  const { HOLDFAST_ETCD_TOOLS: directory } = process.env;
  if (directory !== undefined && directory !== "") return join(directory, name);
  return existsSync(pinnedTool(name)) ? pinnedTool(name) : name;
}

/**
 * Builds etcd, etcdctl and etcdutl from their Go modules into the user's cache, unless they are
 * there. The first build takes minutes and downloads the modules, so this function prints the name
 * of each tool first.
 *
 * @returns false if Go is not installed.
 * @throws Error with the compiler's messages.
 */
export async function buildEtcdTools(): Promise<boolean> {
  const hasGo = await run("go", ["version"]).then(
    () => true,
    () => false,
  );
  if (!hasGo) return false;
  for (const [tool, source] of Object.entries(PACKAGES)) await build(tool, ["build"], source);
  return true;
}

/**
 * Like {@link buildEtcdTools}, for one of etcd's test suites. `sources` is the directory of their
 * module.
 */
export async function buildSuite(
  suite: string,
): Promise<{ readonly program: string; readonly sources: string }> {
  const command = ["test", "-c", "-vet=off", "-tags=e2e"];
  const program =
    suite === "robustness"
      ? await build(robustnessName(), command, "./robustness")
      : await build(`${suite}.test`, command, `${SUITES}/${suite}`);
  const { stdout } = await run("go", ["mod", "download", "-json", SUITES], { cwd: MODULE });
  return { program, sources: JSON.parse(stdout).Dir };
}

/** This program has code of ours, so each change needs another name in the cache. */
function robustnessName(): string {
  const source = readFileSync(join(MODULE, "robustness/robustness_test.go"));
  return `robustness-${createHash("sha256").update(source).digest("hex").slice(0, 12)}.test`;
}

/** Returns the path of the program in the cache. */
async function build(name: string, command: readonly string[], source: string): Promise<string> {
  const directory = cacheDirectory();
  const path = join(directory, name);
  if (existsSync(path)) return path;
  await mkdir(directory, { recursive: true });
  process.stdout.write(
    `building ${name} from its Go module into ${directory}; the first time takes minutes\n`,
  );
  // Another process may build the same program.
  const partial = `${path}.${process.pid}`;
  await run("go", [...command, "-mod=readonly", "-ldflags=-s -w", "-o", partial, source], {
    cwd: MODULE,
  });
  await rename(partial, path);
  return path;
}

/** The path at which {@link buildEtcdTools} puts a tool. */
export function pinnedTool(name: EtcdTool): string {
  return join(cacheDirectory(), name);
}

/** Whether {@link etcdTool} finds the release of etcd that {@link buildEtcdTools} builds. */
export function hasPinnedEtcd(): boolean {
  const printed = execFileSync(etcdTool("etcd"), ["--version"], { encoding: "utf8" });
  return `v${/^etcd Version: (\S+)/.exec(printed)?.[1]}` === pinnedVersion();
}

function cacheDirectory(): string {
  return cached(`etcd-${pinnedVersion()}`);
}

let pinned: string | undefined;

function pinnedVersion(): string {
  pinned ??= /etcd\/server\/v3 (v\S+)/.exec(readFileSync(join(MODULE, "go.mod"), "utf8"))?.[1];
  if (pinned === undefined) throw new Error(`${MODULE}go.mod names no release of etcd`);
  return pinned;
}

export interface EtcdctlResult {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

const RUN_MS_MAX = 30_000;

/** Runs etcdctl for a cluster. Rejects only if etcdctl cannot start. */
export function etcdctl(
  cluster: Pick<Cluster, "endpoints">,
  args: readonly string[],
  options: { readonly endpoints?: readonly string[]; readonly input?: string } = {},
): Promise<EtcdctlResult> {
  const endpoints = options.endpoints ?? cluster.endpoints;
  return runTool("etcdctl", [`--endpoints=${endpoints.join(",")}`, ...args], options);
}

/** Creates the data directory of an etcd with one node from a snapshot file. */
export function restoreEtcd(file: string, directory: string): Promise<EtcdctlResult> {
  const args = ["snapshot", "restore", file, `--data-dir=${directory}`];
  // Before etcd 3.5 there was no etcdutl, and etcdctl had this command.
  return runTool("etcdutl", args).catch(() => runTool("etcdctl", args));
}

function runTool(
  tool: EtcdTool,
  args: readonly string[],
  options: { readonly input?: string } = {},
): Promise<EtcdctlResult> {
  return new Promise((resolve, reject) => {
    const child = execFile(
      etcdTool(tool),
      args,
      { timeout: RUN_MS_MAX, encoding: "utf8" },
      (error, stdout, stderr) => {
        if (error !== null && typeof error.code !== "number") reject(error);
        else resolve({ code: Number(error?.code ?? 0), stdout, stderr });
      },
    );
    // The tool may have ended without reading its input.
    child.stdin?.on("error", () => undefined).end(options.input ?? "");
  });
}
