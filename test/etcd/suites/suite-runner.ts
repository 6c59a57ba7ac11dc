import { execFile, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdir, open, readFile, symlink } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { temporaryDirectory } from "@holdfast/testkit";
import { buildSuite, etcdTool } from "../etcd-tools.ts";

export const HOLDFAST_ETCD: string = fileURLToPath(
  new URL("../../../packages/holdfast/bin/holdfast-etcd.mjs", import.meta.url),
);
const LOG_READER = fileURLToPath(new URL("./persisted-requests.mjs", import.meta.url));
/** For one test with all its subtests. */
const TEST_SECONDS_MAX = 400;
/** The namespace of processes ends the servers that a failed test leaves behind. */
const IN_NAMESPACE = [
  "--net",
  "--pid",
  "--mount-proc",
  "--kill-child",
  "sh",
  "-c",
  'ip link set lo up && "$@"',
  "sh",
];

/**
 * The tests use fixed ports. Only with a network namespace for each can they run beside anything
 * else.
 */
export function hasNamespaces(): boolean {
  return spawnSync("unshare", [...IN_NAMESPACE, "true"]).status === 0;
}

/**
 * Runs the tests of one suite of etcd, each in a process of its own, so that a test that hangs ends
 * no other.
 */
export class SuiteRunner {
  readonly #program: string;
  readonly #sources: string;
  readonly #launcher: readonly string[] = hasNamespaces() ? ["unshare", ...IN_NAMESPACE] : [];

  static async open(suite: string): Promise<SuiteRunner> {
    const { program, sources } = await buildSuite(suite);
    return new SuiteRunner(program, sources);
  }

  private constructor(program: string, sources: string) {
    this.#program = program;
    this.#sources = sources;
  }

  async list(): Promise<readonly string[]> {
    const { stdout } = await promisify(execFile)(this.#program, ["-test.list=^Test"]);
    return stdout.match(/^Test\w+$/gm) ?? [];
  }

  /**
   * Runs a test against the program `server`. Resolves with its output. `done` names subtests to
   * leave out.
   */
  async run(
    test: string,
    { server, minRate }: { readonly server: string; readonly minRate: string },
    done: readonly string[],
  ): Promise<string> {
    await using directory = await temporaryDirectory();
    // The tests expect the layout of etcd's repository, and some write to their working directory.
    const at = (path: string): string => join(directory.path, path);
    for (const path of ["bin", "tests/suite"]) await mkdir(at(path), { recursive: true });
    await symlink(join(this.#sources, "fixtures"), at("tests/fixtures"));
    await symlink(server, at("bin/etcd"));
    for (const tool of ["etcdctl", "etcdutl"] as const)
      await symlink(etcdTool(tool), at(`bin/${tool}`));
    const flags = ["-test.v", `-test.run=${exactly(test)}`, `-test.timeout=${TEST_SECONDS_MAX}s`];
    if (done.length > 0) flags.push(`-test.skip=${done.map(exactly).join("|")}`);
    const [command = "", ...args] = [...this.#launcher, this.#program, ...flags];
    const { PATH, HOME } = process.env;
    await using output = await open(at("log"), "w");
    const child = spawn(command, args, {
      cwd: at("tests/suite"),
      // With EXPECT_DEBUG, the log has the output of all programs.
      env: {
        PATH,
        HOME,
        TMPDIR: directory.path,
        EXPECT_DEBUG: "true",
        MIN_RATE: minRate,
        LOG_READER,
      },
      stdio: ["ignore", output.fd, output.fd],
    });
    await once(child, "exit");
    return readFile(at("log"), "utf8");
  }
}

/** Go matches each level of a name with an expression of its own. */
function exactly(name: string): string {
  return `^${name.replace(/[^\w/]/g, "\\$&").replaceAll("/", () => "$/^")}$`;
}
