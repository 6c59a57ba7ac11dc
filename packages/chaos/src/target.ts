import type { EndpointStatus, Holdfast } from "@holdfast/client";
import { connectAdmin } from "@holdfast/client";
import { faultTolerance, type Tolerance, toleranceMembers } from "@holdfast/client/tolerance";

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

/** Returns what may fail now, as the leader sees it. */
export async function toleranceOf({ endpoints }: Target): Promise<Tolerance> {
  using admin = connectAdmin(endpoints);
  const members = await admin.members({ timeoutMs: MEMBERS_MS });
  return faultTolerance(toleranceMembers(members, ({ isConnected }) => isConnected === true));
}
