import type { EndpointStatus, NodeUp } from "@holdfast/client";

/** The time in which a node must apply the entries that another node has applied, in ms. */
const CATCHES_UP_WITHIN_MS = 1_000;
const POLL_MS = 100;

/**
 * Returns the ids of the members that do not catch up: within a second they have not applied the
 * entries that another node had applied before, or have not found the leader. Returns at once if no
 * node lags behind.
 */
export async function laggingMembers(
  nodes: readonly EndpointStatus[],
  ask: (endpoint: string, timeoutMs: number) => Promise<EndpointStatus>,
): Promise<ReadonlySet<number>> {
  const up = nodes.filter((node) => node.kind === "up");
  const applied = Math.max(0, ...up.map(({ raftAppliedIndex }) => raftAppliedIndex));
  const hasLeader = up.some(({ isLeader }) => isLeader);
  // In an idle cluster, a node that cannot connect to the others still has all entries.
  const lags = ({ raftAppliedIndex, leaderId }: NodeUp): boolean =>
    raftAppliedIndex < applied || (hasLeader && leaderId === 0);
  const deadline = performance.now() + CATCHES_UP_WITHIN_MS;
  let behind = up.filter(lags);
  while (behind.length > 0 && performance.now() < deadline) {
    await new Promise((resume) => setTimeout(resume, POLL_MS));
    const asked = await Promise.all(
      behind.map(({ endpoint }) => ask(endpoint, CATCHES_UP_WITHIN_MS)),
    );
    behind = behind.filter((_, at) => {
      const now = asked[at];
      return now?.kind !== "up" || lags(now);
    });
  }
  return new Set(behind.map(({ memberId }) => memberId));
}
