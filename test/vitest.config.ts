import { existsSync, statfsSync } from "node:fs";
import { defineConfig, type TestProjectInlineConfiguration } from "vitest/config";
import { BaseSequencer, type TestSpecification } from "vitest/node";
import { mutantPlugin } from "./support/mutant-plugin.ts";

/**
 * The end of a file's name says which command runs it. Each command sets TESTS, and this table says
 * which files it leaves to the others. Without TESTS, Vitest runs any file that you name.
 */
const LEFT_OUT: Record<string, string[]> = {
  quick: ["**/*.{slow,soak,bench,deploy}.test.ts"],
  slow: ["**/!(*.slow).test.ts"],
  soak: ["**/*.{bench,deploy}.test.ts"],
  deploy: ["**/!(*.deploy).test.ts"],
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

/**
 * The groups say how many files share two cores. A file belongs to the first group that matches it,
 * and the last group takes all remaining files. .ci/run names each group that has slow tests.
 */
const GROUPS = [
  {
    // CI never runs these tests, so they are the most likely to fail. They come first.
    name: "soak",
    include: ["{packages,test}/**/*.{soak,bench}.test.ts"],
    maxWorkers: 1,
    isolate: true,
    testTimeout: 600_000,
    hookTimeout: 600_000,
    sequence: { groupOrder: 1 },
  },
  {
    // scripts/test-deployment.sh gives these tests their namespaces and the image.
    name: "deploy",
    include: ["test/deploy/*.test.ts"],
    maxWorkers: 1,
    isolate: true,
    testTimeout: 1_200_000,
    hookTimeout: 600_000,
    expect: { poll: { timeout: 300_000, interval: 500 } },
    sequence: { groupOrder: 6 },
  },
  {
    // These tests measure times, run at full speed, or rebuild nodes many times.
    name: "alone",
    include: [
      "packages/server/test/large-{answers,requests}.*test.ts",
      "test/cli/rolling-restart-go.*test.ts",
      "test/clients/http2-conformance.*test.ts",
      "test/failover/{all-killed,leader-stopped,one-node-killed}.*test.ts",
      "test/faults/{chaos-*,flipped-bytes,full-disk,partitions,rolling-restart}.*test.ts",
      "test/operations/{grow-and-shrink,guides,recover,second-voter}.*test.ts",
      "test/{performance,security/hostile}/*.test.ts",
    ],
    maxWorkers: 1,
    isolate: true,
    execArgv,
    sequence: { groupOrder: 5 },
  },
  {
    // These tests count elections or have deadlines of a few seconds, so a third file could fail
    // them.
    name: "faults",
    include: [
      "test/{failover,faults}/*.test.ts",
      "test/embedded/process.*test.ts",
      "test/operations/{process,rolling-upgrade}.*test.ts",
      "test/security/{bad-*,many-connections}.*test.ts",
      "test/support/private-network.*test.ts",
    ],
    maxWorkers: 2,
    execArgv,
    sequence: { groupOrder: 4 },
  },
  {
    // Real time does not matter to these tests, so CI gives them only the CPU time that others
    // leave.
    name: "simulator",
    include: ["packages/sim/test/*.slow.test.ts", "packages/raft/test/mutants/*.test.ts"],
    maxWorkers: 3,
    testTimeout: 1_800_000,
    sequence: { groupOrder: 2 },
  },
  {
    name: "unit",
    include: ["packages/**/*.test.ts"],
    maxWorkers: 3,
    env: temporaryDirectories(),
    sequence: { groupOrder: 2 },
  },
  {
    name: "cluster",
    include: ["**/*.test.ts"],
    maxWorkers: 3,
    execArgv,
    sequence: { groupOrder: 3 },
  },
];

/** Tests run from source: this export condition maps every workspace package to src/. */
const resolve = { conditions: ["@holdfast/source"] };

const projects = GROUPS.map(
  (group, index): TestProjectInlineConfiguration => ({
    resolve,
    ssr: { resolve },
    plugins: [mutantPlugin()],
    test: {
      exclude: [
        "**/{node_modules,.*}/**",
        ...GROUPS.slice(0, index).flatMap(({ include }) => include),
        ...(LEFT_OUT[TESTS] ?? []),
      ],
      // The files of a worker share modules, because no test changes their state.
      isolate: false,
      // Long enough for busy machines.
      testTimeout: 90_000,
      hookTimeout: 90_000,
      expect: { poll: { timeout: 30_000 } },
      ...group,
    },
  }),
);

const LONGEST =
  /\/(backup-targets|doctor|etcdctl|keyspaces|paused-nodes|peer-network|seeds)\.slow\.test\.ts$/;

/** Starts the longest files first, so that no group ends with one busy worker. */
class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification): number => (LONGEST.test(moduleId) ? 0 : 1);
    return (await super.sort(files)).sort((one, other) => rank(one) - rank(other));
  }
}

export default defineConfig({
  root: new URL("..", import.meta.url).pathname,
  test: {
    projects,
    sequence: { sequencer: LongestFirst },
    reporters: ["default", "./scripts/closing-line-reporter.mjs"],
  },
});
