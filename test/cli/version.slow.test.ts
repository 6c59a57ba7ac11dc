import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { temporaryDirectory } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { holdfast } from "../support/run-command.ts";
import { sharedCluster } from "../support/shared-cluster.ts";

const cluster = sharedCluster({ nodes: 1 });
const COMMIT = "0123456789abcdef0123456789abcdef01234567";
const SCRIPTS = fileURLToPath(new URL("../../scripts/build/", import.meta.url));

test("the command, a node's log, its status and its metrics have the same version and commit", async () => {
  const [node] = cluster().nodes;
  const { stdout } = await holdfast(["--version"]);
  const [, version, commit] = /^holdfast (\d+\.\d+\.\d+) \((\S+)\)\n$/.exec(stdout) ?? [];
  const [started = ""] = (await node?.logs())?.split("\n") ?? [];
  const status = await holdfast(["--endpoints", node?.client ?? "", "status"]);
  const metrics = [...((await node?.metrics())?.keys() ?? [])];

  expect(commit).toMatch(/^[0-9a-f]{12}(-dirty)?$|^unknown$/);
  expect(JSON.parse(started)).toMatchObject({ code: "starting-node", version, commit });
  expect(status.stdout).toContain(` ${version} (${commit}) `);
  expect(metrics).toContainEqual(
    expect.stringMatching(`^holdfast_build_info{version="${version}",commit="${commit}",`),
  );
});

test("the commit is known without a repository, from the archive or from HOLDFAST_COMMIT", async () => {
  await using directory = await temporaryDirectory();
  const scripts = join(directory.path, "scripts");
  const found = (env: NodeJS.ProcessEnv) => {
    const program = `import("${scripts}/find-commit.mjs").then((it) => console.log(it.findCommit(${JSON.stringify(directory.path)})))`;
    const options = { env: { PATH: process.env["PATH"], ...env }, encoding: "utf8" } as const;
    return execFileSync(process.execPath, ["-e", program], options).trim();
  };
  mkdirSync(scripts);
  cpSync(join(SCRIPTS, "find-commit.mjs"), join(scripts, "find-commit.mjs"));

  cpSync(join(SCRIPTS, "archived-commit.txt"), join(scripts, "archived-commit.txt"));
  expect(found({})).toBe("unknown");
  expect(found({ HOLDFAST_COMMIT: "abc" })).toBe("abc");

  writeFileSync(join(scripts, "archived-commit.txt"), `${COMMIT}\n`);
  expect(found({})).toBe(COMMIT.slice(0, 12));
});
