import type { ClusterConfig, NodeConfig } from "@holdfast/config";
import { type Cluster, type ClusterOptions, type Launch, startCluster } from "@holdfast/testkit";
import { etcdTool } from "./etcd-tools.ts";

export interface EtcdOptions
  extends Pick<ClusterOptions, "directory" | "hosts" | "start" | "within"> {
  /** @default 1 */
  readonly nodes?: number;
  /** Additional flags of etcd. */
  readonly flags?: readonly string[];
  /** The program and its first arguments, such as those of `holdfast-etcd`. Default: etcd. */
  readonly command?: readonly string[];
  /** A directory with `ca.pem`, `cert.pem` and `key.pem`, for mutual TLS on both ports. */
  readonly certificates?: string | undefined;
}

/** Like `startCluster`, but each node is a process that gets etcd's flags. */
export function startEtcd(options: EtcdOptions = {}): Promise<Cluster> {
  return startCluster({
    nodes: 1,
    ...options,
    launcher: (node, cluster) => launchEtcd(node, cluster, options),
  });
}

function launchEtcd(
  node: NodeConfig,
  cluster: ClusterConfig,
  { command = [etcdTool("etcd")], flags = [], certificates }: EtcdOptions,
): Launch {
  const url = (address: string) => `${certificates === undefined ? "http" : "https"}://${address}`;
  const tls = ["--", "--peer-"].flatMap((port) => [
    `${port}client-cert-auth`,
    `${port}trusted-ca-file=${certificates}/ca.pem`,
    `${port}cert-file=${certificates}/cert.pem`,
    `${port}key-file=${certificates}/key.pem`,
  ]);
  // etcd would read each of these variables as a flag.
  const settings = Object.keys(process.env).filter((name) => name.startsWith("ETCD_"));
  return {
    command: [
      ...command,
      `--name=${node.id}`,
      `--data-dir=${node.data}`,
      `--listen-client-urls=${url(node.listen.client)}`,
      `--advertise-client-urls=${url(node.client)}`,
      `--listen-peer-urls=${url(node.listen.peer)}`,
      `--initial-advertise-peer-urls=${url(node.peer)}`,
      `--initial-cluster=${cluster.nodes.map(({ id, peer }) => `${id}=${url(peer)}`)}`,
      "--initial-cluster-state=new",
      ...(certificates === undefined ? [] : tls),
      ...flags,
    ],
    env: Object.fromEntries(settings.map((name) => [name, undefined])),
  };
}
