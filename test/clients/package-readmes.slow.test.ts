import { execFile } from "node:child_process";
import { mkdir, readFile, symlink, writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { temporaryDirectory } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { workerCluster } from "../support/shared-cluster.ts";

const PACKAGES = fileURLToPath(new URL("../../packages", import.meta.url));
const CORE = ["raft", "storage", "transport", "client"];
const cluster = workerCluster();

test.for(CORE)("the example in the README of %s prints what its comment says", async (name) => {
  await using directory = await temporaryDirectory();
  const cwd = directory.path;
  const [code = ""] =
    /(?<=```js\n).*?(?=```)/s.exec(await readFile(join(PACKAGES, name, "README.md"), "utf8")) ?? [];
  const scope = join(cwd, "node_modules/@holdfast");
  await mkdir(scope, { recursive: true });
  for (const path of [...CORE, "shared/base"])
    await symlink(join(PACKAGES, path), join(scope, basename(path)));
  await writeFile(
    join(cwd, "example.mjs"),
    code.replace("127.0.0.1:2379", cluster().endpoints[0] ?? ""),
  );

  const { stdout } = await promisify(execFile)(process.execPath, ["example.mjs"], { cwd });

  expect(stdout.trim()).toBe(/console\.log.* \/\/ (.+)/.exec(code)?.[1]);
});
