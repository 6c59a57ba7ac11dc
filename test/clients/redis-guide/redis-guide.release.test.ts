// The code of docs/guides/redis.md, in projects that have installed only one of the two packages.
import { copyFile, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { Subprocess, type TemporaryDirectory, temporaryDirectory } from "@holdfast/testkit";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { compile, install, pack, type Tarballs } from "../../support/packed.ts";
import { sharedCluster } from "../../support/shared-cluster.ts";

const GUIDE = await readFile(new URL("../../../docs/guides/redis.md", import.meta.url), "utf8");
const LIBRARIES = [
  "@fastify/cookie@11.1.6",
  "@fastify/session@11.2.2",
  "@types/express-session@1.19.0",
  "@types/node@26.6.13",
  "eventsource@4.1.0",
  "express@5.3.0",
  "express-session@1.19.0",
  "fastify@5.12.10",
  "zod@4.7.3",
];

const cluster = sharedCluster({ nodes: 1 });
let directory: TemporaryDirectory;
let tarballs: Tarballs;

beforeAll(async () => {
  directory = await temporaryDirectory();
  tarballs = await pack(directory.path);
});

afterAll(() => directory.remove());

describe.for([
  ["holdfast", "holdfast"],
  ["@holdfast/client", "client"],
] as const)("with only %s", ([name, tarball]) => {
  let cwd: string;
  let errors: readonly string[];

  beforeAll(async () => {
    cwd = join(directory.path, tarball);
    await install(cwd, [tarballs[tarball], ...LIBRARIES]);
    await writeFile(join(cwd, "package.json"), JSON.stringify({ type: "module" }));
    for (const [file, code] of [...recipes(), ["commands.ts", commands()] as const])
      await writeFile(join(cwd, file), code.replaceAll('from "holdfast"', `from "${name}"`));
    await copyFile(new URL("checks.mjs", import.meta.url), join(cwd, "checks.mjs"));
    errors = await compile(cwd, ["*.ts"], {
      lib: ["es2025", "esnext.disposable", "dom"],
      noImplicitOverride: true,
      noUncheckedIndexedAccess: true,
      verbatimModuleSyntax: true,
    });
  });

  test("the recipes compile under strict TypeScript", () => {
    expect(errors).toEqual([]);
  });

  test("the recipes work", async () => {
    const env = { HOLDFAST_ENDPOINTS: `http://${cluster().node("n1").client}` };

    const command = [process.execPath, "--test-reporter=tap", "checks.mjs"];
    await using checks = new Subprocess({ command, cwd, env });
    const code = await checks.exited;

    expect({ code, stderr: checks.stderr }, checks.stdout).toEqual({ code: 0, stderr: "" });
    expect(checks.stdout).toMatch(/^# pass [1-9]/m);
  });
});

/** Returns the file name and the code of each code block. */
function recipes(): readonly (readonly [string, string])[] {
  return [...GUIDE.matchAll(/^```\w*\n(.*?)^```/gms)].map(([, code = ""]) => {
    const [, file] = /^\/\/ (\S+\.ts)\n/.exec(code) ?? [];
    if (file === undefined) throw new Error(`start this block with its file name:\n${code}`);
    return [file, code];
  });
}

/** Returns a module with a function for each row of the command table. */
function commands(): string {
  const rows = [...GUIDE.matchAll(/^\| `([A-Z].*?)` \| `(.*?)` \|/gm)];
  const functions = rows.map(([, redis, code]) => `"${redis}": async () => ${code},`);
  return `import { store } from "./store.js";\nexport const commands = {\n${functions.join("\n")}\n};`;
}
