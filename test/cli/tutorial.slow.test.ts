// Follows the README, the tutorial and the start of a guide as a reader does. Only the ports and
// the directory differ.
import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { mkdir, symlink, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import {
  eventually,
  freePorts,
  startCluster,
  type TemporaryDirectory,
  temporaryDirectory,
} from "@holdfast/testkit";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { etcdTool } from "../etcd/etcd-tools.ts";
import { requireTool } from "../support/require-tool.ts";
import { RunningCommand } from "../support/run-command.ts";

const ROOT = fileURLToPath(new URL("../../", import.meta.url));
const CLUSTER_FILE = "cluster-configs/three-nodes.yaml";
const ADDRESS = /127\.0\.0\.1:\d+/g;
const WITHIN_MS = 45_000;

interface Step {
  /** What the reader types, or `save FILE`. */
  readonly command: string;
  /** The output, in which `…` stands for any text, or the contents of the file. */
  readonly text: string;
}

const read = (path: string) => readFileSync(join(ROOT, path), "utf8");

const PAGES = {
  "README.md": read("README.md"),
  "docs/tutorial.md": read("docs/tutorial.md"),
  // The other sections need other clusters.
  "docs/guides/keyspaces.md": read("docs/guides/keyspaces.md")
    .split(/^## /m)
    .filter((section) =>
      /^(Create a keyspace|Use it from a program|Drop a keyspace)\n/.test(section),
    )
    .join(""),
};

describe.each(Object.entries(PAGES))("%s", (_path, page) => {
  const addresses = new Map<string, string>();
  const withFreePorts = (text: string) =>
    text.replace(ADDRESS, (shown) => addresses.get(shown) ?? "");
  /** Each command gets a new shell, which repeats these lines first. */
  const variables: string[] = [];
  let directory: TemporaryDirectory;
  let up: RunningCommand | undefined;

  beforeAll(async () => {
    directory = await temporaryDirectory();
    const shown = read(CLUSTER_FILE).match(ADDRESS) ?? [];
    const ports = await freePorts(shown.length);
    for (const [at, address] of shown.entries()) addresses.set(address, `127.0.0.1:${ports[at]}`);
    const cluster = withFreePorts(read(CLUSTER_FILE));
    variables.push(`export HOLDFAST_ENDPOINTS=${cluster.match(/(?<=client: ")[^"]+/g)?.join(",")}`);
    await mkdir(join(directory.path, dirname(CLUSTER_FILE)));
    await writeFile(join(directory.path, CLUSTER_FILE), cluster);
    await symlink(join(ROOT, "node_modules"), join(directory.path, "node_modules"));
    await symlink(join(ROOT, "packages"), join(directory.path, "packages"));
  });

  afterAll(async () => {
    await up?.[Symbol.asyncDispose]();
    await directory.remove();
  });

  // `npm test` is the command that runs this file.
  const steps = stepsOf(page).filter(({ command }) => command !== "npm test");

  test.for(steps)("$command", async ({ command, text }, context) => {
    const [program, argument = ""] = command.split(" ");
    if (program === "etcdctl" || program === "grpcurl") requireTool(program, context);

    if (command === "save app.mjs") {
      await writeFile(join(directory.path, argument), text);
      await expectTakeOver(join(directory.path, argument));
    } else if (program === "save") {
      const runsIt = (step: Step) => step.command === `node ${argument}`;
      expect(steps.some(runsIt), `a step that runs ${argument}`).toBe(true);
      await writeFile(join(directory.path, argument), withFreePorts(text));
    } else if (command === "npm start") {
      expect(await start()).toMatch(patternOf(text));
    } else if (command === "holdfast status") {
      // A reader is slower than a node that starts.
      await expect.poll(() => run(command), { timeout: WITHIN_MS }).toMatch(patternOf(text));
    } else {
      expect(await run(command)).toMatch(patternOf(text));
    }
  });

  /** Runs the last command of `npm start`. The others install and build, as `npm test` has done. */
  async function start(): Promise<string> {
    const { scripts } = JSON.parse(read("package.json"));
    const [program, ...args] = scripts.start.split("exec node ")[1].split(" ");
    up = new RunningCommand(args, { program, cwd: directory.path });
    const [screen] = await up.prints(/^.*Ctrl-C/s, { within: WITHIN_MS });
    return screen;
  }

  /** Returns the standard output. Rejects if the command fails. */
  async function run(command: string): Promise<string> {
    const line = withFreePorts(command).replace(/^etcdctl/, () => `"${etcdTool("etcdctl")}"`);
    const script = [...variables, line].join("\n");
    if (line.startsWith("export ")) variables.push(line);
    const options = { cwd: directory.path, timeout: WITHIN_MS };
    return (await promisify(execFile)("sh", ["-c", script], options)).stdout.trim();
  }
});

/** Runs three instances of an application, and kills the one that runs the job. */
async function expectTakeOver(app: string): Promise<void> {
  await using cluster = await startCluster({ nodes: 3, app });
  await using store = await cluster.connect();
  const runner = async () => (await store.leader("job"))?.text();
  const first = await eventually(runner);
  await cluster.kill(first);
  await eventually(async () => ![first, undefined].includes(await runner()));
}

/** Returns the steps of all code blocks of a page. Throws for a block that this test cannot run. */
function stepsOf(page: string): Step[] {
  return [...page.matchAll(/```(\w*)\n(.*?)```/gs)].flatMap(([block, language, text = ""]) => {
    const file = /^\/\/ (\w+\.mjs)\n/.exec(text)?.[1];
    if (file !== undefined) return [{ command: `save ${file}`, text }];
    if (language === "text") return [];
    if (language === "sh") {
      const lines = text.trim().split("\n");
      return lines.map((line) => ({ command: line.replace(/ +#.*/, ""), text: "…" }));
    }
    if (!text.startsWith("$ "))
      throw new Error(`this block has no command and no file name:\n${block}`);
    const [, ...parts] = text.split(/^\$ /m);
    return parts.map((part) => {
      const [command = "", ...output] = part.trim().split("\n");
      return { command, text: output.join("\n") };
    });
  });
}

function patternOf(output: string): RegExp {
  const escaped = output.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&");
  return new RegExp(`^${escaped.replaceAll("…", ".*")}$`, "s");
}
