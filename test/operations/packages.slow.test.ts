import { execFile } from "node:child_process";
import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { type TemporaryDirectory, temporaryDirectory } from "@holdfast/testkit";
import { afterAll, beforeAll, expect, test } from "vitest";
import { writeClusterFile } from "../cli/cluster-file.ts";
import { holdfast, RunningCommand } from "../support/run-command.ts";

const ROOT = fileURLToPath(new URL("../../", import.meta.url));
const MINUTES = 60_000;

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

/** What a program in a README prints. Those with a watch do not end. */
interface Example {
  readonly prints: string;
  readonly ends: boolean;
}

/** `undefined` stands for a program that needs the cluster with TLS: it is only compiled. */
const EXAMPLES: Readonly<Record<string, readonly (Example | undefined)[]>> = {
  "README.md": [
    { prints: "", ends: true },
    { prints: "put cart/3 plums\n", ends: false },
    { prints: "no longer locked\n", ends: true },
    undefined,
  ],
  "packages/client/README.md": [{ prints: "hello\n", ends: false }],
};
/** Examples without imports continue the first one of their page. */
const BEGINNING = `
import { connect } from "@holdfast/client";
await using store = await connect("127.0.0.1:2379");
`;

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
  const examples = await writeExamples(cwd, address);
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
  for (const { program, prints, ends } of examples) {
    await using example = new RunningCommand([], { program, cwd });
    if (ends) expect(await example.exited, example.stderr).toBe(0);
    else await example.prints(/\n/, { within: MINUTES });
    expect(example.stdout).toBe(prints);
  }
});

/** Writes the TypeScript code in the READMEs to files. Returns those that can run, once they are compiled. */
async function writeExamples(directory: string, address: string) {
  const runnable: (Example & { readonly program: string })[] = [];
  for (const [page, examples] of Object.entries(EXAMPLES)) {
    const text = await readFile(join(ROOT, page), "utf8");
    const blocks = [...text.matchAll(/```ts\n(.*?)```/gs)].map(([, code = ""]) => code);
    expect(blocks.length, `the examples in ${page}`).toBe(examples.length);
    for (const [at, block] of blocks.entries()) {
      const code = block.startsWith("import ") ? block : BEGINNING + block;
      const name = join(directory, `${page.replaceAll(/\W/g, "-")}-${at}`);
      await writeFile(`${name}.mts`, code.replaceAll("127.0.0.1:2379", address));
      const example = examples[at];
      if (example !== undefined) runnable.push({ ...example, program: `${name}.mjs` });
    }
  }
  return runnable;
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
