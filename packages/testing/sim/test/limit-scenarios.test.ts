import { ITEM_BYTES } from "@holdfast/state-machine";
import { expect, test } from "vitest";
import type { Machine } from "../src/machine/machine.ts";
import { Scenario } from "./scenario.ts";

const DAY_MS = 86_400_000;
const KEYS_MAX = 20;
/** The second machine has this memory, and the others more. */
const SMALL = { writeBytes: KEYS_MAX * ITEM_BYTES };

type Client = ReturnType<Scenario["connect"]>;

function putAll(cluster: Scenario, client: Client, count: number, options = {}) {
  const puts = Array.from({ length: count }, (_, at) => client.put(`p/${at}`, "", options));
  return cluster.call(Promise.allSettled(puts));
}

async function countOf(cluster: Scenario, prefix: string): Promise<number> {
  return (await cluster.call(cluster.connect().range({ prefix }))).entries.length;
}

async function lead(cluster: Scenario, machine: Machine): Promise<void> {
  const id = machine.process?.replica?.status().memberId;
  if (cluster.leader !== machine)
    await cluster.operate((replica, call) => replica.transferLeadership(id, call));
  await cluster.until(() => machine.process?.replica?.status().role === "leader");
}

test("all members reject a deletion that the smallest cannot apply, also while it is absent", async () => {
  const cluster = await Scenario.start(SMALL);
  const [large, small, other] = cluster.machines as [Machine, Machine, Machine];
  await lead(cluster, large);
  cluster.turnOff(small, false);
  await lead(cluster, other);
  const client = cluster.connect();
  await putAll(cluster, client, 100);

  await expect(cluster.call(client.delete({ prefix: "p/" }))).rejects.toMatchObject({
    code: "TOO_MANY_KEYS",
  });

  cluster.start(small);
  await cluster.untilSettled();
  await cluster.call(client.delete({ prefix: "p/" }, { atomic: false }));
  expect(await countOf(cluster, "p/")).toBe(0);
});

test("the limits rise when the smallest member has left", async () => {
  const cluster = await Scenario.start(SMALL);
  const [large, small] = cluster.machines as [Machine, Machine];
  await lead(cluster, large);
  const client = cluster.connect();
  await putAll(cluster, client, 2 * KEYS_MAX);
  const id = small.process?.replica?.status().memberId;
  if (id === undefined) throw new Error("the second machine is no member");

  await cluster.operate((replica, call) => replica.changeMembership({ kind: "remove", id }, call));
  await cluster.run(1_000);

  expect(await cluster.call(client.delete({ prefix: "p/" }))).toMatchObject({ deleted: 40 });
});

test("puts in flight cannot make a lease larger than its expiry may be", async () => {
  const cluster = await Scenario.start({ ...SMALL, writeMs: 50 });
  const client = cluster.connect();
  const lease = await cluster.call(client.lease({ ttlSeconds: 10 }));

  await putAll(cluster, client, 100, { lease: lease.id });
  expect(await countOf(cluster, "p/")).toBe(KEYS_MAX);
  lease.abandon();
  await cluster.run(12_000);

  expect(await countOf(cluster, "p/")).toBe(0);
});

test("keys with a TTL end in parts if one revision cannot delete them all", async () => {
  const cluster = await Scenario.start(SMALL);
  await putAll(cluster, cluster.connect(), 100, { ttlSeconds: 5 });
  expect(await countOf(cluster, "p/")).toBe(100);

  await cluster.run(6_000);

  expect(await countOf(cluster, "p/")).toBe(0);
});

test("the sessions of vanished clients make room for new ones", async () => {
  const cluster = await Scenario.start(SMALL);
  for (let clients = 1; clients < KEYS_MAX; clients++)
    await cluster.call(cluster.connect().put("k", ""));
  const sessions = () => cluster.leader.process?.replica?.status().sessions ?? 0;
  expect(sessions()).toBe(KEYS_MAX);

  await cluster.run(30_000);

  expect(sessions()).toBeLessThan(KEYS_MAX / 2);
});

test("on full disks a client takes a lock and deletes, and then puts continue", async () => {
  const cluster = await Scenario.start({ diskBytes: 1_000_000, segmentBytes: 64 * 1024 });
  const client = cluster.connect();
  const fill = async (): Promise<never> => {
    for (let at = 0; ; at++) {
      await cluster.call(client.put(`p/${at}`, "v".repeat(10_000)));
      await cluster.run(200);
    }
  };
  await expect(fill()).rejects.toMatchObject({ code: "NO_SPACE" });
  // The member that has space first may take over leadership.
  const hasAlarm = () =>
    cluster.machines.some(({ process }) => process?.replica?.status().alarms.length === 1);
  await cluster.until(hasAlarm);

  await cluster.call(client.withLock("cleanup", () => client.delete({ prefix: "p/" })));

  await cluster.until(() => !hasAlarm());
  await cluster.call(client.put("after", ""));
});

test.each([30, -30])(
  "a node whose clock is %i days off ends no key early, and knows it",
  async (days) => {
    const cluster = await Scenario.start();
    const [wrong, other] = cluster.followers;
    wrong.wallClockOffsetMs = days * DAY_MS;
    await cluster.run(11_000);
    // Each node receives some of the puts.
    for (let at = 0; at < 9; at++)
      await cluster.call(cluster.connect().put(`p/${at}`, "", { ttlSeconds: (7 + at) * 86_400 }));

    for (const next of [wrong, other]) {
      await lead(cluster, next);
      await cluster.run(10_000);
    }

    expect(await countOf(cluster, "p/")).toBe(9);
    const offsets = [wrong, other].map(({ process }) => process?.replica?.clusterClock?.offsetMs());
    expect(offsets.map((ms = 0) => Math.round(ms / DAY_MS) + 0)).toEqual([days, 0]);
  },
);

test("the TTL runs while all nodes are off", async () => {
  const cluster = await Scenario.start();
  await cluster.call(cluster.connect().put("p/1", "", { ttlSeconds: 30 }));
  for (const machine of cluster.machines) cluster.turnOff(machine, false);
  await cluster.run(40_000);

  cluster.startAll();
  await cluster.untilSettled();
  await cluster.run(1_000);

  expect(await countOf(cluster, "p/")).toBe(0);
});

test("a put that has waited for a new leader lives for its whole time", async () => {
  const cluster = await Scenario.start();
  const clients = Array.from({ length: 6 }, () => cluster.connect());
  await cluster.call(Promise.all(clients.map((client) => client.put("first", ""))));

  cluster.pause(cluster.leader, 30_000);
  const puts = clients.map((client, at) => client.put(`p/${at}`, "", { ttlSeconds: 1 }));
  const { revision } = await cluster.call(Promise.any(puts));
  const client = clients[await Promise.any(puts.map((put, at) => put.then(() => at)))] as Client;
  await cluster.run(800);

  const { entries } = await cluster.call(client.range({ prefix: "p/" }));
  expect(entries.map(({ modRevision }) => modRevision)).toContain(revision);
});
