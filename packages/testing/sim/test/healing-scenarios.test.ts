import type { MemberId } from "@holdfast/base";
import { resolveRaftOptions } from "@holdfast/raft";
import { expect, test } from "vitest";
import { statusOf } from "../src/cluster-status.ts";
import { valueFilesOn } from "../src/invariants/received-files.ts";
import type { Machine } from "../src/machine/machine.ts";
import { RESERVE_BYTES } from "../src/plan/limits-plan.ts";
import type { Plan } from "../src/plan/plan.ts";
import { Scenario } from "./scenario.ts";

const KEYS = 30;
const DISK_BYTES = 20_000_000;
/** The reserve, and half of the margin. */
const WORKING_BYTES = RESERVE_BYTES + DISK_BYTES / 8;
const VALUE_FILES = {
  ...{ valueBytesMin: 32, fileBytes: 4_000, stepBytes: 8_000 },
  ...{ garbageBytes: 1_000, collectionDelayMs: 1_000 },
};

/** A cluster whose log no longer has the first entries. */
async function start(changes: Partial<Plan> = { values: VALUE_FILES }) {
  const cluster = await Scenario.start({
    ...{ flushDelayMs: 50, diskBytes: DISK_BYTES, segmentBytes: 64 * 1024 },
    raft: resolveRaftOptions({ trailingBytes: 500, retainBytesMax: 2_000 }),
    ...changes,
  });
  const client = cluster.connect();
  const fill = async (prefix: string): Promise<void> => {
    for (let at = 0; at < KEYS; at++) {
      const value = Array.from({ length: 100 }, (_, word) => ((at + 2) * 7919) ** 2 * word).join();
      await cluster.call(client.put(`${prefix}/${at % 3}/${at}`, value));
      await cluster.run(100);
    }
  };
  await fill("key");
  return { cluster, client, fill };
}

/** Corrupts a value on each machine, and lets them all find it at the same moment. */
async function corruptValues(cluster: Scenario, ...machines: readonly Machine[]): Promise<void> {
  for (const machine of machines) {
    machine.isCorrupt = true;
    machine.disk.flipByte(valueFilesOn(machine)[0] ?? "");
  }
  const hashes = machines.map(({ process }) =>
    process?.services?.maintenance.hash({ timeoutMs: 5_000, requireLeader: false }),
  );
  await cluster.call(Promise.allSettled(hashes));
  for (const { process } of machines) expect(process?.replica?.isServing).toBe(false);
}

function leaveFree({ disk }: Machine, bytes: number): void {
  disk.foreignBytes += disk.freeBytes - bytes;
}

const progressOf = ({ process }: Machine) => process?.replica?.snapshotProgress()[0];
const isVotingOnly = ({ process }: Machine) => process?.replica?.isVotingOnly === true;

async function untilRebuilt(cluster: Scenario, machine: Machine): Promise<void> {
  await cluster.until(() => !machine.isCorrupt && cluster.voters.includes(machine));
  await cluster.untilSettled();
}

test.for(["before", "after"])(
  "a voter that is corrupted %s another one returns stays until that has its snapshot",
  async (when) => {
    const { cluster, client, fill } = await start();
    const [absent, corrupted] = cluster.followers;
    cluster.turnOff(absent, false);
    await fill("missed");
    if (when === "before") await corruptValues(cluster, corrupted);
    absent.disk.slowDown(500, 20_000);
    cluster.start(absent);
    await cluster.until(() => progressOf(absent) !== undefined);
    if (when === "after") await corruptValues(cluster, corrupted);
    await cluster.run(3_000);

    await cluster.call(client.put("meanwhile", ""));

    expect(progressOf(absent)).toBeDefined();
    expect(isVotingOnly(corrupted)).toBe(true);
    await untilRebuilt(cluster, corrupted);
  },
);

test.for<[string, (machine: Machine) => void]>([
  ["slow", ({ disk }) => disk.slowDown(20_000, 1_000)],
  ["full", (machine) => leaveFree(machine, 500_000)],
])("a corrupted voter stays while the disk of the other follower is %s", async ([, impair]) => {
  const { cluster, client } = await start();
  const [impaired, corrupted] = cluster.followers;
  impair(impaired);
  await cluster.call(client.put("before", ""));
  await cluster.run(1_000);
  await corruptValues(cluster, corrupted);
  await cluster.run(3_000);

  expect(isVotingOnly(corrupted)).toBe(true);
  await cluster.call(client.put("meanwhile", ""));
  impaired.disk.foreignBytes = 0;
  await untilRebuilt(cluster, corrupted);
});

test.for(["voter", "standby"])(
  "a corrupted %s leaves if full disks stop the puts with it too",
  async (role) => {
    const { cluster } = await start({ values: VALUE_FILES, standbys: 1 });
    const { voters, machines, followers } = cluster;
    const standby = machines.find((one) => !voters.includes(one)) as Machine;
    const corrupted = role === "voter" ? followers[0] : standby;
    for (const voter of voters) leaveFree(voter, WORKING_BYTES + 500_000);
    await cluster.run(3_000);

    await corruptValues(cluster, corrupted);
    await cluster.run(1_000);

    expect(isVotingOnly(corrupted)).toBe(false);
  },
);

test("a voter cannot be removed while the quorum would wait for a snapshot without it", async () => {
  const { cluster, fill } = await start();
  const [absent, other] = cluster.followers;
  cluster.turnOff(absent, false);
  await fill("missed");
  absent.disk.slowDown(500, 20_000);
  cluster.start(absent);
  await cluster.until(() => progressOf(absent) !== undefined);
  const request = { kind: "remove", id: statusOf(other)?.memberId as MemberId } as const;

  const removal = cluster.operate((replica, call) => replica.changeMembership(request, call));

  await expect(removal).rejects.toMatchObject({ code: "QUORUM_NOT_CONNECTED" });
});

test("two voters that are corrupted at the same moment are rebuilt one after the other", async () => {
  const { cluster } = await start();
  const { followers } = cluster;

  await corruptValues(cluster, ...followers);

  await cluster.until(() => followers.every(({ isCorrupt }) => !isCorrupt));
  for (const machine of followers) await untilRebuilt(cluster, machine);
});

test("a corrupted voter that the quorum can spare leaves at once", async () => {
  const { cluster } = await start();
  const [corrupted] = cluster.followers;

  await corruptValues(cluster, corrupted);
  await cluster.run(100);

  expect(isVotingOnly(corrupted)).toBe(false);
  await untilRebuilt(cluster, corrupted);
});

/** Wipes a follower, and leaves it this much more free space than its snapshot takes. */
async function wipeFollower(cluster: Scenario, extraBytes: number): Promise<Machine> {
  const [receiver] = cluster.followers;
  cluster.wipe(receiver);
  // The sender knows the size of a checkpoint before the first chunk arrives.
  await cluster.until(() => progressOf(cluster.leader) !== undefined);
  leaveFree(receiver, (progressOf(cluster.leader)?.totalBytes ?? 0) + extraBytes);
  return receiver;
}

test("a wiped member without working room stays out until a deletion makes room", async () => {
  // The leader has no reason of its own to collect the garbage.
  const values = { ...VALUE_FILES, garbageBytes: 1_000_000 };
  const { cluster, client } = await start({ values });
  const receiver = await wipeFollower(cluster, WORKING_BYTES - 10_000);
  await cluster.run(5_000);
  expect(cluster.voters.includes(receiver)).toBe(false);

  await cluster.call(client.delete({ prefix: "key/0/" }));
  await cluster.call(client.delete({ prefix: "key/1/" }));
  const { revision } = await cluster.call(client.put("last", ""));
  await cluster.operate((replica, call) => replica.propose({ kind: "compact", revision }, call));
  // The snapshot shrinks long after the last entry.
  cluster.leader.disk.slowDown(400, 15_000);

  await cluster.until(() => cluster.voters.includes(receiver));
  await cluster.untilSettled();
});

test("both ends report a snapshot that does not fit, without a gap, until it does", async () => {
  const { cluster } = await start();
  const receiver = await wipeFollower(cluster, -10_000);
  const missing = () => [cluster.leader, receiver].map((one) => progressOf(one)?.missingBytes ?? 0);
  await cluster.run(1_000);

  await cluster.run(30_000, () => missing().includes(0));

  const [missingBytes = 0] = missing();
  expect(missingBytes).toBeGreaterThan(WORKING_BYTES);
  expect(missing()).toEqual([missingBytes, missingBytes]);
  receiver.disk.foreignBytes -= missingBytes;
  await cluster.until(() => cluster.voters.includes(receiver));
  expect(missing()).toEqual([0, 0]);
});

test("a receiver gives a snapshot up if something else takes its working room meanwhile", async () => {
  const { cluster } = await start();
  const receiver = await wipeFollower(cluster, 2 * WORKING_BYTES);
  await cluster.until(() => valueFilesOn(receiver).length > 0);

  receiver.disk.foreignBytes += 1.5 * WORKING_BYTES;
  await cluster.run(5_000);

  expect(cluster.voters.includes(receiver)).toBe(false);
  expect(progressOf(receiver)?.missingBytes).toBeGreaterThan(0);
});

test("a row stream needs working room too", async () => {
  const { cluster } = await start({});
  const sender = statusOf(cluster.machines[1] as Machine)?.memberId;
  await cluster.operate((replica, call) => replica.transferLeadership(sender, call));
  await cluster.untilSettled();

  const receiver = await wipeFollower(cluster, 10_000);
  await cluster.run(5_000);

  expect(cluster.voters.includes(receiver)).toBe(false);
  expect(progressOf(cluster.leader)).toMatchObject({ totalBytes: undefined });
  expect(progressOf(cluster.leader)?.missingBytes).toBeGreaterThan(0);
  receiver.disk.foreignBytes = 0;
  await cluster.until(() => cluster.voters.includes(receiver));
});

test("a voter on a full disk accepts a snapshot that is smaller than its state", async () => {
  const { cluster, client } = await start();
  const [lagging] = cluster.followers;
  cluster.turnOff(lagging, false);
  await cluster.call(client.delete({ prefix: "key/" }));
  for (let at = 0; at < 10; at++) await cluster.call(client.put("last", "v".repeat(500)));
  const { revision } = await cluster.call(client.put("last", ""));
  await cluster.operate((replica, call) => replica.propose({ kind: "compact", revision }, call));
  await cluster.run(10_000);
  leaveFree(lagging, 200_000);

  cluster.start(lagging);

  await cluster.until(() => progressOf(lagging) !== undefined);
  await cluster.untilSettled();
});

test("a voter accepts a snapshot without working room once the quorum needs it", async () => {
  const { cluster, client, fill } = await start();
  const [lagging, other] = cluster.followers;
  cluster.turnOff(lagging, false);
  await fill("missed");
  leaveFree(lagging, WORKING_BYTES / 2);
  cluster.start(lagging);
  await cluster.until(() => progressOf(lagging)?.missingBytes !== undefined);

  cluster.turnOff(other, false);

  await cluster.call(client.delete({ prefix: "key/" }));
});
