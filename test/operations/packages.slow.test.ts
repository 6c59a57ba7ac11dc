import { execFile } from "node:child_process";
import { readdir, readFile, writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { type TemporaryDirectory, temporaryDirectory } from "@holdfast/testkit";
import { afterAll, beforeAll, expect, test } from "vitest";
import { writeClusterFile } from "../cli/cluster-file.ts";
import { holdfast, RunningCommand } from "../support/run-command.ts";

const ROOT = fileURLToPath(new URL("../../", import.meta.url));
const MINUTES = 60_000;
const CONSOLE_LIBRARIES = ["preact", "uplot"];

const PROGRAM = `
import { connect } from "@holdfast/client";

const [address = ""] = process.argv.slice(2);
await using store = await connect(address);
const { revision } = await store.put("greeting", JSON.stringify({ text: "hello" }));
const greeting = (await store.get("greeting"))?.json<{ text: string }>();
const at: number = revision;
console.log(greeting?.text, at);
`;

const TSCONFIG = {
  compilerOptions: {
    module: "nodenext",
    target: "es2023",
    lib: ["es2023", "esnext.disposable"],
    types: ["node"],
    strict: true,
    exactOptionalPropertyTypes: true,
    skipLibCheck: false,
  },
  include: ["*.mts"],
};

/** The programs of these pages must compile with the packed types. `test/cli/tutorial.slow.test.ts` runs the first two. */
const PAGES = {
  readme: "README.md",
  tutorial: "docs/tutorial.md",
  sdk: "packages/client/README.md",
};

let packed: TemporaryDirectory;
let packages: readonly string[];

beforeAll(async () => {
  packed = await temporaryDirectory();
  packages = await pack(packed.path);
}, 3 * MINUTES);

afterAll(() => packed[Symbol.asyncDispose]());

test("packing twice gives the same bytes", { timeout: 3 * MINUTES }, async () => {
  await using again = await temporaryDirectory();

  const second = await pack(again.path);

  expect(packages).toHaveLength(2);
  for (const [at, path] of packages.entries()) {
    expect((await readFile(path)).equals(await readFile(second[at] ?? ""))).toBe(true);
  }
});

test("the packages' manifests and types are valid for npm and TypeScript", async () => {
  for (const path of packages) await run("publint", ["--strict", path]);
  const client = packages.find((path) => path.includes("client")) ?? "";
  await run("attw", ["--profile", "esm-only", client]);
});

test("each package has our licence, and the notices of all that it bundles", async () => {
  for (const path of packages) {
    await using directory = await temporaryDirectory();
    await promisify(execFile)("tar", ["-xzf", path, "--strip-components=1", "-C", directory.path]);
    const files = await readdir(directory.path, { recursive: true });
    const read = async (pattern: RegExp) => {
      const paths = files
        .filter((file) => pattern.test(file))
        .map((file) => join(directory.path, file));
      return (await Promise.all(paths.map((file) => readFile(file, "utf8")))).join("\n");
    };

    expect(await read(/^LICENSE$/)).toContain("Apache License");
    expect(JSON.parse(await read(/^package\.json$/)).license).toBe("Apache-2.0");
    const notices = (await read(/THIRD-PARTY-LICENSES\.txt$/)).split(/^## (?=\S+ \d)/m).slice(1);
    const bundled = basename(path).includes("client")
      ? ["protobufjs", "long"]
      : [...CONSOLE_LIBRARIES, ...(await librariesOf(["cli", "storage"]))];
    expect(notices.map((notice) => notice.split(" ")[0])).toEqual(expect.arrayContaining(bundled));
    expect(notices.filter((notice) => !/copyright/i.test(notice))).toEqual([]);
  }
});

test("the packages and the examples in the READMEs work in an empty directory", {
  timeout: 5 * MINUTES,
}, async () => {
  await using directory = await temporaryDirectory();
  const cwd = directory.path;
  const options = ["--prefer-offline", "--no-audit", "--no-fund"];
  await promisify(execFile)("npm", ["install", ...options, ...packages], { cwd });
  await writeFile(join(cwd, "main.mts"), PROGRAM);
  const { path, config } = await writeClusterFile(cwd, { nodes: 1 });
  const address = config.nodes[0]?.client ?? "";
  await writeExamples(cwd, address);
  await writeFile(join(cwd, "tsconfig.json"), JSON.stringify(TSCONFIG));
  await run("tsc", ["--project", cwd]);

  const program = join(cwd, "node_modules/holdfast/packages/cli/bin/holdfast.mjs");
  const args = ["serve", "--config", path, "--node", "n1"];
  await using node = new RunningCommand(args, { program, cwd });
  await node.prints(/"msg":"node serves"/, { within: MINUTES });

  const sdk = await promisify(execFile)(process.execPath, ["main.mjs", address], { cwd });
  expect(sdk.stdout).toBe("hello 2\n");
  const get = await holdfast(["get", "greeting", "--endpoints", address], { program, cwd });
  expect(get.stdout).toBe('{"text":"hello"}\n');
  await using example = new RunningCommand([], { program: "sdk-0.mjs", cwd });
  await example.prints(/\n/, { within: MINUTES });
  expect(example.stdout).toBe("hello\n");
});

/** Returns the outside dependencies of packages of the workspace. */
async function librariesOf(names: readonly string[]): Promise<string[]> {
  const manifests = names.map((name) =>
    readFile(join(ROOT, "packages", name, "package.json"), "utf8"),
  );
  return (await Promise.all(manifests))
    .flatMap((text) => Object.keys(JSON.parse(text).dependencies))
    .filter((name) => !name.startsWith("@holdfast/"));
}

/** Writes the programs of the pages to TypeScript files. */
async function writeExamples(directory: string, address: string): Promise<void> {
  for (const [name, page] of Object.entries(PAGES)) {
    const text = await readFile(join(ROOT, page), "utf8");
    const blocks = [...text.matchAll(/```[jt]s\n(.*?)```/gs)];
    expect(blocks, `the examples in ${page}`).not.toEqual([]);
    for (const [at, [, code = ""]] of blocks.entries()) {
      await writeFile(
        join(directory, `${name}-${at}.mts`),
        code.replaceAll("127.0.0.1:2379", address),
      );
    }
  }
}

/** Runs a command of the repository's development dependencies. */
async function run(command: string, args: readonly string[]): Promise<void> {
  await promisify(execFile)(join(ROOT, "node_modules/.bin", command), args);
}

/** Returns the paths of the packages. */
async function pack(directory: string): Promise<readonly string[]> {
  await promisify(execFile)(process.execPath, [join(ROOT, "scripts/pack.mjs"), directory]);
  return (await readdir(directory)).sort().map((name) => join(directory, name));
}
