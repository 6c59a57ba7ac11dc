import { randomBytes } from "node:crypto";
import { join } from "node:path";
import { UniqueWrites } from "@holdfast/chaos";
import { connect, EtcdEndpoint } from "@holdfast/client";
import { eventually, startCluster, temporaryDirectory } from "@holdfast/testkit";
import { beforeEach, expect, test } from "vitest";
import { fillAndFinishJobs } from "../support/full-queue.ts";
import { expectLinearizable } from "../support/history-checks.ts";
import { requireTool } from "../support/require-tool.ts";
import { holdfast } from "../support/run-command.ts";
import { untilAllCaughtUp } from "../support/shared-cluster.ts";
import { ClusterOnSmallDisks } from "./cluster-on-small-disks.ts";
import { diskSpaceOf, untilDiskSpaceIs } from "./node-disk-space.ts";
import { SmallDisk } from "./small-disk.ts";

const MIB = 1024 * 1024;
const WITHIN = { within: 15_000 };
/** Limited, because other tests run on this machine. */
const LOAD = { perSecond: 400 };
const NO_SPACE = { code: "NO_SPACE", outcome: "not-applied", retryable: false };

beforeEach((context) => requireTool("tmpfs", context));

test("a leader with a full disk transfers leadership, stores its state in the reserved space, and recovers when there is space", {
  tags: "release",
}, async () => {
  await using small = await ClusterOnSmallDisks.start();
  const { cluster } = small;
  await using writes = new UniqueWrites("one-full/", LOAD);
  await writes.addSdk(cluster, 8);
  await writes.untilMore(200);
  const full = await cluster.leader();
  const disk = small.diskOf(full);
  await eventually(() => disk.hasBallast(), WITHIN);

  await disk.fill({ leaving: 8 * MIB });

  const next = await eventually(async () => {
    const leader = await cluster.leader();
    return leader === full ? undefined : leader;
  }, WITHIN);
  await writes.untilMore(500);
  expect(writes.failed).toEqual([]);
  const status = await diskSpaceOf(full);
  expect(status).toMatchObject({ isShort: true, timesLogged: 1 });
  expect(status.health).toContain("ALARM NOSPACE");
  expect(status.reason).toContain(full.data);

  // With no free byte, the node can write its state only after it has deleted the reserved space.
  await disk.fillUntilBallastIsDeleted(WITHIN);
  await full.untilLogged({ code: "applied-state-writable-again" });
  // Now the reserved space is full as well.
  await disk.fill({ leaving: 0 });
  await writes.untilMore(500);
  expect(await cluster.leader()).toBe(next);

  await disk.free();
  await untilDiskSpaceIs(full, "enough");
  await writes.untilMore(200);
  await eventually(() => disk.hasBallast(), WITHIN);
  await writes.stop();
  await untilAllCaughtUp(cluster);
  expect(writes.failed).toEqual([]);
  await using client = await cluster.connect();
  expect(await writes.lost(client)).toEqual([]);
  expectLinearizable(writes.history, { atLeast: 1_000 });
});

test("with all disks full, nodes reject puts with etcd's error, serve reads and deletions, and continue when there is space", async () => {
  await using small = await ClusterOnSmallDisks.start();
  const { cluster, disks } = small;
  await using writes = new UniqueWrites("all-full/", LOAD);
  await writes.addSdk(cluster, 2);
  await writes.untilMore(100);
  // A node that still writes its reserved space would take the bytes that `fill` leaves.
  for (const disk of disks) await eventually(() => disk.hasBallast(), WITHIN);

  await Promise.all(disks.map((disk) => disk.fill({ leaving: 8 * MIB })));
  await Promise.all(cluster.nodes.map((node) => untilDiskSpaceIs(node, "short")));
  await using client = await cluster.connect();
  const rejected = await eventually(
    () =>
      client.put("late", "1").then(
        () => undefined,
        (failure: unknown) => failure,
      ),
    WITHIN,
  );
  await writes.stop();

  expect(rejected).toMatchObject(NO_SPACE);
  for (const { failure } of writes.failed) expect(failure).toMatchObject(NO_SPACE);
  for (const node of cluster.nodes) {
    const endpoint = new EtcdEndpoint(node.client);
    await expect(endpoint.put("late", "2", { timeoutMs: 5_000 })).rejects.toMatchObject({
      code: "RESOURCE_EXHAUSTED",
      message: "etcdserver: mvcc: database space exceeded",
    });
    endpoint.close();
  }
  const [restarted] = cluster.nodes;
  await restarted?.kill();
  await restarted?.start();
  await cluster.leader();
  expect(await client.get("late")).toBeUndefined();
  expect(await writes.lost(client)).toEqual([]);
  expectLinearizable(writes.history, { atLeast: 100 });
  const deletion = await client.withLock("cleanup", () => client.delete({ prefix: "all-full/" }));
  expect(deletion.deleted).toBeGreaterThan(0);

  await Promise.all(disks.map((disk) => disk.free()));

  await eventually(() => client.put("late", "3"), WITHIN);
  expect((await client.get("late"))?.text()).toBe("3");
  await untilAllCaughtUp(cluster);
});

test("a node whose volume is full of jobs lets a new worker finish them, and then has space", {
  tags: "release",
  timeout: 120_000,
}, async () => {
  await using directory = await temporaryDirectory();
  await using _disk = await SmallDisk.mount(join(directory.path, "n1"), 400 * MIB);
  await using cluster = await startCluster({ nodes: 1, directory: directory.path });

  await fillAndFinishJobs(cluster, { count: 1_000, bytes: 500_000 });
});

test("a node that fills its volume stops puts early, and continues by itself after a deletion", async () => {
  await using directory = await temporaryDirectory();
  await using disk = await SmallDisk.mount(join(directory.path, "n1"), 400 * MIB);
  await using cluster = await startCluster({ nodes: 1, directory: directory.path });
  await using client = await cluster.connect({ callTimeoutMs: 30_000 });
  const status = async () =>
    (await holdfast(["status", `--endpoints=${cluster.endpoints}`])).stdout;
  const value = randomBytes(500_000);
  const fill = async (): Promise<never> => {
    for (let at = 0; ; at++) await client.put(`large/${at}`, value);
  };

  await expect(fill()).rejects.toMatchObject(NO_SPACE);
  expect(await disk.freeBytes()).toBeGreaterThan(64 * MIB);
  await disk.fill({ leaving: 100 * MIB });
  await cluster.restart("n1");
  await expect.poll(status, { timeout: 15_000 }).toMatch(/^NO SPACE: /);

  await client.delete({ prefix: "large/" });

  await eventually(() => client.put("after", "1"), { within: 30_000 });
  await expect.poll(status, { timeout: 15_000 }).toMatch(/^HEALTHY/);
});

test("a node starts on a disk without free space, reports it, and serves reads", {
  tags: "release",
}, async () => {
  await using small = await ClusterOnSmallDisks.start();
  const { cluster } = small;
  const [full] = cluster.others(await cluster.leader());
  if (full === undefined) throw new Error("three nodes have a follower");
  await using client = await cluster.connect();
  await client.put("kept", "before");
  const disk = small.diskOf(full);
  await eventually(() => disk.hasBallast(), WITHIN);
  await full.stop();
  await disk.fill({ leaving: 0 });

  await full.start();

  await using own = await connect([full.client], { timeoutMs: 15_000 });
  expect((await own.get("kept"))?.text()).toBe("before");
  // The released space is as large as the disk reserve, so a few KiB would decide the report.
  await disk.fill({ leaving: 8 * MIB });
  await untilDiskSpaceIs(full, "short");
  await client.put("kept", "after");
  await disk.free();
  await untilDiskSpaceIs(full, "enough");
  await untilAllCaughtUp(cluster);
});
