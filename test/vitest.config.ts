import { existsSync, statfsSync } from "node:fs";
import { defineConfig, type TestProjectInlineConfiguration } from "vitest/config";
import { mutantPlugin } from "./support/mutant-plugin.ts";

// Tests run from source: the "@holdfast/source" export condition maps every workspace package to src/.
const fromSource = {
  resolve: { conditions: ["@holdfast/source"] },
  ssr: { resolve: { conditions: ["@holdfast/source"] } },
};

/**
 * The end of a file's name says which command runs it. Each command sets TESTS, and this table says
 * which files it leaves to the others. Without TESTS, Vitest runs any file that you name.
 */
const LEFT_OUT: Record<string, string[]> = {
  quick: ["**/*.{slow,soak}.test.ts"],
  slow: ["**/!(*.slow).test.ts"],
  soak: [],
};
const leftOut = LEFT_OUT[process.env["TESTS"] ?? ""] ?? [];

const SOAK = "test/**/*.soak.test.ts";

const MEMORY_DISK = "/dev/shm";
const MEMORY_DISK_BYTES_MIN = 1024 ** 3;

/** Returns a directory in memory, if there is one, because unit tests do not depend on the disk. */
function temporaryDirectories(): { readonly TMPDIR?: string } {
  if (!existsSync(MEMORY_DISK)) return {};
  const { bavail, bsize } = statfsSync(MEMORY_DISK);
  return bavail * bsize < MEMORY_DISK_BYTES_MIN ? {} : { TMPDIR: MEMORY_DISK };
}

/** Long enough for busy machines. */
const polling = { expect: { poll: { timeout: 10_000 } } };

/** These unit tests measure how long the event loop is blocked, so each runs alone, with its own modules. */
const TIMED_UNIT = "packages/server/test/large-{answers,requests}.test.ts";

const unit: TestProjectInlineConfiguration = {
  ...fromSource,
  plugins: [mutantPlugin()],
  test: {
    ...polling,
    name: "unit",
    include: ["packages/*/{src,test}/**/*.test.ts"],
    exclude: [TIMED_UNIT, ...leftOut],
    // Long enough for busy machines. Tests use simulated clocks.
    testTimeout: 30_000,
    env: temporaryDirectories(),
    // The files of a worker share modules, because no unit test changes their state.
    isolate: false,
    maxWorkers: 2,
  },
};

const STALLS = ["--import", new URL("support/random-stalls.mjs", import.meta.url).href];

const processes = {
  ...polling,
  testTimeout: 60_000,
  hookTimeout: 60_000,
  execArgv: process.env["STALLS"] === undefined ? [] : STALLS,
};

/** Tests that measure times, run at full speed, or rebuild nodes many times. They run one at a time. */
const TIMED = [
  TIMED_UNIT,
  "test/cli/rolling-restart-go.*test.ts",
  "test/clients/{grpc-libraries,http2-conformance}.*test.ts",
  "test/failover/{all-killed,leader-stopped,one-node-killed}.*test.ts",
  "test/faults/{chaos-*,flipped-bytes,full-disk,partitions,rolling-restart}.*test.ts",
  "test/operations/{grow-and-shrink,second-voter}.*test.ts",
  "test/{performance,security/hostile}/*.test.ts",
];

// Tests with real processes. Two files run at the same time: with more, clusters on a slow machine with two
// cores lose their leaders. The system assigns free ports.
const cluster: TestProjectInlineConfiguration = {
  ...fromSource,
  test: {
    ...processes,
    name: "cluster",
    include: ["test/**/*.test.ts"],
    exclude: [...TIMED, SOAK, ...leftOut],
    // The files of a worker share modules. Each file has its own cluster.
    isolate: false,
    maxWorkers: 2,
    sequence: { groupOrder: 1 },
  },
};

const timed: TestProjectInlineConfiguration = {
  ...fromSource,
  test: {
    ...processes,
    name: "timed",
    include: TIMED,
    exclude: [SOAK, ...leftOut],
    fileParallelism: false,
    sequence: { groupOrder: 2 },
  },
};

const soak: TestProjectInlineConfiguration = {
  ...fromSource,
  test: {
    name: "soak",
    include: [SOAK],
    exclude: leftOut,
    fileParallelism: false,
    sequence: { groupOrder: 3 },
    testTimeout: 600_000,
    hookTimeout: 600_000,
  },
};

export default defineConfig({
  root: new URL("..", import.meta.url).pathname,
  test: { projects: [unit, cluster, timed, soak] },
});
