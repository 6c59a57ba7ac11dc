import type { AdminCall, ClusterAdmin } from "@holdfast/client";
import { EXIT } from "../../exit-codes.ts";
import { endpointsOf, type GlobalOptions, timeoutOf } from "../../global-options.ts";
import { drainReplicas } from "../../members/drain-replicas.ts";
import { findMember, nameOf } from "../../members/find-member.ts";
import { untilSafeToStop } from "../../members/safe-to-stop.ts";
import { TransferMonitor } from "../../members/transfer-monitor.ts";
import { showResult } from "../../output/show-result.ts";
import { queryCluster } from "../../status/query-cluster.ts";
import { type Terminal, write } from "../../terminal.ts";
import { keyspacesAt, leaderAt, withAdmin } from "../../with-client.ts";

export interface DrainOptions extends GlobalOptions {
  readonly force?: boolean | undefined;
  readonly keepReplicas?: boolean | undefined;
  readonly undo?: boolean | undefined;
}

/**
 * Prepares a node for shutdown: moves its replicas of named keyspaces away, waits for lagging nodes
 * until the cluster keeps its quorum without it, and transfers its leadership.
 *
 * @throws CriticalNodeError immediately if waiting cannot help, unless `force` is set
 */
export async function drain(
  terminal: Terminal,
  given: string,
  options: DrainOptions,
): Promise<number> {
  if (options.undo === true) return undoDrain(terminal, given, options);
  const isJson = options.output === "json";
  const show = (line: string) => (isJson ? undefined : write(terminal.out, `${line}\n`));
  const ask = () => queryCluster(endpointsOf(options, terminal), timeoutOf(options));
  const transfers = new TransferMonitor(
    () => endpointsOf(options, terminal),
    timeoutOf(options),
    show,
  );
  const name = await withAdmin(terminal, options, async (admin, call) => {
    const members = await admin.members(call);
    const member = findMember(members, given);
    const draining = nameOf(member);
    if (options.keepReplicas !== true && (await hasKeyspaces(admin, call))) {
      const keyspaces = await keyspacesAt(endpointsOf(options, terminal), call.timeoutMs);
      await drainReplicas(keyspaces, draining, show, transfers);
    }
    if (options.force !== true) {
      await show(`checking that the cluster can tolerate the loss of ${draining}`);
      await untilSafeToStop(draining, ask, transfers);
    }
    if ((await leaderAt(admin, call)) === member.id) {
      const leader = await admin.moveLeader(undefined, call);
      const next = members.find(({ id }) => id === leader);
      await show(`leadership moved from ${draining} to ${next ? nameOf(next) : leader}`);
    }
    return draining;
  });
  await show(
    options.force === true
      ? `${name} is not the leader; the safe-to-stop check was skipped`
      : `${name} is safe to stop`,
  );
  if (isJson) {
    const json = { node: name, safeToStop: options.force !== true };
    await write(terminal.out, `${JSON.stringify(json)}\n`);
  }
  return EXIT.ok;
}

async function hasKeyspaces({ endpoint = "" }: ClusterAdmin, call: AdminCall): Promise<boolean> {
  const { AdminEndpoint } = await import("@holdfast/client");
  using node = new AdminEndpoint(endpoint);
  return (await node.describe(call)).hasKeyspaces === true;
}

async function undoDrain(
  terminal: Terminal,
  given: string,
  options: DrainOptions,
): Promise<number> {
  const members = await withAdmin(terminal, options, (admin, call) => admin.members(call));
  const node = nameOf(findMember(members, given));
  const keyspaces = await keyspacesAt(endpointsOf(options, terminal), timeoutOf(options));
  await keyspaces.drain(node, { undo: true });
  const text = `${node} is accepting replicas again\n`;
  return showResult(terminal, options, { node, drained: false }, text);
}
