import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

/** A part of `npm run test:release`. It should take at most 30 minutes on two cores. */
export interface Part {
  readonly name: string;
  /** Its test files. A file belongs to the first part that matches it. */
  readonly files?: RegExp;
  /** Parts of the paths of slow files that it runs too, because it has other tools than CI. */
  readonly repeats?: readonly string[];
  /** Runs in place of Vitest. CI runs all of such a part if it watches a changed path. */
  readonly command?: string;
  /** Names in `support/tools.ts`. */
  readonly tools?: readonly string[];
  /** About how long a new machine needs for the tools that `.ci/run` has not installed. */
  readonly setupSeconds?: number;
  /** After a change of these paths, CI prefers the part's files for its sample. */
  readonly watches?: RegExp;
}

export const ROOT: string = fileURLToPath(new URL("../..", import.meta.url));
export const VITEST = "node_modules/.bin/vitest run --config test/vitest.config.ts";

const ETCD = ["etcd", "etcdctl"];
const KERNEL = ["netns", "iptables", "faketime"];
const KUBERNETES = ["podman", "netns", "iptables"];
const CHART = [...KUBERNETES, "promtool", "rclone", "holdfast-0.5.0"];
const SUITES = { tools: ["pinned-etcd", "netns", "curl"] };
const CLUSTER = /^packages\/(raft|transport|store\/(replica|replica-host|keyspaces))\//;

export const PARTS: readonly Part[] = [
  { name: "explorer", files: /^packages\/raft\/test\/explorer\// },
  {
    name: "simulator",
    files: /^packages\/(testing\/sim|raft)\//,
    watches: /^packages\/(testing\/sim|raft|store\/(replica|replica-host|keyspaces|api))\//,
  },
  { name: "new-seeds", command: "npm run sim -- --minutes 20" },
  { name: "mutants-1", command: "npm run sim -- --mutants --shard 1/3" },
  { name: "mutants-2", command: "npm run sim -- --mutants --shard 2/3" },
  { name: "mutants-3", command: "npm run sim -- --mutants --shard 3/3" },
  {
    name: "backups",
    files: /backup|restore-at-first-start/,
    tools: [...ETCD, "weed", "garage", "rclone", "minio", "curl"],
    setupSeconds: 30,
    watches: /^packages\/store\/backup\/|^packages\/ops\/cli\/src\/snapshot\//,
  },
  { name: "packages", files: /^packages\//, tools: ["strace"], watches: /^packages\// },
  {
    name: "console",
    files: /console|foreign-page/,
    tools: ["chromium"],
    setupSeconds: 30,
    watches: /^packages\/ops\/console\//,
  },
  {
    name: "npm",
    files: /operations\/(packages|npm-install|install-instructions)|redis-guide|^test\/embedded\//,
    watches:
      /^(examples|scripts)\/|^packages\/(holdfast|store\/embedded)\/|^README|^package\.json|guides\/redis/,
  },
  {
    name: "platforms",
    files: /^test\/platforms\//,
    tools: ["wine", "mingw"],
    setupSeconds: 180,
    watches: /node\/platform\.ts/,
  },
  {
    name: "upgrades",
    files: /operations\/(releases\/|former-procedures)/,
    tools: ["9806367", "69c6e134", "0.1.0", "0.2.0", "0.3.0", "0.4.0", "0.5.0"].map(
      (build) => `holdfast-${build}`,
    ),
    setupSeconds: 280,
    watches: /golden\/|feature-level|development-builds/,
  },
  {
    name: "guides",
    files: /operations\/guides/,
    tools: ETCD,
    watches: /^docs\/guides\//,
  },
  {
    name: "operations",
    files: /^test\/operations\//,
    tools: [...ETCD, "promtool", "systemd-notify"],
    setupSeconds: 15,
    watches: CLUSTER,
  },
  {
    name: "image",
    files: /deploy\/image/,
    command: `bash scripts/test/with-image.sh ${VITEST} deploy/image`,
    tools: ["podman", "netns", "iptables", "etcdctl", "chromium"],
  },
  {
    name: "chart-guard",
    files: /deploy\/chart-guard/,
    tools: ["helm", "kube-apiserver", "holdfast-0.5.0"],
    watches: /^cluster-configs\/helm\//,
  },
  {
    name: "chart",
    files: /deploy\/chart-install/,
    command: "bash scripts/test/test-chart.sh chart-install",
    tools: KUBERNETES,
    watches: /^cluster-configs\/helm\/|^packages\/ops\/kubernetes-controller\//,
  },
  {
    name: "chart-changes",
    files: /deploy\/chart-changes/,
    command: "bash scripts/test/test-chart.sh chart-changes",
    tools: CHART,
  },
  {
    name: "chart-faults",
    files: /^test\/deploy\//,
    command: "bash scripts/test/test-chart.sh chart-losses chart-random chart-values",
    tools: CHART,
  },
  {
    name: "kubernetes",
    files: /envtest|kine/,
    tools: ["pinned-etcd", "kube-apiserver", "kine"],
    setupSeconds: 600,
  },
  {
    name: "etcd",
    files: /^test\/etcd\/|beside-etcd/,
    repeats: [
      "test/etcd/",
      "cli/etcd/clusters",
      "cli/etcd/one-member",
      "cli/import",
      "cli/export",
      "clients/etcdctl",
      "clients/gateway",
    ],
    tools: ["pinned-etcd", "debian-etcd", "netns", "systemd-notify"],
    setupSeconds: 200,
    watches: /^packages\/(shared\/protocol|store\/(api|state-machine|auth))\//,
  },
  // Most of these tests have 10 s with the start of their cluster. On two cores, that is too short
  // for two clusters at once.
  {
    name: "etcd-common-1",
    command: "npm run test:etcd-suites -- common --shard 1/2",
    ...SUITES,
  },
  {
    name: "etcd-common-2",
    command: "npm run test:etcd-suites -- common --shard 2/2",
    ...SUITES,
  },
  { name: "etcd-e2e", command: "npm run test:etcd-suites -- e2e --jobs 2", ...SUITES },
  // The rate depends on the machine.
  {
    name: "etcd-robustness",
    command: "npm run test:etcd-suites -- robustness --min-rate 0",
    ...SUITES,
  },
  {
    name: "client-matrix",
    files: /^test\/clients\/matrix\//,
    tools: ["pinned-etcd", "netns", "iptables", "loop", "protoc"],
    setupSeconds: 400,
  },
  {
    name: "clients",
    files: /^test\/clients\//,
    tools: [...ETCD, "grpcurl", "curl", "nginx", "haproxy"],
    setupSeconds: 10,
    watches: /^proto\/|^packages\/(client|shared\/grpc-http2|store\/server)\//,
  },
  {
    name: "command",
    files: /^test\/cli\//,
    tools: [...ETCD, "systemd-notify", "consul"],
    watches: /^packages\/ops\/cli\//,
  },
  {
    name: "security",
    files: /^test\/security\//,
    tools: ETCD,
    watches: /^packages\/(store\/auth|shared\/(certificates|grpc-http2))\//,
  },
  { name: "failover", files: /^test\/failover\//, tools: ETCD, watches: CLUSTER },
  {
    name: "chaos",
    files: /faults\/(chaos|random-faults|tenants)/,
    tools: [...ETCD, ...KERNEL],
    watches: /^packages\/testing\/chaos\//,
  },
  {
    name: "network",
    files: /faults\/(partitions|unsteady|half-open|paused|slow-dep)/,
    tools: [...ETCD, ...KERNEL, "tbf"],
    watches: CLUSTER,
  },
  {
    name: "bystanders",
    files: /faults\/(bystanders|frozen-disk)/,
    tools: ["loop"],
    watches: /\/(disk-space|propose|admission)\//,
  },
  {
    name: "power-cuts",
    files: /faults\/power-cuts/,
    tools: ["loop", "xfs", "strace", "eatmydata"],
    setupSeconds: 15,
    watches: /^packages\/storage\/|durable-files/,
  },
  {
    name: "faults",
    files: /^test\/(faults|support)\//,
    tools: [...ETCD, ...KERNEL, "prlimit"],
    watches: /^packages\/(storage|store\/(replica|replica-host))\//,
  },
  { name: "extremes", files: /performance\/extreme-requests/, tools: [...ETCD, "loop"] },
  {
    name: "memory",
    files: /performance\/(memory-limit|one-gibibyte|a-million)/,
    tools: [...ETCD, "weed"],
    setupSeconds: 60,
    watches: /memory/,
  },
  { name: "load", files: /^test\//, tools: ETCD, watches: /^test\/performance\// },
];

/** A file with one of these has tests or cases that only the release run includes. */
const LONG_FORM = /tags: "release"|"TESTS"\] === "release"/;

/** The test files of the release run, with their parts. Paths are relative to the repository. */
export function releaseFiles(): ReadonlyMap<string, Part> {
  const files = git("ls-files", "--cached", "--others", "--exclude-standard", "*.test.ts").filter(
    (file) =>
      file.endsWith(".release.test.ts") || LONG_FORM.test(readFileSync(join(ROOT, file), "utf8")),
  );
  return new Map(files.map((file) => [file, PARTS.find((part) => part.files?.test(file)) as Part]));
}

/** Returns the lines of Git's output. */
export function git(...args: readonly string[]): readonly string[] {
  return execFileSync("git", args, { cwd: ROOT, encoding: "utf8" }).split("\n").filter(Boolean);
}
