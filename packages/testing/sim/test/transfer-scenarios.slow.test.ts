import { resolveRaftOptions } from "@holdfast/raft";
import { expect, test } from "vitest";
import { statusOf } from "../src/cluster-status.ts";
import { focused, runSeed, violationReport } from "../src/index.ts";
import { valueFilesOn } from "../src/invariants/received-files.ts";
import type { Machine } from "../src/machine/machine.ts";
import { CORRUPT_SENDER } from "../src/mutants/transfer-mutants.ts";
import type { Plan } from "../src/plan/plan.ts";
import { Scenario } from "./scenario.ts";
import { settle } from "./settle.ts";

const KEYS = 12;
const valueAt = (at: number): string =>
  Array.from({ length: 100 }, (_, word) => ((at + 2) * 7919) ** 2 * word).join();

/** A cluster whose state has several value files, and whose log no longer has the first entries. */
async function start(changes: Partial<Plan> = {}) {
  const cluster = await Scenario.start({
    flushDelayMs: 50,
    raft: resolveRaftOptions({ trailingBytes: 500 }),
    values: {
      ...{ valueBytesMin: 32, fileBytes: 4_000, stepBytes: 8_000 },
      ...{ garbageBytes: 8_000, collectionDelayMs: 1_000 },
    },
    ...changes,
  });
  const client = cluster.connect();
  for (let at = 0; at < KEYS; at++) {
    await cluster.call(client.put(`key/${at}`, valueAt(at)));
    await cluster.run(100);
  }
  const { leader } = cluster;
  const [receiver, other] = cluster.followers;
  expect(valueFilesOn(leader).length).toBeGreaterThan(2);
  /** Waits for three voters, and reads all values from the receiver's own files. */
  const expectHealed = async (): Promise<void> => {
    await cluster.until(
      () => cluster.voters.length === 3 && statusOf(receiver)?.role !== "learner",
    );
    await cluster.untilSettled();
    cluster.crash(receiver, { powerLost: true, reason: "it must have synced its files" });
    await cluster.untilSettled();
    if (cluster.leader !== receiver) {
      const id = statusOf(receiver)?.memberId;
      await cluster.operate((replica, call) => replica.transferLeadership(id, call));
    }
    await cluster.until(() => client.endpoint === receiver.clientAddress);
    const { entries } = await cluster.call(client.range({ prefix: "key/" }));
    const expected = Array.from({ length: KEYS }, (_, at) => [`key/${at}`, valueAt(at)]);
    const found = entries.map((entry) => [entry.key, entry.text()]);
    expect(Object.fromEntries(found)).toEqual(Object.fromEntries(expected));
  };
  return { cluster, leader, receiver, other, expectHealed };
}

const progressOf = ({ process }: Machine) => process?.replica?.snapshotProgress()[0];

test.for([false, true])(
  "a receiver may crash at each of its writes (power cut: %s)",
  async (powerLost) => {
    let crashPoints = 1;
    for (let isInstalled = false; !isInstalled; crashPoints++) {
      const { cluster, receiver, expectHealed } = await start();
      cluster.wipe(receiver);
      await cluster.until(() => progressOf(receiver) !== undefined);
      const { process } = receiver;
      receiver.plannedCrash = { crashPoints, powerLost };
      await cluster.until(() => receiver.process !== process || cluster.voters.includes(receiver));
      isInstalled = receiver.process === process;
      receiver.plannedCrash = undefined;
      await expectHealed();
    }
    expect(crashPoints).toBeGreaterThan(30);
  },
);

const INTERRUPTIONS = {
  "is killed": (cluster, leader) => cluster.crash(leader, { powerLost: false, reason: "a test" }),
  "loses power": (cluster, leader) => cluster.crash(leader, { powerLost: true, reason: "a test" }),
  "transfers its leadership": (cluster) =>
    cluster.operate((replica, call) => replica.transferLeadership(undefined, call)),
} satisfies Record<string, (cluster: Scenario, leader: Machine) => unknown>;

test.for(Object.entries(INTERRUPTIONS))("the sender %s after each chunk", async ([, interrupt]) => {
  let chunks = 0;
  for (let bytes = 0, isLast = false; !isLast; chunks++) {
    const { cluster, leader, receiver, expectHealed } = await start();
    cluster.wipe(receiver);
    await cluster.until(() => (progressOf(receiver)?.bytes ?? 0) > bytes);
    bytes = progressOf(receiver)?.bytes ?? 0;
    isLast = bytes === progressOf(receiver)?.totalBytes;
    await interrupt(cluster, leader);
    await expectHealed();
  }
  expect(chunks).toBeGreaterThan(3);
});

test("a receiver writes no file until its disk has room for all", async () => {
  const { cluster, receiver, expectHealed } = await start({ diskBytes: 20_000_000 });
  cluster.wipe(receiver);
  await cluster.until(() => progressOf(receiver) !== undefined);
  receiver.disk.foreignBytes += receiver.disk.freeBytes - 5_000;

  await cluster.run(10_000, () => receiver.disk.list("").includes("state.2"));

  expect(receiver.disk.list("").filter((name) => name.startsWith("state."))).toEqual(["state.1"]);
  receiver.disk.foreignBytes = 0;
  await expectHealed();
});

test("a receiver that lacks disk space is offered newer snapshots, which may be smaller", async () => {
  const { cluster, leader, receiver } = await start({ diskBytes: 20_000_000 });
  cluster.wipe(receiver);
  await cluster.until(() => progressOf(receiver) !== undefined);
  receiver.disk.foreignBytes += receiver.disk.freeBytes - 5_000;
  await cluster.run(2_000);
  const { totalBytes = 0 } = progressOf(leader) ?? {};

  await cluster.call(cluster.connect().put("later", ""));

  expect(totalBytes).toBeGreaterThan(0);
  await cluster.until(() => (progressOf(leader)?.totalBytes ?? totalBytes) !== totalBytes);
});

test("a corrupted leader lets the other voter send, and is rebuilt afterwards", async () => {
  const { cluster, leader, receiver, other, expectHealed } = await start();
  const { storeId } = leader;
  // The scrub's first pass must not find it first.
  await cluster.run(15_000);
  leader.isCorrupt = true;
  leader.disk.flipByte(valueFilesOn(leader)[0] ?? "");

  cluster.wipe(receiver);
  await cluster.until(() => progressOf(receiver)?.peer === leader.name);
  await cluster.until(() => progressOf(receiver)?.peer === other.name);

  expect([leader.storeId, leader.process?.replica?.isServing]).toEqual([storeId, false]);
  // A restart would lose its vote, and so would giving up during a short absence of the other.
  const alive = leader.process?.services?.health.checkAlive();
  expect(await cluster.call(Promise.resolve(alive))).toBeUndefined();
  cluster.turnOff(other, false);
  await cluster.run(5_000);
  cluster.start(other);
  await cluster.until(() => leader.storeId !== storeId);
  await expectHealed();
});

test("a receiver whose own disk corrupts a file does not get the sender rebuilt", async () => {
  const { cluster, leader, receiver, expectHealed } = await start();
  const { storeId } = leader;
  cluster.wipe(receiver);
  const written = () => valueFilesOn(receiver).find((path) => receiver.disk.read(path).length > 0);
  await cluster.until(() => written() !== undefined);

  receiver.disk.flipByte(written() ?? "");

  await cluster.until(() => receiver.disk.list("").includes("state.3"));
  await expectHealed();
  expect(leader.storeId).toBe(storeId);
});

test.for([1, 2, 3, 4, 5, 6])("clients notice no corrupted sender in seed %i", async (seed) => {
  // Adds the periodic hash check and the final upgrade, but no change of builds before it.
  const builds = { addsFormats: false, everyMs: 1e9 };
  const adjust = (plan: Plan) => focused(plan, { ...CORRUPT_SENDER, builds });
  const run = await runSeed({ seed, faultsMs: 20_000, hasValueFiles: true, adjust, settle });

  expect(run.violation, violationReport(run)).toBeUndefined();
});
