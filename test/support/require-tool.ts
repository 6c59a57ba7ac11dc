import { spawnSync } from "node:child_process";
import { etcdTool } from "../etcd/etcd-tools.ts";

/** The part of vitest's test context that skips a test. */
export interface SkippableTest {
  skip(note?: string): void;
}

interface Tool {
  /** A command that succeeds only if the tool works. */
  readonly probe: readonly [string, ...string[]];
  readonly remedy: string;
}

const ANY_RATE = ["rate", "1mbit", "burst", "10kb", "latency", "50ms"];

const TOOLS: Readonly<Record<string, Tool>> = {
  etcd: {
    probe: [etcdTool("etcd"), "--version"],
    remedy: "npm run build:etcd, where Go is installed, or apt-get install etcd-server",
  },
  etcdctl: {
    probe: [etcdTool("etcdctl"), "version"],
    remedy: "npm run build:etcd, where Go is installed, or apt-get install etcd-client",
  },
  netns: {
    probe: ["unshare", "--net", "ip", "link"],
    remedy: "apt-get install iproute2, and run as root",
  },
  tmpfs: {
    probe: ["unshare", "--mount", "mount", "-t", "tmpfs", "tmpfs", "/tmp"],
    remedy: "run as root on Linux",
  },
  tbf: {
    probe: ["unshare", "--net", "tc", "qdisc", "add", "dev", "lo", "root", "tbf", ...ANY_RATE],
    remedy: "a kernel with the queue tbf, apt-get install iproute2, and run as root",
  },
  faketime: {
    probe: [
      "unshare",
      "--mount",
      "sh",
      "-c",
      'LD_PRELOAD=$(echo /usr/lib/*/faketime/libfaketime.so.1) FAKETIME="-20y" date +%Y | grep -v "$(date +%Y)"',
    ],
    remedy: "apt-get install libfaketime, and run as root",
  },
  go: { probe: ["go", "version"], remedy: "install Go" },
  grpcurl: { probe: ["grpcurl", "--version"], remedy: "micromamba install -c conda-forge grpcurl" },
  "kube-apiserver": {
    probe: ["kube-apiserver", "--version"],
    remedy: "micromamba install -c conda-forge kubernetes-server",
  },
  kine: { probe: ["kine", "--version"], remedy: "go install github.com/k3s-io/kine@v0.17.8" },
  promtool: { probe: ["promtool", "--version"], remedy: "apt-get install prometheus" },
  chromium: { probe: ["chromium", "--version"], remedy: "apt-get install chromium" },
  prlimit: { probe: ["prlimit", "--version"], remedy: "apt-get install util-linux" },
  iptables: {
    probe: ["iptables", "-L", "-n"],
    remedy: "apt-get install iptables, and run as root",
  },
};

/**
 * Skips the test if a tool is missing. Throws instead if `HOLDFAST_REQUIRE` contains its name
 * (separated by commas).
 */
export function requireTool(name: string, test: SkippableTest): void {
  const tool = TOOLS[name] ?? { probe: [name, "--version"], remedy: `install ${name}` };
  if (works(name, tool.probe)) return;
  const note = `needs ${name}: ${tool.remedy}`;
  const { HOLDFAST_REQUIRE: required = "" } = process.env;
  if (required.split(",").some((part) => part.trim() === name))
    throw new Error(`${note} (HOLDFAST_REQUIRE names it)`);
  test.skip(note);
}

/** Many tests ask for the same tool, and each probe starts a process. */
const working = new Set<string>();

function works(name: string, [command, ...args]: Tool["probe"]): boolean {
  if (working.has(name)) return true;
  const { status } = spawnSync(command, args, { stdio: "ignore", timeout: 10_000 });
  if (status === 0) working.add(name);
  return status === 0;
}
