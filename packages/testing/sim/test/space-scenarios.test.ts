import { expect, test } from "vitest";
import { statusOf } from "../src/cluster-status.ts";
import type { Machine } from "../src/machine/machine.ts";
import { RESERVE_BYTES } from "../src/plan/limits-plan.ts";
import { Scenario } from "./scenario.ts";

const VALUE = "v".repeat(10_000);
const VERSIONS = 100;

/** Stores 1 MB: the versions of this many keys. */
async function startWithHistory(keys: number) {
  const cluster = await Scenario.start({ diskBytes: 20_000_000, segmentBytes: 64 * 1024 });
  const client = cluster.connect();
  for (let at = 0; at < VERSIONS; at++) await cluster.call(client.put(`k/${at % keys}`, VALUE));
  await cluster.run(6_000);
  return { cluster, client, compactRevision: () => statusOf(cluster.leader)?.compactRevision };
}

function leaveRoom({ disk }: Machine, bytes: number): void {
  disk.foreignBytes += disk.freeBytes - disk.volumeBytes / 4 - RESERVE_BYTES - bytes;
}

function useQuota({ machines }: Scenario, share: number): void {
  for (const { process } of machines) {
    const quotaBytes = (process?.replica?.status().stateBytes ?? 0) / share;
    process?.replica?.adjust({ ...process.host.replicaOptions, quotaBytes });
  }
}

test("leadership leaves a nearly full disk, and history stays", async () => {
  const { cluster, compactRevision } = await startWithHistory(10);
  const { leader } = cluster;

  leaveRoom(leader, 50_000);
  await cluster.run(5_000);

  expect(cluster.leader.name).not.toBe(leader.name);
  expect(compactRevision()).toBe(-1);
});

test("history stays while one follower is full and the other restarts", async () => {
  const { cluster, client, compactRevision } = await startWithHistory(10);
  const [full, other] = cluster.followers;
  leaveRoom(full, -500_000);

  cluster.turnOff(other, false);
  await cluster.run(20_000);
  expect(statusOf(cluster.leader)?.alarms).toHaveLength(1);
  cluster.start(other);
  await cluster.run(5_000);

  await cluster.call(client.put("after", ""));
  expect(compactRevision()).toBe(-1);
});

test.each(["the quota", "all disks", "both followers' disks"])(
  "pressure from %s compacts only the oldest history",
  async (cause) => {
    const { cluster, compactRevision } = await startWithHistory(10);
    const { leader, machines, followers } = cluster;

    if (cause === "the quota") useQuota(cluster, 0.95);
    else for (const one of cause === "all disks" ? machines : followers) leaveRoom(one, 50_000);
    await cluster.run(20_000);

    expect(compactRevision()).toBeGreaterThan(0.25 * VERSIONS);
    expect(compactRevision()).toBeLessThan(0.45 * VERSIONS);
    expect(cluster.leader.name).toBe(leader.name);
  },
);

test("history stays near the quota if compacting it would free next to nothing", async () => {
  const { cluster, compactRevision } = await startWithHistory(VERSIONS - 1);

  useQuota(cluster, 0.95);
  await cluster.run(10_000);

  expect(compactRevision()).toBe(-1);
});

test("history stays if all disks lack more space than a compaction could free", async () => {
  const { cluster, compactRevision } = await startWithHistory(10);

  for (const machine of cluster.machines) leaveRoom(machine, -4_000_000);
  await cluster.run(20_000);

  expect(statusOf(cluster.leader)?.alarms).toHaveLength(1);
  expect(compactRevision()).toBe(-1);
});
