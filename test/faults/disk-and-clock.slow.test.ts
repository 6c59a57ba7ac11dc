import { UniqueWrites } from "@holdfast/chaos";
import { AdminEndpoint } from "@holdfast/client";
import type { Faults } from "@holdfast/config";
import { afterEach, expect, test } from "vitest";
import { repair, sharedCluster } from "../support/shared-cluster.ts";
import { nextLeader } from "./next-leader.ts";

const HOUR_MS = 3_600_000;

// A node with a failing disk logs an error and stops.
const cluster = sharedCluster({ enableFaults: true, expectsErrors: true });

afterEach(async () => {
  await Promise.all(cluster().nodes.map((node) => node.isRunning && node.endFaults()));
  await repair(cluster());
});

test.each<{ readonly name: string; readonly faults: Faults }>([
  { name: "disk is full", faults: { disk: { full: true } } },
  { name: "disk stalls", faults: { disk: { stalled: true } } },
  { name: "disk fails", faults: { disk: { failing: true } } },
  { name: "event loop blocked", faults: { stallMs: 5_000 } },
])("another node leads when the leader's $name, and writes continue", async ({ name, faults }) => {
  const former = await cluster().leader();
  await using client = await cluster().connect();

  await former.injectFaults(faults);
  // A disk fails only when the node writes.
  await client.put(name, "during");
  await nextLeader(cluster(), former);
  await client.put(name, "after");

  expect((await client.get(name))?.text()).toBe("after");
  // Until then it counts as running, but has already closed its ports.
  if (faults.disk?.failing === true) await former.exited();
});

test("a leader whose disk is slower than the others transfers its leadership", async () => {
  await using writes = new UniqueWrites("slow-disk/", { perSecond: 50 });
  await writes.addSdk(cluster(), 4);
  const former = await cluster().leader();

  await former.injectFaults({ disk: { delayMs: 200 } });

  await nextLeader(cluster(), former);
  await former.untilLogged({ code: "transfer-to-faster-node" });
  expect(writes.failed).toEqual([]);
});

test("a shifted wall clock changes the time in the log, and not the leader", async () => {
  const leader = await cluster().leader();

  await leader.injectFaults({ clockOffsetMs: HOUR_MS });

  const { time } = JSON.parse(await leader.untilLogged('"clockOffsetMs"'));
  expect(Date.parse(time) - Date.now()).toBeGreaterThan(HOUR_MS / 2);
  expect(await cluster().leader()).toBe(leader);
});

test("a node reports that its shifted clock differs from the majority", async () => {
  const leader = await cluster().leader();
  using admin = new AdminEndpoint(leader.client);

  await leader.injectFaults({ clockOffsetMs: HOUR_MS });

  const offset = async () => (await admin.describe({ timeoutMs: 10_000 })).clockOffsetSeconds;
  await expect.poll(offset, { timeout: 30_000 }).toBeCloseTo(HOUR_MS / 1000, -2);
});

test("a node that wakes from a suspension without its peers reports how old its data may be", async () => {
  await using client = await cluster().connect();
  const leader = await cluster().leader();
  for (const node of cluster().others(leader)) await node.kill();
  const ageMs = async () => (await client.range("k", { serializable: true })).stateAgeMs;

  await leader.injectFaults({ clockOffsetMs: HOUR_MS });

  await expect.poll(ageMs, { timeout: 10_000 }).toBeGreaterThan(HOUR_MS - 1000);
});
