import { withCode } from "@holdfast/base";
import { type ClusterMember, connectAdmin } from "@holdfast/client";
import { type Cluster, eventually, type NodeProcess } from "@holdfast/testkit";
import { expect } from "vitest";
import { holdfast } from "../support/run-command.ts";

const VOTES_WITHIN_MS = 30_000;
const MEMBERS_TIMEOUT_MS = 5_000;

/** Runs `holdfast` with the cluster's endpoints, and expects it to succeed. */
export async function operate(cluster: Cluster, ...args: readonly string[]): Promise<string> {
  const endpoints = cluster.endpoints.join(",");
  const result = await holdfast(["--endpoints", endpoints, ...args]);
  expect(result).toMatchObject({ code: 0, stderr: "" });
  return result.stdout;
}

/** Returns the members. Uses the library, because each run of the command starts a process. */
export async function members(cluster: Cluster): Promise<readonly ClusterMember[]> {
  using admin = connectAdmin(cluster.endpoints);
  return await admin.members({ timeoutMs: MEMBERS_TIMEOUT_MS });
}

/** Returns the sorted names of the voters. */
export async function voterNames(cluster: Cluster): Promise<readonly string[]> {
  const voters = (await members(cluster)).filter(isVoter);
  return voters.map(({ name }) => name).sort();
}

/** Adds a node to the cluster file and to the membership, starts it, and waits until it votes. */
export async function join(cluster: Cluster): Promise<NodeProcess> {
  const node = await cluster.addNode();
  await operate(cluster, "member", "add", node.id, "--peer", node.peer);
  await node.start();
  await untilVoter(cluster, node);
  return node;
}

/** Waits until the node votes and is the only member with its name. */
export async function untilVoter(cluster: Cluster, node: NodeProcess): Promise<ClusterMember> {
  const voter = async (): Promise<ClusterMember | undefined> => {
    const status = await node.status();
    const [member, another] = (await members(cluster)).filter(({ name }) => name === node.id);
    if (member === undefined || another !== undefined || status.kind === "down") return undefined;
    return member.id === status.memberId && isVoter(member) ? member : undefined;
  };
  return eventually(voter, { within: VOTES_WITHIN_MS, what: `${node.id} votes` });
}

function isVoter({ isStarted, isLearner, becomesVoter }: ClusterMember): boolean {
  return isStarted && !isLearner && !becomesVoter;
}

/** The latest restorable revision in the output of `holdfast backup status -o json`. */
export function lastRestorable(output: string): number | undefined {
  return JSON.parse(output).restorable.at(-1)?.to.revision;
}

/** Waits until the node stops serving because it was removed. Returns the reason that it gives. */
export async function untilRemoved(node: NodeProcess, within: number): Promise<string> {
  const reason = async () => {
    const status = await node.status();
    if (status.kind === "down") throw new Error(status.reason);
    return withCode(status.problems, "not-serving")[0]?.reason;
  };
  const wait = { within, what: `${node.id} stops serving` };
  await eventually(reason, wait);
  await node.untilLogged({ code: "node-removed" });
  // A node that is starting has given another reason.
  return eventually(reason, wait);
}
