import { UniqueWrites } from "@holdfast/chaos";
import { EtcdEndpoint } from "@holdfast/client";
import type { NodeProcess } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { untilVoter } from "../operations/operator.ts";
import { sharedCluster, untilAllCaughtUp } from "../support/shared-cluster.ts";
import { corruptState } from "./corrupt-state.ts";

const KEYS = 20;
const WITHIN = { timeoutMs: 5_000 };

const cluster = sharedCluster({ limits: { hashCheckMs: 1_000 }, expectsErrors: true });

test("a member with a value that differs from the others is rebuilt, while clients write to the other members", async () => {
  await using store = await cluster().connect();
  for (let key = 0; key < KEYS; key++) await store.put(`key/${key}`, `value ${key}`);
  await untilAllCaughtUp(cluster());
  const [corrupted] = cluster().others(await cluster().leader());
  if (corrupted === undefined) throw new Error("three nodes have a follower");
  const id = await memberIdOf(corrupted);
  await corrupted.stop();
  await corruptState(corrupted);
  await using writes = new UniqueWrites("meanwhile/", { perSecond: 50 });
  for (const other of cluster().others(corrupted)) writes.addEtcd(other, 1);

  await corrupted.start();

  await corrupted.untilLogged({ code: "store-corrupt", error: "STATE_DIVERGED" });
  const member = await untilVoter(cluster(), corrupted);
  expect(member.id).not.toBe(id);
  await writes.stop();
  expect(writes.failed).toEqual([]);
  expect(await ask(corrupted, (endpoint) => endpoint.alarms(WITHIN))).toEqual([]);
  await untilAllCaughtUp(cluster());
  const hashes = await Promise.all(
    cluster().nodes.map((node) => ask(node, (endpoint) => endpoint.hashKv(0, WITHIN))),
  );
  expect(new Set(hashes.map(({ hash }) => hash)).size).toBe(1);
}, 60_000);

async function memberIdOf(node: NodeProcess): Promise<number> {
  const status = await node.status();
  if (status.kind === "down") throw new Error(status.reason);
  return status.memberId;
}

/** Runs a call on one node. */
async function ask<Answer>(
  node: NodeProcess,
  call: (endpoint: EtcdEndpoint) => Promise<Answer>,
): Promise<Answer> {
  const endpoint = new EtcdEndpoint(node.client);
  try {
    return await call(endpoint);
  } finally {
    endpoint.close();
  }
}
