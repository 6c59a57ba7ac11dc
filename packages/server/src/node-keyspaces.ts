import type { ClusterConfig, NodeConfig } from "@holdfast/config";
import { type KeyspaceHost, Keyspaces } from "@holdfast/keyspaces";
import type { Replica } from "@holdfast/replica";
import { type NodeDisk, nodeFiles } from "@holdfast/storage";
import { replicaOptions } from "./replica-options.ts";
import { metricsObserver } from "./telemetry/metrics-observer.ts";

interface HostingNode extends Omit<KeyspaceHost, "files" | "options" | "observe" | "openDisk"> {
  readonly node: NodeConfig;
  readonly settings: () => ClusterConfig;
}

/** Gives the replicas of named keyspaces the disk and the settings of their node. */
export function nodeKeyspaces(
  system: Replica,
  { node, settings, self, clock, eventLoop, random, logger, membershipCodec }: HostingNode,
  disk: NodeDisk,
): Keyspaces {
  return new Keyspaces(system, {
    self,
    clock,
    eventLoop,
    random,
    logger,
    membershipCodec,
    files: nodeFiles(node.data),
    options: () => replicaOptions(settings()),
    observe: metricsObserver(() => undefined),
    openDisk: (directory, replicaLogger) => disk.openKeyspace(directory, replicaLogger),
  });
}
