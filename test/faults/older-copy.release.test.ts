import { cp, readdir, rename } from "node:fs/promises";
import { UniqueWrites } from "@holdfast/chaos";
import { connect } from "@holdfast/client";
import { eventually, type NodeProcess, STARTS_WITHIN_MS } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { untilVoter } from "../operations/operator.ts";
import { holdfast } from "../support/run-command.ts";
import { sharedCluster, untilAllCaughtUp } from "../support/shared-cluster.ts";
import { caughtUp } from "./checked-load.ts";

const cluster = sharedCluster({ expectsErrors: true });

/**
 * With its own timeout, a call waits for a quorum. Nodes that have just started may not have one
 * yet.
 */
const CALL = { timeoutMs: 15_000 };

/** Stops a node, copies its directory, and starts it again. */
async function copyDirectory(node: NodeProcess): Promise<void> {
  await node.stop();
  await cp(node.data, copyOf(node), { recursive: true });
  await node.start();
}

/** Replaces a node's directory by its copy, as if a snapshot of a virtual machine was restored. */
async function restoreCopy(node: NodeProcess): Promise<void> {
  await node.wipe();
  await rename(copyOf(node), node.data);
}

function copyOf(node: NodeProcess): string {
  return `${node.data}-copy`;
}

test("a follower with an older copy of its directory is rebuilt, and the cluster then survives the loss of another node", async () => {
  await using writes = new UniqueWrites("forward/", { perSecond: 100 });
  await writes.addSdk(cluster(), 2);
  await writes.untilMore(50);
  const leader = await cluster().leader();
  const [restored, other] = cluster().others(leader);
  if (restored === undefined || other === undefined) throw new Error("there are no three nodes");
  await copyDirectory(restored);
  await writeMoreThanCopied(writes);
  await restored.stop();
  await restoreCopy(restored);

  await restored.start();

  await restored.untilLogged({ code: "store-corrupt", error: "LOG_REGRESSED" });
  await untilVoter(cluster(), restored);
  await other.kill();
  await writes.untilMore(100);
  await writes.stop();
  expect(writes.failed).toEqual([]);
  await other.start();
  await using client = await cluster().connect();
  expect(await writes.lost(client)).toEqual([]);
});

test("a member with writes that the others have lost reports that it has the last copy, and stops without deleting it", async () => {
  await cluster().leader();
  await untilAllCaughtUp(cluster());
  const [last, ...others] = cluster().nodes;
  if (last === undefined) throw new Error("there are no nodes");
  for (const node of others) await copyDirectory(node);
  await using client = await cluster().connect();
  for (let at = 0; at < 20; at++) await client.put(`lost/${at}`, "by the others", CALL);
  await untilAllCaughtUp(cluster());
  const term = await termOf(last);
  await last.stop();
  for (const node of others) await node.stop();
  for (const node of others) await restoreCopy(node);
  await Promise.all(others.map((node) => node.start()));
  await untilTermIsAbove(term, others);
  // The session of the first client is lost too.
  await using later = await connect(others.map((node) => node.client));
  for (let at = 0; at < 5; at++) await later.put(`later/${at}`, "without it", CALL);

  await last.start();

  expect(await last.exited()).toMatchObject({ code: 1 });
  expect(await last.logged({ code: "last-copy" })).not.toEqual([]);
  expect(await readdir(last.data)).toEqual(expect.arrayContaining(["store", "wal"]));
  // The others name the cause and the next step, because the stopped member's machine may be out of
  // reach.
  const endpoints = cluster().nodes.map((node) => node.client);
  const { stdout } = await holdfast(["status", "--endpoints", endpoints.join(",")]);
  expect(stdout).toMatch(new RegExp(`${last.id}: .*${last.data}`));
  for (const node of others) {
    await node.untilLogged({ code: "peer-not-serving", peer: last.id });
  }
});

/**
 * Restarts leaders until the term is higher than `term`, because the copies also have an older
 * term.
 */
async function untilTermIsAbove(term: number, nodes: readonly NodeProcess[]): Promise<void> {
  for (;;) {
    const leader = await cluster().leader();
    if ((await termOf(leader)) > term) return;
    await leader.kill();
    await leader.start();
    await Promise.all(nodes.map(termOf));
  }
}

function termOf(node: NodeProcess): Promise<number> {
  return eventually(
    async () => {
      const status = await node.status();
      return status.kind === "up" ? status.raftTerm : undefined;
    },
    { within: STARTS_WITHIN_MS, what: `a response from ${node.id}` },
  );
}

/** Waits until the members have acknowledged writes that the copy does not have. */
async function writeMoreThanCopied(writes: UniqueWrites): Promise<void> {
  await cluster().leader();
  await writes.untilMore(200);
  // Two members are enough for these writes.
  for (const node of cluster().nodes) await caughtUp(cluster(), node, performance.now());
}
