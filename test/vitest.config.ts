import { existsSync, readFileSync, statfsSync } from "node:fs";
import { availableParallelism } from "node:os";
import { relative } from "node:path";
import { fileURLToPath } from "node:url";
import { defineConfig, type TestProjectInlineConfiguration } from "vitest/config";
import { BaseSequencer, type TestSpecification } from "vitest/node";
import { useCachedPrograms } from "./support/cache.ts";
import { mutantPlugin } from "./support/mutant-plugin.ts";

useCachedPrograms();

/**
 * The end of a file's name says which command runs it. Each command sets TESTS, and this table says
 * which files it leaves to the others. Without TESTS, Vitest runs any file that you name.
 */
const LEFT_OUT: Record<string, string[]> = {
  quick: ["**/*.{slow,release}.test.ts"],
  slow: ["**/!(*.slow).test.ts"],
};
const { TESTS = "", STALLS } = process.env;

const MEMORY_DISK = "/dev/shm";
const MEMORY_DISK_BYTES_MIN = 1024 ** 3;

/** Returns a directory in memory, if there is one, because unit tests do not depend on the disk. */
function temporaryDirectories(): { readonly TMPDIR?: string } {
  if (!existsSync(MEMORY_DISK)) return {};
  const { bavail, bsize } = statfsSync(MEMORY_DISK);
  return bavail * bsize < MEMORY_DISK_BYTES_MIN ? {} : { TMPDIR: MEMORY_DISK };
}

const stalls = ["--import", new URL("support/random-stalls.mjs", import.meta.url).href];
const execArgv = STALLS === undefined ? [] : stalls;

const ROOT = fileURLToPath(new URL("..", import.meta.url));
const WORKERS = Math.max(3, availableParallelism() - 1);
/** The tests that download packages may need the certificates of a proxy. */
const FOR_DOWNLOADS = { NODE_EXTRA_CA_CERTS: process.env["NODE_EXTRA_CA_CERTS"] ?? "" };
/**
 * Programs that tests start from source would otherwise strip the types of each file every time.
 */
const FROM_SOURCE = { NODE_COMPILE_CACHE: `${ROOT}node_modules/.cache/node` };

type Group = NonNullable<TestProjectInlineConfiguration["test"]> & { include: string[] };

/**
 * The groups say how many files share two cores. A file belongs to the first group that matches it,
 * and the last group takes all remaining files. .ci/run names each group that has slow tests.
 */
const GROUPS: readonly Group[] = [
  {
    // scripts/test/with-image.sh and scripts/test/test-chart.sh give these tests their
    // surroundings.
    name: "deploy",
    include: ["test/deploy/*.test.ts"],
    maxWorkers: 1,
    isolate: true,
    testTimeout: 1_200_000,
    hookTimeout: 600_000,
    expect: { poll: { timeout: 300_000, interval: 1000 } },
    sequence: { groupOrder: 5 },
  },
  {
    // Real time does not matter to these tests, so CI gives them only the CPU time that others
    // leave.
    name: "simulator",
    include: [
      "packages/testing/sim/test/*.{slow,release}.test.ts",
      "packages/raft/test/{explorer,mutants}/*.test.ts",
    ],
    maxWorkers: WORKERS,
    env: FROM_SOURCE,
    testTimeout: 1_800_000,
    sequence: { groupOrder: 1 },
  },
  {
    // Many of these tests measure times, run at full speed, or have five nodes and more.
    name: "release",
    include: ["{packages,test}/**/*.release.test.ts"],
    maxWorkers: 1,
    isolate: true,
    execArgv,
    env: FOR_DOWNLOADS,
    testTimeout: 600_000,
    hookTimeout: 600_000,
    sequence: { groupOrder: 4 },
  },
  {
    // These tests measure times, or rebuild nodes many times.
    name: "alone",
    include: [
      "packages/store/server/test/limits/large-responses.*test.ts",
      "test/clients/matrix/*.slow.test.ts",
      "test/failover/{all-killed,one-node-killed}.*test.ts",
      "test/faults/{chaos-*,flipped-bytes,full-disk,partitions,slow-requests}.*test.ts",
      "test/operations/recover.*test.ts",
      "test/performance/memory-limit.*test.ts",
    ],
    maxWorkers: 1,
    execArgv,
    sequence: { groupOrder: 3 },
  },
  {
    // These tests count elections or have deadlines of a few seconds, so a third file could fail
    // them.
    name: "faults",
    include: [
      "test/{failover,faults}/*.slow.test.ts",
      "test/embedded/process.*test.ts",
      "test/operations/{process,releases/rolling-upgrade}.*test.ts",
      "test/security/{bad-*,many-connections}.*test.ts",
      "test/support/private-network.*test.ts",
    ],
    maxWorkers: 2,
    execArgv,
    sequence: { groupOrder: 2 },
  },
  {
    // These tests download packages.
    name: "npm",
    include: ["test/operations/npm-install.*test.ts"],
    maxWorkers: WORKERS,
    isolate: true,
    env: FOR_DOWNLOADS,
    sequence: { groupOrder: 1 },
  },
  {
    name: "unit",
    include: ["packages/**/*.test.ts"],
    maxWorkers: WORKERS,
    env: { ...temporaryDirectories(), ...FROM_SOURCE },
    sequence: { groupOrder: 1 },
  },
  {
    name: "cluster",
    include: ["**/*.test.ts"],
    maxWorkers: WORKERS,
    execArgv,
    sequence: { groupOrder: 1 },
  },
];

/**
 * `holdfast` exports its bundle, for the programs that tests start. The tests themselves import its
 * source, which shares its classes with the other packages.
 */
const alias = [
  { find: /^holdfast$/, replacement: `${ROOT}packages/holdfast/src/index.ts` },
  { find: /^holdfast\/(\w+)$/, replacement: `${ROOT}packages/holdfast/src/$1.ts` },
];

const projects = GROUPS.map(
  ({ env, ...group }, index): TestProjectInlineConfiguration => ({
    resolve: { alias },
    plugins: [mutantPlugin()],
    test: {
      exclude: [
        "**/{node_modules,.*}/**",
        ...GROUPS.slice(0, index).flatMap(({ include }) => include),
        ...(LEFT_OUT[TESTS] ?? []),
      ],
      // The files of a worker share modules, because no test changes their state.
      isolate: false,
      // Each process of Node.js would first parse these certificates, in up to 0.2 s.
      env: { NODE_EXTRA_CA_CERTS: "", ...env },
      setupFiles: ["test/support/show-logs.ts"],
      // Long enough for busy machines.
      testTimeout: 90_000,
      hookTimeout: 90_000,
      expect: { poll: { timeout: 30_000 } },
      ...group,
    },
  }),
);

const SECONDS: Record<string, number> = JSON.parse(
  readFileSync(`${ROOT}test/seconds.json`, "utf8"),
).slow;

/**
 * Starts the longest files of each group first, so that no group ends with one busy worker. The
 * files that share a worker's cluster come last, because its nodes also need CPU time while idle.
 */
class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const seconds = (path: string): number =>
      readFileSync(path, "utf8").includes("workerCluster(")
        ? -1
        : (SECONDS[relative(ROOT, path)] ?? 0);
    const sorted = (await super.sort(files)).map((file) => ({
      file,
      seconds: seconds(file.moduleId),
    }));
    // Vitest starts a new worker whenever the group changes.
    const groups = [...new Set(sorted.map(({ file }) => file.project))];
    return groups.flatMap((group) =>
      sorted
        .filter(({ file }) => file.project === group)
        .sort((one, other) => other.seconds - one.seconds)
        .map(({ file }) => file),
    );
  }
}

export default defineConfig({
  root: ROOT,
  test: {
    projects,
    tags: [
      { name: "release", description: "a test of a slow file that only the release run includes" },
    ],
    sequence: { sequencer: LongestFirst },
    reporters: ["default", "./scripts/test/closing-line-reporter.mjs"],
  },
});
