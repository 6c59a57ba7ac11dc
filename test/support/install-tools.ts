import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, rmSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { cached, useCachedPrograms } from "./cache.ts";
import { isInstalled, whyMissing } from "./require-tool.ts";
import { TOOLS, type Tool, toolOf } from "./tools.ts";

const USAGE = `npm run install:tools -- TOOL...

Installs what some tests need: with apt-get as root or through sudo, from conda-forge with
micromamba, or by a build. All but Debian's packages go to ${cached()}.

Tools: ${Object.keys(TOOLS).join(", ")}
`;
const ATTEMPTS = 3;
const RETRY_MS = 5000;

/**
 * A package would start its service, etcd's on the ports of etcd. The tests start what they need.
 */
const APT_GET = `
policy=/usr/sbin/policy-rc.d
if [ ! -e $policy ]; then
  trap 'rm -f $policy' EXIT
  printf '#!/bin/sh\\nexit 101\\n' >$policy
  chmod +x $policy
fi
export DEBIAN_FRONTEND=noninteractive
apt-get update -qq
apt-get install -y -qq --no-install-recommends "$@"`;

/** Runs `npm run install:tools`. Resolves with the exit status. */
async function main(names: readonly string[]): Promise<number> {
  if (names.length === 0 || !names.every((name) => Object.hasOwn(TOOLS, name))) {
    process.stdout.write(USAGE);
    return names.includes("--help") ? 0 : 64;
  }
  return (await installTools(names)) ? 0 : 1;
}

/**
 * Installs the tools that do not work yet. Prints a line `failed: …` for each tool that is still
 * missing, and resolves with whether all work.
 */
export async function installTools(names: readonly string[]): Promise<boolean> {
  useCachedPrograms();
  const missing = () => [...new Set(names)].filter((name) => !isInstalled(name));
  for (let attempt = 1; attempt <= ATTEMPTS && missing().length > 0; attempt++) {
    if (attempt > 1) await pause(RETRY_MS);
    process.stdout.write(`installing ${missing().join(", ")}\n`);
    await install(missing().map(toolOf)).catch(({ message }: Error) => {
      process.stdout.write(`attempt ${attempt} of ${ATTEMPTS}: ${message}\n`);
    });
  }
  for (const name of missing()) process.stdout.write(`failed: ${whyMissing(name)}\n`);
  return missing().length === 0;
}

async function install(tools: readonly Tool[]): Promise<void> {
  const packages = tools.flatMap(({ debian = [] }) => debian);
  const asRoot = process.getuid?.() === 0 ? [] : ["sudo"];
  if (packages.length > 0) run([...asRoot, "sh", "-ec", APT_GET, "apt-get", ...packages]);
  for (const { conda, probe, build } of tools) {
    if (conda !== undefined) installFromConda(conda, probe[0]);
    await build?.();
  }
}

function installFromConda(name: string, program: string): void {
  const installed = join(cached(name), "bin", program);
  if (!existsSync(installed))
    run(["micromamba", "create", "-y", "-q", "-p", cached(name), "-c", "conda-forge", name]);
  mkdirSync(cached("bin"), { recursive: true });
  rmSync(cached("bin", program), { force: true });
  symlinkSync(installed, cached("bin", program));
}

function run([program = "", ...args]: readonly string[]): void {
  execFileSync(program, args, { stdio: "pipe" });
}

if (import.meta.main) process.exit(await main(process.argv.slice(2)));
