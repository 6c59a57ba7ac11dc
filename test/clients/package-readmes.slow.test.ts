import { execFile } from "node:child_process";
import { mkdir, readFile, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { temporaryDirectory } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { workerCluster } from "../support/shared-cluster.ts";

const PACKAGES = fileURLToPath(new URL("../../packages", import.meta.url));
const cluster = workerCluster();

test.for(["raft", "storage", "transport", "client"])(
  "the example in the README of %s prints what its comment says",
  async (name) => {
    await using directory = await temporaryDirectory();
    const cwd = directory.path;
    const [code = ""] =
      /(?<=```js\n).*?(?=```)/s.exec(await readFile(join(PACKAGES, name, "README.md"), "utf8")) ??
      [];
    await mkdir(join(cwd, "node_modules"));
    await symlink(PACKAGES, join(cwd, "node_modules/@holdfast"));
    await writeFile(
      join(cwd, "example.mjs"),
      code.replace("127.0.0.1:2379", cluster().endpoints[0] ?? ""),
    );

    const { stdout } = await promisify(execFile)(process.execPath, ["example.mjs"], { cwd });

    expect(stdout.trim()).toBe(/console\.log.* \/\/ (.+)/.exec(code)?.[1]);
  },
);
