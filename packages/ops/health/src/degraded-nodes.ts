import type { Problem } from "@holdfast/base";
import type { DegradedNodeReport, EndpointStatus, NodeUp } from "@holdfast/client";

/**
 * Returns the degraded nodes, each once. The leader's view comes first, because a sick node may not
 * respond, or may blame its peers. Only an isolated node has to report itself.
 */
export function degradedNodes(nodes: readonly EndpointStatus[]): readonly DegradedNodeReport[] {
  const up = nodes.filter((node) => node.kind === "up");
  const [witness] = up
    .filter(({ leaderId, description }) => leaderId !== 0 && description !== undefined)
    .toSorted((a, b) => b.raftTerm - a.raftTerm || Number(b.isLeader) - Number(a.isLeader));
  // Without a leader, the lost quorum is the problem to report.
  if (witness === undefined) return [];
  const isolated = up
    .flatMap(({ description }) => description?.degradedNodes ?? [])
    .filter(({ cause }) => cause === "isolated");
  const all = [...(witness.description?.degradedNodes ?? []), ...isolated];
  return [...new Map(all.map((one) => [one.name, one])).values()];
}

export function isDegraded(nodes: readonly EndpointStatus[], name: string | undefined): boolean {
  return degradedNodes(nodes).some((one) => one.name === name);
}

/** Returns a node's problems without the symptoms of its degradation. */
export function unexplainedProblems(
  { problems }: NodeUp,
  name: string | undefined,
  nodes: readonly EndpointStatus[],
): readonly Problem[] {
  return isDegraded(nodes, name)
    ? problems.filter(({ code }) => code !== "no-leader" && code !== "awaiting-leader")
    : problems;
}

const CAUSES: Readonly<Record<string, string>> = {
  disk: "slow disk",
  cpu: "CPU-starved or paused",
  network: "slow or lossy network",
  apply: "slow to apply the log",
  isolated: "isolated from its peers",
};

/** Formats the root cause, such as `slow disk`. A newer server may report an unknown one. */
export function causeOf({ cause, peer }: DegradedNodeReport): string {
  return cause === "link" ? `faulty link to ${peer || "a peer"}` : (CAUSES[cause] ?? cause);
}
