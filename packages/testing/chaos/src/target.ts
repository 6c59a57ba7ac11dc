import type { EndpointStatus, Holdfast } from "@holdfast/client";
import { connectAdmin } from "@holdfast/client";
import { faultTolerance, type Tolerance, toleranceMembers } from "@holdfast/client/tolerance";
import { type Cluster, eventually, type NodeProcess } from "@holdfast/testkit";

/** A cluster that scenarios run on: nodes on this machine, or a staging cluster. */
export interface Target {
  readonly nodes: readonly TargetNode[];
  /** Client addresses of all nodes. */
  readonly endpoints: readonly string[];
  /** Waits until all nodes that respond have the same leader. */
  leader(options?: { readonly within?: number }): Promise<TargetNode>;
  connect(options?: { readonly callTimeoutMs?: number }): Promise<Holdfast>;
}

export interface TargetNode {
  readonly id: string;
  /** `host:port` for clients. */
  readonly client: string;
  readonly zone: string | undefined;
  status(options?: { readonly timeoutMs?: number }): Promise<EndpointStatus>;
}

const MEMBERS_MS = 10_000;

/** Waits until a node has applied as many entries as all others, which must run. */
export async function untilCaughtUp(
  node: NodeProcess,
  cluster: Cluster,
  withinMs: number,
): Promise<void> {
  await eventually(
    async () => {
      const others = await Promise.all(cluster.others(node).map((other) => other.status()));
      const applied = others.map((status) =>
        status.kind === "up" ? status.raftAppliedIndex : Number.POSITIVE_INFINITY,
      );
      const own = await node.status();
      return own.kind === "up" && own.raftAppliedIndex >= Math.max(...applied);
    },
    { within: withinMs, what: `${node.id} has caught up with the others` },
  );
}

/**
 * Returns what may fail now, as the leader sees it. A node counts when it is connected, even if it
 * is still starting.
 */
export async function toleranceOf({ endpoints }: Target): Promise<Tolerance> {
  using admin = connectAdmin(endpoints);
  const members = await admin.members({ timeoutMs: MEMBERS_MS });
  return faultTolerance(toleranceMembers(members, ({ isConnected }) => isConnected));
}
