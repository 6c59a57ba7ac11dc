import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { fileURLToPath } from "node:url";
import { DEVELOPMENT_BUILDS, RELEASES, toolNameOf } from "../operations/releases/releases.ts";

/** A part of `npm run test:release`. It should take at most 30 minutes on two cores. */
export interface Part {
  readonly name: string;
  /** Globs of its test files, from the repository's root. No file may match two parts. */
  readonly files?: readonly string[];
  /** Globs of slow files that it runs too, because it has other tools than CI. */
  readonly repeats?: readonly string[];
  /** Runs in place of Vitest. CI runs all of such a part if it watches a changed path. */
  readonly command?: string;
  /** Names in `support/tools.ts`. */
  readonly tools?: readonly string[];
  /** About how long a new machine needs for the tools that `.ci/run` has not installed. */
  readonly setupSeconds?: number;
  /** After a change of these paths, CI prefers the part's files for its sample. */
  readonly watches?: RegExp;
  /** For a part of the gate: an estimate for two cores, without the installation of its tools. */
  readonly estimatedMinutes?: number;
}

export const ROOT: string = fileURLToPath(new URL("../..", import.meta.url));
export const VITEST = "node_modules/.bin/vitest run --config test/vitest.config.ts";

const ETCD = ["etcd", "etcdctl"];
const KERNEL = ["netns", "iptables", "faketime"];
const KUBERNETES = ["podman", "netns", "iptables"];
const CHART = [...KUBERNETES, "promtool", "rclone", "holdfast-0.6.0"];
const SUITES = ["go", "pinned-etcd", "netns", "curl"];
const CLUSTER = /^packages\/(raft|transport|store\/(replica|replica-host|keyspaces))\//;

/**
 * A release needs all of these parts. They check what a user cannot work around: that the product
 * installs, upgrades, keeps its data and protects it. The shorter parts run first.
 */
export const GATE: readonly Part[] = [
  {
    name: "chart-guard",
    files: ["test/deploy/chart-guard.*"],
    tools: ["helm", "kube-apiserver"],
    watches: /^cluster-configs\/helm\//,
    estimatedMinutes: 1,
  },
  {
    name: "image",
    files: ["test/deploy/image.*"],
    command: `bash scripts/test/with-image.sh ${VITEST} deploy/image`,
    tools: [...KUBERNETES, "etcdctl", "chromium"],
    estimatedMinutes: 3,
  },
  {
    name: "chart",
    files: ["test/deploy/chart-install.*"],
    command: "bash scripts/test/test-chart.sh chart-install",
    tools: KUBERNETES,
    watches: /^cluster-configs\/helm\/|^packages\/ops\/kubernetes-controller\//,
    estimatedMinutes: 3,
  },
  {
    name: "fault-soak",
    files: ["test/faults/random-faults.*"],
    tools: [...ETCD, ...KERNEL],
    estimatedMinutes: 3,
  },
  {
    name: "security",
    files: ["test/security/!(foreign-page.*)", "test/security/*/*", "packages/**/permissions/*"],
    tools: ETCD,
    watches: /^packages\/(store\/auth|shared\/(certificates|grpc-http2))\//,
    estimatedMinutes: 4,
  },
  {
    name: "console",
    files: ["test/operations/console-*", "test/security/foreign-page.*"],
    tools: ["chromium"],
    setupSeconds: 30,
    watches: /^packages\/ops\/console\//,
    estimatedMinutes: 7,
  },
  {
    name: "power-cuts",
    files: ["test/faults/power-cuts.*", "packages/storage/test/real-files/*"],
    tools: ["loop", "xfs", "strace", "eatmydata"],
    setupSeconds: 15,
    watches: /^packages\/storage\/|durable-files/,
    estimatedMinutes: 7,
  },
  {
    name: "recovery",
    files: [
      "test/faults/{full-disk,older-copy,scrub,wiped-majority}.*",
      "test/operations/{grow-and-shrink,recover}.*",
    ],
    tools: [...ETCD, ...KERNEL, "curl"],
    watches: /^packages\/(storage|store\/(replica|replica-host))\//,
    estimatedMinutes: 7,
  },
  {
    name: "etcd-robustness",
    // The rate depends on the machine.
    command: "npm run test:etcd-suites -- robustness --min-rate 0",
    tools: SUITES,
    estimatedMinutes: 10,
  },
  {
    name: "backups",
    files: [
      "packages/store/backup/**",
      "test/operations/{backup-!(guides.*),restore-at-first-start.*}",
    ],
    tools: [...ETCD, "weed", "garage", "rclone", "minio", "curl"],
    setupSeconds: 30,
    watches: /^packages\/store\/backup\/|^packages\/ops\/cli\/src\/snapshot\//,
    estimatedMinutes: 10,
  },
  {
    name: "installation",
    files: ["test/operations/{npm-install,packages}.*", "test/embedded/application-life.*"],
    watches: /^(examples|scripts)\/|^packages\/(holdfast|store\/embedded)\/|^README|^package\.json/,
    estimatedMinutes: 12,
  },
  {
    name: "chart-changes",
    files: ["test/deploy/chart-changes.*"],
    command: "bash scripts/test/test-chart.sh chart-changes",
    tools: CHART,
    estimatedMinutes: 13,
  },
  {
    name: "upgrades",
    files: ["test/operations/releases/*", "test/operations/former-procedures.*"],
    tools: [...RELEASES, ...DEVELOPMENT_BUILDS].map(toolNameOf),
    setupSeconds: 280,
    watches: /golden\/|feature-level|development-builds/,
    estimatedMinutes: 20,
  },
];

/** These parts run each night, and block no release. */
export const CONTINUOUS: readonly Part[] = [
  // Searches, and tests of the searches.
  { name: "explorer", files: ["packages/raft/test/explorer/*"] },
  {
    name: "simulator",
    files: ["packages/testing/sim/**", "packages/raft/test/mutants/*"],
    watches: /^packages\/(testing\/sim|raft|store\/(replica|replica-host|keyspaces|api))\//,
  },
  { name: "new-seeds", command: "npm run sim -- --minutes 20" },
  { name: "mutants-1", command: "npm run sim -- --mutants --shard 1/3" },
  { name: "mutants-2", command: "npm run sim -- --mutants --shard 2/3" },
  { name: "mutants-3", command: "npm run sim -- --mutants --shard 3/3" },
  {
    name: "packages",
    files: [
      "packages/{client,store/state-machine,storage/src}/**",
      "packages/storage/test/!(real-files)/*",
      "packages/store/server/test/!(permissions)/*",
    ],
    watches: /^packages\//,
  },
  { name: "embedded", files: ["test/embedded/!(application-life.*)"] },
  {
    name: "chaos",
    files: ["test/faults/{chaos-*,random-faults-short.*,tenants.*}"],
    tools: [...ETCD, ...KERNEL],
    watches: /^packages\/testing\/chaos\//,
  },
  {
    name: "chart-faults",
    files: ["test/deploy/chart-{losses,random,values}.*"],
    command: "bash scripts/test/test-chart.sh chart-losses chart-random chart-values",
    tools: CHART,
  },

  // Further cases of the faults and commands that the slow tests cover.
  { name: "failover", files: ["test/failover/*"], tools: ETCD, watches: CLUSTER },
  {
    name: "network",
    files: ["test/faults/{partitions,paused-nodes,slow-dependencies,unsteady-links}.*"],
    tools: [...ETCD, ...KERNEL, "tbf"],
    watches: CLUSTER,
  },
  {
    name: "bystanders",
    files: ["test/faults/{bystanders,frozen-disk}.*"],
    tools: ["loop"],
    watches: /\/(disk-space|propose|admission)\//,
  },
  {
    name: "faults",
    files: [
      "test/faults/{bad-data-directory,flipped-bytes,late-node,open-files,rolling-restart}.*",
    ],
    tools: [...ETCD, ...KERNEL, "prlimit"],
    watches: /^packages\/(storage|store\/(replica|replica-host))\//,
  },
  {
    name: "operations",
    files: [
      "test/operations/{alerts,configs-start,moved-nodes,restart-without-standby,systemd-unit}.*",
      "test/operations/{second-voter,standby-replaces-voter,wiped-node-returns}.*",
    ],
    tools: [...ETCD, "promtool", "systemd-notify"],
    setupSeconds: 15,
    watches: CLUSTER,
  },
  {
    name: "command",
    files: ["test/cli/!(import-cut-over.*)", "test/cli/etcd/runbooks.*"],
    tools: [...ETCD, "systemd-notify", "consul"],
    watches: /^packages\/ops\/cli\//,
  },
  {
    name: "guides",
    files: ["test/operations/{backup-guides,guides}.*", "test/clients/redis-guide/*"],
    tools: [...ETCD, "curl"],
    watches: /^docs\/guides\//,
  },

  // Other people's software, and other platforms.
  {
    name: "clients",
    files: ["test/clients/*"],
    tools: [...ETCD, "grpcurl", "curl", "nginx", "haproxy"],
    setupSeconds: 10,
    watches: /^proto\/|^packages\/(client|shared\/grpc-http2|store\/server)\//,
  },
  {
    name: "client-matrix",
    files: ["test/clients/matrix/*"],
    tools: ["pinned-etcd", "netns", "iptables", "loop", "protoc"],
    setupSeconds: 400,
  },
  {
    name: "etcd",
    files: ["test/etcd/*", "test/cli/etcd/!(envtest.*|kine.*|runbooks.*)", "test/cli/import-cut-*"],
    repeats: ["test/etcd/*", "test/cli/{import,export}*", "test/clients/{etcdctl,gateway}*"],
    tools: ["pinned-etcd", "debian-etcd", "netns", "systemd-notify"],
    setupSeconds: 200,
    watches: /^packages\/(shared\/protocol|store\/(api|state-machine|auth))\//,
  },
  // Most of these tests have 10 s with the start of their cluster. On two cores, that is too short
  // for two clusters at once.
  {
    name: "etcd-common-1",
    command: "npm run test:etcd-suites -- common --shard 1/2",
    tools: SUITES,
  },
  {
    name: "etcd-common-2",
    command: "npm run test:etcd-suites -- common --shard 2/2",
    tools: SUITES,
  },
  { name: "etcd-e2e", command: "npm run test:etcd-suites -- e2e --jobs 2", tools: SUITES },
  {
    name: "kubernetes",
    files: ["test/cli/etcd/{envtest,kine}.*"],
    tools: ["pinned-etcd", "kube-apiserver", "kine"],
    setupSeconds: 600,
  },
  {
    name: "platforms",
    files: ["test/platforms/*"],
    tools: ["wine"],
    setupSeconds: 180,
    watches: /node\/platform\.ts/,
  },

  // Measurements under load.
  { name: "extremes", files: ["test/performance/extreme-requests.*"], tools: [...ETCD, "loop"] },
  {
    name: "memory",
    files: ["test/performance/{a-million-*,memory-limit.*,one-gibibyte.*}"],
    tools: [...ETCD, "weed"],
    setupSeconds: 60,
    watches: /memory/,
  },
  {
    name: "load",
    files: ["test/performance/!(a-million-*|extreme-requests.*|memory-limit.*|one-gibibyte.*)"],
    tools: ETCD,
    watches: /^test\/performance\//,
  },
];

export const PARTS: readonly Part[] = [...GATE, ...CONTINUOUS];

/** A file with one of these has tests or cases that only the release run includes. */
const LONG_FORM = /tags: "release"|"TESTS"\] === "release"/;

/** The test files of the release run, with their parts. Paths are relative to the repository. */
export function releaseFiles(): ReadonlyMap<string, Part> {
  const files = testFiles("*.test.ts").filter(
    (file) =>
      file.endsWith(".release.test.ts") || LONG_FORM.test(readFileSync(join(ROOT, file), "utf8")),
  );
  return new Map(files.map((file) => [file, partOf(file)]));
}

/** @throws Error unless exactly one part matches, so that no run leaves a file out or repeats it */
export function partOf(file: string, parts: readonly Part[] = PARTS): Part {
  const matching = parts.filter(({ files }) => matchesAny(file, files));
  const [part] = matching;
  if (part !== undefined && matching.length === 1) return part;
  const found = matching.map(({ name }) => name).join(" and ") || "none";
  throw new Error(`${file} needs exactly one part in test/release/parts.ts, but has ${found}`);
}

/** Returns the shell command that runs a part. */
export function commandOf(part: Part): string {
  if (part.command !== undefined) return part.command;
  const owners = releaseFiles();
  const own = [...owners.keys()].filter((file) => owners.get(file) === part);
  const repeated = testFiles("*.slow.test.ts").filter(
    (file) => !owners.has(file) && matchesAny(file, part.repeats),
  );
  return [VITEST, ...own, ...repeated].join(" ");
}

/** Returns the lines of Git's output. */
export function git(...args: readonly string[]): readonly string[] {
  return execFileSync("git", args, { cwd: ROOT, encoding: "utf8" }).split("\n").filter(Boolean);
}

function testFiles(pattern: string): readonly string[] {
  return git("ls-files", "--cached", "--others", "--exclude-standard", pattern);
}

function matchesAny(file: string, globs: readonly string[] = []): boolean {
  return globs.some((glob) => posix.matchesGlob(file, glob));
}
