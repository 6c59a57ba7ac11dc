import { execFileSync } from "node:child_process";
import { buildEtcdTools, etcdTool, pinnedTool } from "../etcd/etcd-tools.ts";
import {
  buildRelease,
  commandOf,
  DEVELOPMENT_BUILDS,
  RELEASES,
  toolNameOf,
} from "../operations/releases/releases.ts";
import { cached } from "./cache.ts";

/** Something besides Node.js that a test needs. */
export interface Tool {
  /** A command that succeeds only if the tool works. */
  readonly probe: readonly [string, ...string[]];
  /** Its packages of Debian. */
  readonly debian?: readonly string[];
  /** Its package of conda-forge. */
  readonly conda?: string;
  /** Builds it into the user's cache. */
  build?(): unknown;
  /** What it needs besides the installation. */
  readonly needs?: string;
}

const ROOT = "root on Linux";
const ANY_RATE = ["rate", "1mbit", "burst", "10kb", "latency", "50ms"];
const SHIFTED_DATE =
  'LD_PRELOAD=$(echo /usr/lib/*/faketime/libfaketime.so.1) FAKETIME="-20y" date +%Y | grep -v "$(date +%Y)"';

const debian = (program: string, ...packages: string[]): Tool => ({
  probe: [program, "--version"],
  debian: packages.length > 0 ? packages : [program],
});
const conda = (program: string, name = program, argument = "--version"): Tool => ({
  probe: [program, argument],
  conda: name,
});

const goProgram = (program: string, module: string): Tool => ({
  probe: [program, "--version"],
  build: () =>
    execFileSync("go", ["install", module], {
      env: { ...process.env, GOBIN: cached("bin") },
      stdio: "pipe",
    }),
  needs: "Go",
});

export const TOOLS: Readonly<Record<string, Tool>> = {
  etcd: { probe: [etcdTool("etcd"), "--version"], debian: ["etcd-server"] },
  etcdctl: { probe: [etcdTool("etcdctl"), "version"], debian: ["etcd-client"] },
  "debian-etcd": {
    probe: ["sh", "-c", "/usr/bin/etcd --version && /usr/bin/etcdctl version"],
    debian: ["etcd-server", "etcd-client"],
  },
  "pinned-etcd": { probe: [pinnedTool("etcdutl"), "version"], build: buildEtcdTools, needs: "Go" },
  netns: { probe: ["unshare", "--net", "ip", "link"], debian: ["iproute2"], needs: ROOT },
  iptables: { probe: ["iptables", "-L", "-n"], debian: ["iptables"], needs: ROOT },
  tmpfs: { probe: ["unshare", "--mount", "mount", "-t", "tmpfs", "tmpfs", "/tmp"], needs: ROOT },
  loop: { probe: ["losetup", "--find"], debian: ["mount", "e2fsprogs"], needs: ROOT },
  xfs: { probe: ["xfs_io", "-V"], debian: ["xfsprogs"] },
  eatmydata: { probe: ["eatmydata", "true"], debian: ["eatmydata"] },
  strace: debian("strace"),
  tbf: {
    probe: ["unshare", "--net", "tc", "qdisc", "add", "dev", "lo", "root", "tbf", ...ANY_RATE],
    debian: ["iproute2"],
    needs: `${ROOT} with the queue tbf`,
  },
  faketime: {
    probe: ["unshare", "--mount", "sh", "-c", SHIFTED_DATE],
    debian: ["libfaketime"],
    needs: ROOT,
  },
  go: { probe: ["go", "version"] },
  protoc: {
    // Debian has the standard imports in another package.
    probe: ["protoc", "--descriptor_set_out=/dev/null", "google/protobuf/struct.proto"],
    debian: ["protobuf-compiler", "libprotobuf-dev"],
  },
  curl: debian("curl"),
  nginx: { probe: ["nginx", "-v"], debian: ["nginx-light"] },
  haproxy: { probe: ["haproxy", "-v"], debian: ["haproxy"] },
  prlimit: debian("prlimit", "util-linux"),
  "systemd-notify": debian("systemd-notify", "systemd"),
  zsh: debian("zsh"),
  fish: debian("fish"),
  // Node.js 26 crashes at its start under Debian 12's Wine 8.
  wine: {
    probe: ["sh", "-c", "wine --version | grep -E '^wine-[0-9]{2}'"],
    debian: ["wine", "wine64"],
    needs: "Wine 10 or later, as in Debian 13",
  },
  chromium: debian("chromium"),
  promtool: debian("promtool", "prometheus"),
  podman: debian(
    "podman",
    "podman",
    "podman-compose",
    "runc",
    "netavark",
    "aardvark-dns",
    "catatonit",
  ),
  actionlint: conda("actionlint"),
  grpcurl: conda("grpcurl"),
  weed: conda("weed", "seaweedfs", "version"),
  consul: conda("consul", "consul", "version"),
  nats: goProgram("nats-server", "github.com/nats-io/nats-server/v2@v2.15.3"),
  valkey: conda("valkey-server"),
  zookeeper: { probe: ["ls", "/usr/share/java/zookeeper.jar"], debian: ["zookeeper"] },
  garage: conda("garage"),
  rclone: conda("rclone"),
  minio: conda("minio", "minio-server"),
  helm: conda("helm", "kubernetes-helm", "version"),
  "kube-apiserver": conda("kube-apiserver", "kubernetes-server"),
  kine: goProgram("kine", "github.com/k3s-io/kine@v0.17.8"),
  ...Object.fromEntries(
    [...RELEASES, ...DEVELOPMENT_BUILDS].map((release): [string, Tool] => [
      toolNameOf(release),
      {
        probe: [process.execPath, commandOf(release), "--help"],
        build: () => buildRelease(release),
        needs: "the history of this repository",
      },
    ]),
  ),
};

/** A name without an entry in {@link TOOLS} is a program that the contributor installs. */
export function toolOf(name: string): Tool {
  return TOOLS[name] ?? { probe: [name, "--version"] };
}
