import { clusterSafety } from "@holdfast/base";
import type { ClusterMember, NodeUp } from "@holdfast/client";
import type { ClusterView } from "@holdfast/health";
import { EXIT } from "../../exit-codes.ts";
import { endpointsOf, type GlobalOptions, timeoutOf } from "../../global-options.ts";
import {
  checkClusterVersion,
  checkNoReleaseIsSkipped,
  checkTenants,
} from "../../members/check-upgrade.ts";
import { nameOf } from "../../members/find-member.ts";
import { NodesNotReadyError, untilReady, untilSafeToStop } from "../../members/safe-to-stop.ts";
import { TransferMonitor } from "../../members/transfer-monitor.ts";
import { ask, queryCluster } from "../../status/query-cluster.ts";
import { type Terminal, write } from "../../terminal.ts";
import { withStore } from "../../with-client.ts";

export interface RollingRestartOptions extends GlobalOptions {
  readonly force?: boolean | undefined;
  readonly checked?: boolean | undefined;
}

interface Restarted {
  readonly node: string;
  readonly ms: number;
}

interface Plan {
  /** The leader is the last one, because each leadership transfer delays writes. */
  readonly waiting: readonly { readonly name: string; readonly node: NodeUp }[];
  /** The names of the members that neither respond nor vote. */
  readonly skipped: readonly string[];
}

/**
 * Restarts all nodes, one at a time and the leader last, each only when the cluster does not need
 * it. Skips nodes that are down and do not vote.
 *
 * A node ends its process when it gets the request. Its supervisor, such as `holdfast up` or
 * systemd, starts it again.
 */
export async function rollingRestart(
  terminal: Terminal,
  options: RollingRestartOptions,
): Promise<number> {
  const force = options.force === true;
  const isJson = options.output === "json";
  const show = (line: string) => (isJson ? undefined : write(terminal.out, `${line}\n`));
  const timeoutMs = timeoutOf(options);
  const askAll = () => queryCluster(endpointsOf(options, terminal), timeoutMs);
  const transfers = new TransferMonitor(() => endpointsOf(options, terminal), timeoutMs, show);
  const restarted: Restarted[] = [];
  const done = new Set<number>();
  let view = await askAll();
  let plan = planRestarts(view, done);
  await checkNoReleaseIsSkipped(plan.waiting);
  const isUpgrade = plan.waiting.some(({ node }) => node.description?.featureLevel === 0);
  if (isUpgrade && plan.skipped.length > 0)
    await withStore(terminal, options, (store) => checkClusterVersion(store, plan.skipped));
  if (!options.checked) await checkTenants(plan.waiting, timeoutMs);
  while (plan.waiting[0] !== undefined) {
    const { name, node } = plan.waiting[0];
    if (!force) await untilSafeToStop(name, askAll, transfers);
    const startedAt = performance.now();
    await restart(node, name, { timeoutMs, force });
    await untilReady(
      `${name} has restarted, but it or a voter did not catch up`,
      async () => {
        view = await askAll();
        return haveCaughtUp(view, node) && !opensReplicas(view, name);
      },
      transfers,
    );
    const ms = Math.round(performance.now() - startedAt);
    const progress = `${done.size + 1} of ${done.size + plan.waiting.length}`;
    done.add(node.memberId);
    restarted.push({ node: name, ms });
    await show(`${name} has restarted and caught up in ${ms} ms (${progress})`);
    plan = planRestarts(view, done);
  }
  const { skipped } = plan;
  for (const name of skipped) await show(`${name} was skipped: it is an unresponsive non-voter`);
  if (isJson) await write(terminal.out, `${JSON.stringify({ restarted, skipped })}\n`);
  return EXIT.ok;
}

/**
 * Returns what to do with the members whose ids are not in `done`.
 *
 * @throws NodesNotReadyError if a voter does not respond
 */
function planRestarts(view: ClusterView, done: ReadonlySet<number>): Plan {
  if (view.known === undefined) {
    throw new NodesNotReadyError(`no node returned the member list${reasonsOfSilence(view)}`);
  }
  const members = view.known.members.map((member) => ({
    member,
    name: nameOf(member),
    node: nodeOf(member, view),
  }));
  const missing = members.find(({ member, node }) => node === undefined && votes(member));
  if (missing !== undefined) {
    const problem = missing.member.isConnected
      ? "is running, but unreachable from here"
      : "is not responding";
    throw new NodesNotReadyError(`the voter ${missing.name} ${problem}${reasonsOfSilence(view)}`);
  }
  const left = members.filter(({ member }) => !done.has(member.id));
  return {
    waiting: left
      .flatMap(({ name, node }) => (node === undefined ? [] : { name, node }))
      .sort((a, b) => Number(a.node.isLeader) - Number(b.node.isLeader)),
    skipped: left.flatMap(({ name, node }) => (node === undefined ? name : [])).sort(),
  };
}

/** Whether the restarted node and all voters respond and are up to date. */
function haveCaughtUp(view: ClusterView, restarted: NodeUp): boolean {
  const needed = view.known?.members.filter(
    (member) => votes(member) || member.id === restarted.memberId,
  );
  return needed?.every((member) => nodeOf(member, view) && !view.behind?.has(member.id)) === true;
}

/** Whether a replica on the node has yet to rejoin a keyspace that works. */
function opensReplicas({ placement }: ClusterView, name: string): boolean {
  const working = placement?.keyspaces.filter(({ leader }) => leader !== undefined) ?? [];
  return clusterSafety(working).of(name).unfinished.length > 0;
}

function votes({ isLearner, becomesVoter }: ClusterMember): boolean {
  return !isLearner && !becomesVoter;
}

function nodeOf({ id }: ClusterMember, { nodes }: ClusterView): NodeUp | undefined {
  return nodes.filter((node) => node.kind === "up").find(({ memberId }) => memberId === id);
}

function reasonsOfSilence({ nodes }: ClusterView): string {
  return nodes
    .map((node) => (node.kind === "down" ? `\n${node.endpoint}: ${node.reason}` : ""))
    .join("");
}

/** Stops the process of a node. Resolves when the next process serves and knows a leader. */
async function restart(
  node: NodeUp,
  name: string,
  call: { readonly timeoutMs: number; readonly force: boolean },
): Promise<void> {
  const { AdminEndpoint, RequestError } = await import("@holdfast/client");
  const { endpoint, description } = node;
  using admin = new AdminEndpoint(endpoint);
  await untilReady(`the other nodes are not connected to ${name}`, () =>
    admin.stopNode(call).then(
      () => true,
      (failure: unknown) => {
        // The nodes may not have connected to the one that restarted before.
        if (failure instanceof RequestError && failure.code === "NODE_CRITICAL") return false;
        throw failure;
      },
    ),
  );
  await untilReady(`${name} has stopped, and no supervisor has restarted it`, async () => {
    const status = await ask(endpoint, call.timeoutMs);
    if (status.kind === "down" || status.leaderId === 0) return false;
    return status.description !== undefined && status.description.bootId !== description?.bootId;
  });
}
