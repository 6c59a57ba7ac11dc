import { Etcd3 } from "etcd3";
import { type Cluster, eventually, type NodeProcess } from "holdfast/testing";
import { expect, onTestFinished, test } from "vitest";
import { repair, sharedCluster } from "../support/shared-cluster.ts";
import { show } from "../support/show.ts";
import { KeptLease } from "./kept-lease.ts";

const TTL_S = 2;
const TTL_MS = 1000 * TTL_S;
/**
 * The time until there is a new leader with an entry of its term, the extension that it adds, and
 * its interval for checking deadlines.
 */
const FAILOVER_MS = 2_000 + 1_000 + 100;
/** For busy machines. */
const SLACK_MS = 5_000;
const cluster = sharedCluster();

/** Connects to nodes that the test does not stop. */
function clientOf(nodes: readonly NodeProcess[]): Etcd3 {
  const client = new Etcd3({ hosts: nodes.map((node) => node.client) });
  onTestFinished(() => client.close());
  return client;
}

/** Checks for `ms` that the lease's key exists. */
async function isHeldFor(lease: KeptLease, ms: number): Promise<boolean> {
  const since = performance.now();
  let isHeld = true;
  await eventually(
    async () => {
      isHeld &&= await lease.isHeld();
      return !isHeld || performance.now() - since >= ms;
    },
    { within: ms + 20_000 },
  );
  return isHeld;
}

async function leaderAndOthers(of: Cluster) {
  const leader = await of.leader();
  return { leader, others: of.others(leader) };
}

test("a lease that is renewed survives the death of the leader; one that is not renewed expires in time", async () => {
  const { leader, others } = await leaderAndOthers(cluster());
  const client = clientOf(others);
  const kept = await KeptLease.grant(client, "kept", TTL_S);
  onTestFinished(() => kept.stop());
  await client.lease(TTL_S, { autoKeepAlive: false }).put("left").value("alone");
  const grantedAt = performance.now();

  await cluster().kill(leader);
  let diedAt = Number.NaN;
  const dying = eventually(
    async () => {
      const askedAt = performance.now();
      const found = await client.get("left").catch(() => "no response");
      if (found === null) diedAt = askedAt;
      return found === null;
    },
    { within: TTL_MS + FAILOVER_MS + SLACK_MS, what: "the end of a lease that is not renewed" },
  );
  const isHeld = await isHeldFor(kept, 2.5 * TTL_MS);
  await dying;

  expect({ isHeld, lostAt: kept.lostAt }).toEqual({ isHeld: true, lostAt: undefined });
  expect(kept.renewals).toBeGreaterThan(3);
  show("a lease that is not renewed, leader killed", { endedAfterMs: diedAt - grantedAt });
  // The put may have been applied a little before its response arrived.
  expect(diedAt - grantedAt).toBeGreaterThan(TTL_MS - 500);
  kept.stop();
  await repair(cluster());
});

test("a lease that is renewed survives a paused leader that continues later", async () => {
  const { leader, others } = await leaderAndOthers(cluster());
  const kept = await KeptLease.grant(clientOf(others), "kept", TTL_S);
  onTestFinished(() => kept.stop());

  cluster().pause(leader);
  const whileStopped = await isHeldFor(kept, 1.5 * TTL_MS);
  await cluster().resume(leader);
  const afterwards = await isHeldFor(kept, TTL_MS);

  expect({ whileStopped, afterwards, lostAt: kept.lostAt }).toEqual({
    whileStopped: true,
    afterwards: true,
    lostAt: undefined,
  });
  kept.stop();
  await repair(cluster());
});

test("a lease survives if all nodes are paused for longer than its TTL", async () => {
  const kept = await KeptLease.grant(clientOf(cluster().nodes), "kept", TTL_S);
  onTestFinished(() => kept.stop());
  const before = kept.renewals;
  await eventually(async () => kept.renewals > before, { within: 5_000 });

  for (const node of cluster().nodes) cluster().pause(node);
  const pausedAt = performance.now();
  await eventually(async () => performance.now() - pausedAt >= 1.5 * TTL_MS, { within: 10_000 });
  for (const node of cluster().nodes) await cluster().resume(node);
  const isHeld = await isHeldFor(kept, 1.5 * TTL_MS);

  expect({ isHeld, lostAt: kept.lostAt }).toEqual({ isHeld: true, lostAt: undefined });
});
