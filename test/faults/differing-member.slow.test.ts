import { randomBytes } from "node:crypto";
import { UniqueWrites } from "@holdfast/chaos";
import { EtcdEndpoint } from "@holdfast/client";
import type { NodeProcess } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { untilVoter } from "../operations/operator.ts";
import { untilCounts } from "../support/job-counts.ts";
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

test("a member with a wrong job is rebuilt, and its snapshot has the large payloads", async () => {
  await using store = await cluster().connect({ callTimeoutMs: 30_000 });
  const payloads = [randomBytes(75_000).toString("base64"), "small"];
  for (const payload of payloads) await store.queue("jobs").add(payload);
  await untilAllCaughtUp(cluster());
  const [corrupted] = cluster().others(await cluster().leader()) as [NodeProcess];
  const verdicts = async () => (await corrupted.logged({ error: "STATE_DIVERGED" })).length;
  const [id, before] = [await memberIdOf(corrupted), await verdicts()];
  await corrupted.stop();
  await corruptState(corrupted, "job");

  await corrupted.start();

  await expect.poll(verdicts, { timeout: 30_000 }).toBeGreaterThan(before);
  expect((await untilVoter(cluster(), corrupted)).id).not.toBe(id);
  await untilAllCaughtUp(cluster());
  const hashOf = async ({ client }: NodeProcess): Promise<unknown> => {
    const response = await fetch(`http://${client}/v3/maintenance/hash`, {
      method: "POST",
      body: "{}",
    });
    return ((await response.json()) as { readonly hash?: number }).hash;
  };
  // The hash covers each job on disk. Nodes also write entries of their own.
  await expect
    .poll(async () => [...new Set(await Promise.all(cluster().nodes.map(hashOf)))], {
      timeout: 10_000,
    })
    .toEqual([expect.any(Number)]);
  const seen: unknown[] = [];
  await using _worker = store.queue("jobs").work(({ payload }) => seen.push(payload));
  await untilCounts(store.queue("jobs"), {});
  expect(seen).toEqual(payloads);
}, 90_000);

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
