import { execFile } from "node:child_process";
import { cp, mkdir, readdir, readFile, symlink, writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { type TemporaryDirectory, temporaryDirectory } from "@holdfast/testkit";
import { afterAll, beforeAll, expect, test } from "vitest";
import { writeClusterFile } from "../cli/cluster-file.ts";
import { compile, install, pack } from "../support/packed.ts";
import { holdfast, RunningCommand } from "../support/run-command.ts";

const ROOT = fileURLToPath(new URL("../../", import.meta.url));
const MINUTES = 60_000;
const IS_RELEASE = process.env["TESTS"] === "release";
const VITEST = ["node_modules/vitest/vitest.mjs", "run", "--no-file-parallelism"];
const CONSOLE_LIBRARIES = ["preact", "uplot"];

const PROGRAM = `
import { CompactedError, connect, Holdfast, RequestError } from "@holdfast/client";
import { KeyvHoldfast } from "@holdfast/client/keyv";
import { open } from "holdfast";
import "holdfast/unstorage";

const [address = ""] = process.argv.slice(2);
await using store = await connect(address);
const { revision } = await store.put("greeting", JSON.stringify({ text: "hello" }));
const greeting = (await store.get("greeting"))?.json<{ text: string }>();
const at: number = revision;
console.log(greeting?.text, at);

await using embedded: Holdfast = await open();
await new KeyvHoldfast(embedded).set("key", "value");
const error: unknown = await embedded.put("", "").catch((failure: unknown) => failure);
console.log(embedded instanceof Holdfast, error instanceof RequestError, error instanceof CompactedError);
`;

/**
 * The programs of these pages must compile with the packed types.
 * `test/cli/tutorial.slow.test.ts` runs the first two.
 */
const PAGES = {
  readme: "README.md",
  tutorial: "docs/tutorial.md",
  embed: "docs/guides/embed.md",
  sdk: "packages/client/npm-readme.md",
};

let packed: TemporaryDirectory;
/** A directory with nothing but the installed packages. */
let project: string;
let archives: readonly string[];
/** The archives for npm. */
let packages: readonly string[];

beforeAll(async () => {
  packed = await temporaryDirectory();
  const tarballs = await pack(packed.path);
  archives = tarballs.all;
  packages = [tarballs.holdfast, tarballs.client];
  project = join(packed.path, "project");
  await install(project, packages);
}, 5 * MINUTES);

afterAll(() => packed[Symbol.asyncDispose]());

test("packing twice gives the same bytes", { timeout: 3 * MINUTES }, async () => {
  await using again = await temporaryDirectory();

  const second = (await pack(again.path)).all;

  expect(archives).toHaveLength(4);
  for (const [at, path] of archives.entries()) {
    expect((await readFile(path)).equals(await readFile(second[at] ?? ""))).toBe(true);
  }
});

test("packing removes an earlier version from packed/", { timeout: 3 * MINUTES }, async () => {
  const directory = join(ROOT, "packed");
  await mkdir(directory, { recursive: true });
  await writeFile(join(directory, "holdfast-0.0.1.tgz"), "");

  await promisify(execFile)(process.execPath, [join(ROOT, "scripts/release/pack.mjs")]);

  expect((await readdir(directory)).sort()).toEqual(archives.map((path) => basename(path)));
});

test("the packages' manifests and types are valid for npm and TypeScript", async () => {
  for (const path of packages) {
    await run("publint", ["--strict", path]);
    await run("attw", [path]);
  }
});

test("each package has the .proto files, our license, and the notices of all that it bundles", async () => {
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

    expect(files).toContain("proto/etcd/rpc.proto");
    expect(await read(/^LICENSE$/)).toContain("Apache License");
    expect(JSON.parse(await read(/^package\.json$/)).license).toBe("Apache-2.0");
    const notices = (await read(/THIRD-PARTY-LICENSES\.txt$/)).split(/^## (?=\S+ \d)/m).slice(1);
    const bundled = basename(path).includes("client")
      ? ["protobufjs", "long"]
      : [...CONSOLE_LIBRARIES, ...(await librariesOf(["ops/cli", "storage"]))];
    expect(notices.map((notice) => notice.split(" ")[0])).toEqual(expect.arrayContaining(bundled));
    expect(notices.filter((notice) => !/copyright/i.test(notice))).toEqual([]);
  }
});

test("the packages and the examples in the READMEs work in an empty directory", {
  timeout: 5 * MINUTES,
}, async () => {
  const cwd = project;
  await writeFile(join(cwd, "main.mts"), PROGRAM);
  const { path, config } = await writeClusterFile(cwd, { nodes: 1 });
  const address = config.nodes[0]?.client ?? "";
  await writeExamples(cwd, address);
  expect(await compile(cwd, ["*.mts"])).toEqual([]);

  const program = join(cwd, "node_modules/holdfast/packages/holdfast/bin/holdfast.mjs");
  const args = ["serve", "--config", path, "--node", "n1"];
  await using node = new RunningCommand(args, { program, cwd });
  await node.prints(/"event":"start"/, { within: MINUTES });

  const sdk = await promisify(execFile)(process.execPath, ["main.mjs", address], { cwd });
  expect(sdk.stdout).toBe("hello 2\ntrue true false\n");
  const get = await holdfast(["get", "greeting", "--endpoints", address], { program, cwd });
  expect(get.stdout).toBe('{"text":"hello"}\n');
  await using example = new RunningCommand([], { program: "sdk-0.mjs", cwd });
  await example.prints(/\n/, { within: MINUTES });
  expect(example.stdout).toBe("hello\n");
});

/** Each half of the examples' tests takes about 20 s, so each loader runs only one. */
const FIRST_HALF = { files: ["single-job", "failover.test"], count: 3 };
const SECOND_HALF = { files: ["work-queue", "cron"], count: 2 };
const RUNS = [
  ["import", SECOND_HALF],
  ["require", FIRST_HALF],
] as const;

test.for(RUNS)(
  "the examples work with %s",
  { timeout: 10 * MINUTES },
  async ([loader, { files, count }]) => {
    const cwd = join(project, loader);
    await mkdir(join(cwd, "node_modules"), { recursive: true });
    await symlink(join(ROOT, "node_modules/vitest"), join(cwd, "node_modules/vitest"));
    await cp(join(project, "node_modules/holdfast/examples"), join(cwd, "examples"), {
      recursive: true,
    });
    if (loader === "require") await rewriteToRequire(join(cwd, "examples"));
    const env = { ...process.env, NO_COLOR: "1" };
    const run = (...args: string[]) => promisify(execFile)(process.execPath, args, { cwd, env });

    expect(await run("examples/feature-flags.mjs")).toEqual({
      stdout: "customers see the old checkout\ncustomers see the new checkout\n",
      stderr: "",
    });
    expect((await run("examples/bank.mjs")).stdout).toMatch(
      /^[1-9].*\n(\w+: \d+\n){3}total: 300\n$/,
    );
    expect((await run("--print", 'typeof require("@holdfast/client").connect')).stdout).toBe(
      "function\n",
    );
    const tests = await run(...VITEST, ...files);
    expect(tests.stdout).toContain(`Tests  ${count} passed (${count})`);
  },
);

// The installation and the build of Next.js take more than a minute.
if (IS_RELEASE) {
  test("the Next.js example works", { timeout: 10 * MINUTES }, async () => {
    const cwd = join(packed.path, "nextjs");
    await cp(join(project, "node_modules/holdfast/examples/nextjs"), cwd, { recursive: true });
    await install(cwd, packages);
    await symlink(join(ROOT, "node_modules/vitest"), join(cwd, "node_modules/vitest"));
    const env = { ...process.env, NO_COLOR: "1" };

    const tests = await promisify(execFile)(process.execPath, VITEST, { cwd, env });

    expect(tests.stdout).toContain("Tests  2 passed (2)");
  });
}

/** Makes the programs in a directory load `holdfast` with `require`. */
async function rewriteToRequire(directory: string): Promise<void> {
  const require = 'process.getBuiltinModule("module").createRequire(import.meta.url)';
  for (const name of await readdir(directory, { recursive: true })) {
    if (!name.endsWith(".mjs")) continue;
    const code = await readFile(join(directory, name), "utf8");
    if (!code.includes('from "holdfast')) continue;
    const changed = code.replace(
      /import (\{.*\}) from ("holdfast.*")/g,
      `const $1 = ${require}($2)`,
    );
    expect(changed).not.toBe(code);
    await writeFile(join(directory, name), changed);
  }
}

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
