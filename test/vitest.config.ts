import { existsSync, statfsSync } from "node:fs";
import { defineConfig, type TestProjectInlineConfiguration } from "vitest/config";
import { mutantPlugin } from "./mutant-plugin.ts";
import { type FilesByProject, SCALED_TESTS, SLOW_TESTS } from "./slow-tests.ts";

// Tests run from source: the "@holdfast/source" export condition maps every workspace package to src/.
const fromSource = {
  resolve: { conditions: ["@holdfast/source"] },
  ssr: { resolve: { conditions: ["@holdfast/source"] } },
};

/** The tests in `test/proof` take minutes each. They only run with `vitest run --project proof`. */
const isProof = process.argv.some((word) => /^(--project=)?proof$/.test(word));

/** `quick` in `npm test`, `slow` in `npm run test:slow`, otherwise undefined. */
const KIND = process.env["TESTS"];

interface Files {
  readonly include: string[];
  readonly exclude: string[];
}

/** Returns the files of a project for this run. */
function filesOf(
  project: keyof FilesByProject,
  { include, exclude = [] }: { readonly include: string[]; readonly exclude?: string[] },
): Files {
  if (KIND === "quick") return { include, exclude: [...exclude, ...SLOW_TESTS[project]] };
  if (KIND !== "slow") return { include, exclude };
  return { include: [...SLOW_TESTS[project], ...SCALED_TESTS[project]], exclude };
}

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
    ...filesOf("unit", {
      include: [
        "packages/*/{src,test}/**/*.test.ts",
        "test/*.test.ts",
        "test/{histories,regressions}/**/*.test.ts",
      ],
      exclude: [TIMED_UNIT],
    }),
    // Long enough for busy machines. Tests use simulated clocks.
    testTimeout: 30_000,
    env: temporaryDirectories(),
    // The files of a worker share modules, because no unit test changes their state.
    isolate: false,
    maxWorkers: 2,
  },
};

const STALLS = ["--import", new URL("random-stalls.mjs", import.meta.url).href];

const processes = {
  ...polling,
  testTimeout: 60_000,
  hookTimeout: 60_000,
  execArgv: process.env["STALLS"] === undefined ? [] : STALLS,
};

/** Tests that measure times, run at full speed, or rebuild nodes many times. They run one at a time. */
const TIMED = [
  TIMED_UNIT,
  "test/chaos/**/*.test.ts",
  "test/cli/rolling-restart-go.test.ts",
  "test/damage/flipped-bytes.test.ts",
  "test/disk/full-disk.test.ts",
  "test/hostile/**/*.test.ts",
  "test/load/**/*.test.ts",
  "test/failover/{all-killed,leader-stopped,one-node-killed}.test.ts",
  "test/membership/{grow-and-shrink,second-voter}.test.ts",
  "test/network/{partitions,rolling-restart}.test.ts",
  "test/performance/**/*.test.ts",
  // Its compilers would take the processors from other tests.
  "test/http2/**/*.test.ts",
];

// Tests with real processes. Two files run at the same time: with more, clusters on a slow machine with two
// cores lose their leaders. The system assigns free ports.
const cluster: TestProjectInlineConfiguration = {
  ...fromSource,
  test: {
    ...processes,
    name: "cluster",
    ...filesOf("cluster", {
      include: [
        "test/{upgrade,bad-input,chaos,cli,clients,clock,cluster,compatibility,console,disk,failover,faults,install,leases,membership,network,damage,recovery,security,server,space,transactions,watch}/**/*.test.ts",
      ],
      exclude: TIMED,
    }),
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
    ...filesOf("timed", { include: TIMED }),
    fileParallelism: false,
    sequence: { groupOrder: 2 },
  },
};

const proof: TestProjectInlineConfiguration = {
  ...fromSource,
  test: {
    name: "proof",
    include: ["test/proof/**/*.test.ts"],
    fileParallelism: false,
    sequence: { groupOrder: 3 },
    testTimeout: 600_000,
    hookTimeout: 600_000,
  },
};

export default defineConfig({
  root: new URL("..", import.meta.url).pathname,
  test: { projects: isProof ? [proof] : [unit, cluster, timed] },
});
