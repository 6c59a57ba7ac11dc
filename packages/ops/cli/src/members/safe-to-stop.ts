import { setTimeout as pause } from "node:timers/promises";
import { HoldfastError, type Outcome, problemText } from "@holdfast/base";
import type { NodeUp } from "@holdfast/client";
import { type ClusterView, clusterTolerance, safetyOf } from "@holdfast/health";
import { nameOf } from "./find-member.ts";
import type { TransferMonitor } from "./transfer-monitor.ts";

/** How long a command waits without progress for nodes that start or catch up, in ms. */
export const NODES_WAIT_MS = 60_000;
/** How long a command waits for one step while a node receives data, in ms. */
export const COPY_WAIT_MS = 3_600_000;
const POLL_MS = 50;

/** The cluster would lose its quorum without the node. */
export class CriticalNodeError extends HoldfastError {
  readonly code = "NODE_CRITICAL";
  readonly outcome: Outcome = "not-applied";
}

/** The node would not work after a restart. */
export class RestartUnsafeError extends HoldfastError {
  readonly code = "RESTART_UNSAFE";
  readonly outcome: Outcome = "not-applied";
}

/** Nodes did not start or catch up in time. */
export class NodesNotReadyError extends HoldfastError {
  readonly code = "NODES_NOT_READY";
  readonly outcome: Outcome = "not-applied";
}

/**
 * Waits until all keyspaces would keep their quorums without the node `name`. Other nodes may have
 * to catch up first.
 *
 * @throws CriticalNodeError immediately if the node is critical because others are down
 * @throws RestartUnsafeError immediately if the node reports that it could not return
 */
export async function untilSafeToStop(
  name: string,
  queryCluster: () => Promise<ClusterView>,
  transfers: TransferMonitor,
): Promise<void> {
  const isSafe = async (): Promise<boolean> => {
    const view = await queryCluster();
    checkRestart(name, view);
    // A node that is only behind catches up by itself.
    const { missing, criticalNodes, failedNodes } = clusterTolerance({
      ...view,
      behind: new Set(),
    });
    if (missing > 0) throw new CriticalNodeError("the cluster has no quorum");
    if (criticalNodes.includes(name)) {
      const reason =
        failedNodes.length === 0 ? "" : `${failedNodes.join(", ")} is not healthy, and `;
      throw new CriticalNodeError(`${name} is critical: ${reason}writes would stop without it`);
    }
    checkKeyspaces(name, view);
    return safetyOf(view).of(name).processNeededBy.length === 0;
  };
  await untilReady(
    `the other nodes did not catch up, so ${name} is still critical`,
    isSafe,
    transfers,
  );
}

/** @throws CriticalNodeError if a keyspace needs the node because others are down */
function checkKeyspaces(name: string, view: ClusterView): void {
  if (view.placementFailure !== undefined) throw view.placementFailure;
  const safety = safetyOf(view);
  const { processNeededBy, lastCopyOf } = safety.of(name);
  for (const keyspace of view.placement?.keyspaces ?? []) {
    if (!processNeededBy.includes(keyspace.name) || keyspace.health === "creating") continue;
    if (safety.withoutQuorum.includes(keyspace.name)) {
      const copy = lastCopyOf.includes(keyspace.name) ? "the last copy" : "a copy";
      throw new CriticalNodeError(
        `${name} is critical: it holds ${copy} of keyspace ${keyspace.name}, which has no quorum`,
      );
    }
    // The replica of a node that responds may still open or catch up.
    const missing = safety.nodes.filter((node) =>
      safety.of(node).unfinished.includes(keyspace.name),
    );
    if (missing.some((node) => nodeNamed(node, view) !== undefined)) continue;
    const reason = missing.length === 0 ? "" : `${missing.join(", ")} is not healthy, and `;
    throw new CriticalNodeError(
      `${name} is critical: ${reason}keyspace ${keyspace.name} would be unavailable without it`,
    );
  }
}

function nodeNamed(name: string, { nodes, known }: ClusterView): NodeUp | undefined {
  const id = known?.members.find((member) => nameOf(member) === name)?.id;
  return nodes.filter((one) => one.kind === "up").find(({ memberId }) => memberId === id);
}

function checkRestart(name: string, view: ClusterView): void {
  const problems = nodeNamed(name, view)?.description?.restartProblems ?? [];
  if (problems.length === 0) return;
  throw new RestartUnsafeError(
    `${name} would fail after a restart: ${problems.map(problemText).join("; ")}`,
  );
}

/**
 * Repeats `isReady` until it returns true.
 *
 * @throws NodesNotReadyError with `problem` after {@link NODES_WAIT_MS} in which none of the
 * `transfers` has moved, or after {@link COPY_WAIT_MS}
 */
export async function untilReady(
  problem: string,
  isReady: () => Promise<boolean>,
  transfers?: TransferMonitor,
): Promise<void> {
  const startedAt = performance.now();
  let deadline = startedAt + NODES_WAIT_MS;
  while (!(await isReady())) {
    if (await transfers?.poll())
      deadline = Math.min(performance.now() + NODES_WAIT_MS, startedAt + COPY_WAIT_MS);
    if (performance.now() >= deadline) {
      throw new NodesNotReadyError(
        `${problem} within ${Math.round((deadline - startedAt) / 1000)} s`,
      );
    }
    await pause(POLL_MS);
  }
}
