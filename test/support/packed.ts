// Helpers for tests that use the packed packages as an application would.
import { execFile } from "node:child_process";
import { mkdir, readdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";

const ROOT = fileURLToPath(new URL("../../", import.meta.url));
const run = promisify(execFile);

/** The paths of the tarballs from `npm run pack`. */
export interface Tarballs {
  readonly holdfast: string;
  readonly client: string;
  /** Includes the chart and its controller. Sorted by name. */
  readonly all: readonly string[];
}

/** Packs the built repository into an empty directory. */
export async function pack(directory: string): Promise<Tarballs> {
  await run(process.execPath, [join(ROOT, "scripts/release/pack.mjs"), directory]);
  const names = (await readdir(directory)).sort();
  const pathOf = (pattern: RegExp) => join(directory, names.find((one) => pattern.test(one)) ?? "");
  return {
    holdfast: pathOf(/^holdfast-\d/),
    client: pathOf(/^holdfast-client-/),
    all: names.map((name) => join(directory, name)),
  };
}

/** Installs tarballs, or packages from npm, in a directory. Creates it if necessary. */
export async function install(directory: string, packages: readonly string[]): Promise<void> {
  await mkdir(directory, { recursive: true });
  const options = ["--prefer-offline", "--no-audit", "--no-fund", "--prefix", directory];
  await run("npm", ["install", ...options, ...packages]);
}

/**
 * Compiles the programs in a directory with strict TypeScript, and writes their JavaScript beside
 * them. Returns the first line of each error.
 *
 * @param options additions to the `compilerOptions`
 */
export async function compile(
  directory: string,
  include: readonly string[],
  options: Readonly<Record<string, unknown>> = {},
): Promise<readonly string[]> {
  const compilerOptions = {
    module: "nodenext",
    target: "es2025",
    lib: ["es2025", "esnext.disposable"],
    types: ["node"],
    strict: true,
    exactOptionalPropertyTypes: true,
    skipLibCheck: false,
    ...options,
  };
  await writeFile(join(directory, "tsconfig.json"), JSON.stringify({ compilerOptions, include }));
  return run(join(ROOT, "node_modules/.bin/tsc"), ["--pretty", "false"], { cwd: directory }).then(
    () => [],
    (failure: { readonly stdout?: string }) =>
      failure.stdout?.match(/^\S.*/gm) ?? Promise.reject(failure),
  );
}
