import { OLDEST_LEVEL, SEVENTH_LEVEL } from "@holdfast/base";
import type { Transaction } from "@holdfast/client";
import { expect, test } from "vitest";
import type { Machine } from "../src/machine/machine.ts";
import { Scenario } from "./scenario.ts";

const DAY_S = 86_400;
const HOUR_MS = 3_600_000;
/** Covers the difference between the machines' clocks, which matters after a restart. */
const SKEW_MS = 1_000;

async function keysOf(cluster: Scenario): Promise<readonly string[]> {
  const client = cluster.connect();
  const { entries } = await cluster.call(client.range({ prefix: "" }));
  await cluster.call(client.close());
  return entries.map(({ key }) => key);
}

/** Expects that a key exists until shortly before a simulated time, and not long after it. */
async function expectExpiry(cluster: Scenario, key: string, at: number, earlyMs = 50) {
  await cluster.run(at - earlyMs - cluster.timeline.now);
  expect(await keysOf(cluster)).toContain(key);
  await cluster.run(at + SKEW_MS + 600 - cluster.timeline.now);
  expect(await keysOf(cluster)).not.toContain(key);
}

async function put(cluster: Scenario, key: string, ttlSeconds: number): Promise<number> {
  const client = cluster.connect();
  await cluster.call(client.get(key));
  const deadline = cluster.timeline.now + ttlSeconds * 1000;
  await cluster.call(client.put(key, "", { ttlSeconds }));
  await cluster.call(client.close());
  return deadline;
}

/** @param skippedMs more downtime, which only the wall clocks show */
async function restartAfter(cluster: Scenario, downMs: number, skippedMs = 0): Promise<void> {
  for (const machine of cluster.machines) cluster.turnOff(machine, false);
  await cluster.run(downMs);
  for (const machine of cluster.machines) machine.wallClockOffsetMs += skippedMs;
  cluster.startAll();
  await cluster.untilSettled();
}

test.each([30 * DAY_S, 3_650 * DAY_S])(
  "a key with a TTL of %i s expires on time, although another one lives a little longer",
  async (ttlSeconds) => {
    const cluster = await Scenario.start();
    const deadline = await put(cluster, "token", ttlSeconds);
    await put(cluster, "other", ttlSeconds + 3_600);

    const skippedMs = ttlSeconds * 1000 - 30_000;
    await restartAfter(cluster, 0, skippedMs);

    await expectExpiry(cluster, "token", deadline - skippedMs, SKEW_MS);
    expect(await keysOf(cluster)).toEqual(["other"]);
  },
);

test("elections neither shorten nor extend a TTL", async () => {
  const cluster = await Scenario.start();
  const deadline = await put(cluster, "token", 130);
  await put(cluster, "other", 131);

  for (let round = 0; round < 5; round++) {
    cluster.pause(cluster.leader, 5_000);
    await cluster.run(20_000);
  }

  await expectExpiry(cluster, "token", deadline);
});

test.each([
  [1, 24],
  [1, -24],
  [3, 24],
  [3, -24],
])(
  "when all %i wall clocks jump by %i h, old and new keys expire on time",
  async (nodes, hours) => {
    const cluster = await Scenario.start({ nodes });
    const before = await put(cluster, "before", 40);

    for (const machine of cluster.machines) machine.wallClockOffsetMs = hours * HOUR_MS;
    const during = await put(cluster, "during", 20);
    await expectExpiry(cluster, "during", during);
    const after = await put(cluster, "after", 60);
    await restartAfter(cluster, 5_000);

    await expectExpiry(cluster, "before", before, SKEW_MS);
    await expectExpiry(cluster, "after", after, SKEW_MS);
  },
);

test.each([1, 3])(
  "a jump of all %i wall clocks, then a restart, expire no key early",
  async (nodes) => {
    const cluster = await Scenario.start({ nodes });
    const deadline = await put(cluster, "token", 600);
    await cluster.run(1_000);

    for (const machine of cluster.machines) machine.wallClockOffsetMs = 24 * HOUR_MS;
    await cluster.run(11_000);
    await restartAfter(cluster, 5_000);

    await expectExpiry(cluster, "token", deadline, SKEW_MS);
  },
);

test.each([1, -1])(
  "a node reports the offset for exports at once after a jump by %i h",
  async (hours) => {
    const cluster = await Scenario.start({ nodes: 1 });
    await put(cluster, "token", DAY_S);

    cluster.leader.wallClockOffsetMs += hours * HOUR_MS;

    expect(cluster.leader.process?.replica?.leases.ttlOffsetMs()).toBeCloseTo(-hours * HOUR_MS, -3);
  },
);

test("a single node logs a backward jump with the put that notices it", async () => {
  const cluster = await Scenario.start({ nodes: 1 });
  await put(cluster, "before", 600);
  await cluster.run(1_000);
  cluster.leader.wallClockOffsetMs = -24 * HOUR_MS;
  await put(cluster, "after", 700);
  await cluster.run(1_000);

  await restartAfter(cluster, 0, 800_000);
  await cluster.run(1_000);

  expect(await keysOf(cluster)).toEqual([]);
});

test.each([1, 2, 3, 4, 5, 6])(
  "so does one that loses power right after that put; seed %i",
  async (seed) => {
    const cluster = await Scenario.start({ nodes: 1, writeMs: 30 }, seed);
    const client = cluster.connect();
    await cluster.call(client.put("first", "", { ttlSeconds: 1 }));
    await cluster.run(300_000);
    const node = cluster.leader;
    node.wallClockOffsetMs = -24 * HOUR_MS;
    const deadline = cluster.timeline.now + 40_000;

    await cluster.call(
      client.put("token", "", { ttlSeconds: 40 }).then(() => cluster.turnOff(node, true)),
    );
    cluster.start(node);

    await expectExpiry(cluster, "token", deadline, SKEW_MS);
  },
);

test("a wall clock that was behind, and is right after a restart, expires no key early", async () => {
  const cluster = await Scenario.start({ nodes: 1 });
  const deadline = await put(cluster, "token", 40);
  await cluster.run(1_000);
  cluster.leader.wallClockOffsetMs = -24 * HOUR_MS;
  await put(cluster, "other", 40);

  cluster.leader.wallClockOffsetMs = 0;
  await restartAfter(cluster, 5_000);

  await expectExpiry(cluster, "token", deadline);
});

/** Restarts two of the three voters. The clock of one is an hour behind, and so is the leader's. */
async function startBehind() {
  const cluster = await Scenario.start({ writeMs: 30 });
  const [behind, right, absent] = cluster.machines as [Machine, Machine, Machine];
  for (const machine of cluster.machines) cluster.turnOff(machine, false);
  for (const machine of cluster.machines) machine.wallClockOffsetMs += 2 * HOUR_MS;
  behind.wallClockOffsetMs -= HOUR_MS;
  for (const machine of [behind, right]) cluster.start(machine);
  await cluster.until(() => right.process?.replica?.status().leader !== undefined);
  await cluster.run(2_000);
  const replaceClock = async () => {
    cluster.turnOff(behind, false);
    await cluster.run(5_000);
    cluster.start(absent);
  };
  return { cluster, replaceClock };
}

test("a key does not expire early when a right clock replaces one that is behind", async () => {
  const { cluster, replaceClock } = await startBehind();
  const deadline = await put(cluster, "token", 90);

  await replaceClock();

  await expectExpiry(cluster, "token", deadline, SKEW_MS);
});

test("a failover costs no time, although a clock of the remaining voters is behind", async () => {
  const cluster = await Scenario.start();
  cluster.followers[0].wallClockOffsetMs = -HOUR_MS;
  const deadline = await put(cluster, "token", 55);
  await cluster.run(40_000);

  cluster.turnOff(cluster.leader, false);

  await expectExpiry(cluster, "token", deadline);
});

test.each([1, 2, 3, 4])(
  "nor does it after the next leader has restarted; seed %i",
  async (seed) => {
    const cluster = await Scenario.start({}, seed);
    const [behind, restarted] = cluster.followers;
    behind.wallClockOffsetMs = -HOUR_MS;
    const deadline = await put(cluster, "token", 55);
    await cluster.run(40_000);
    cluster.turnOff(restarted, false);
    cluster.start(restarted);
    await cluster.untilSettled();
    await cluster.run(1_000);

    cluster.turnOff(cluster.leader, false);

    await expectExpiry(cluster, "token", deadline);
  },
);

test.each([OLDEST_LEVEL, SEVENTH_LEVEL])(
  "at level %i, a TTL does not run while its put waits for an election",
  async (level) => {
    const cluster = await Scenario.start({}, 1, level);
    const client = cluster.connect();
    await cluster.call(client.put("first", "", { ttlSeconds: 600 }));
    const isOwn = (machine: Machine) => machine.clientAddress === client.endpoint;
    if (isOwn(cluster.leader)) {
      const id = cluster.followers[0].process?.replica?.status().memberId;
      await cluster.operate((replica, call) => replica.transferLeadership(id, call));
    }
    const other = cluster.followers.find((machine) => !isOwn(machine)) as Machine;
    cluster.turnOff(cluster.leader, false);
    cluster.pause(other, 1_500);

    await cluster.call(client.put("token", "", { ttlSeconds: 6 }));

    await expectExpiry(cluster, "token", cluster.timeline.now + 6_000, 500);
  },
);

test("TTLs work after a node has run with a clock that is 1,000 years ahead", async () => {
  const cluster = await Scenario.start({ nodes: 1 });
  const yearsMs = 1_000 * 365 * DAY_S * 1000;
  await restartAfter(cluster, 0, yearsMs);
  await put(cluster, "first", 1);
  await restartAfter(cluster, 0, -yearsMs);

  await expectExpiry(cluster, "token", await put(cluster, "token", 20));
});

test("during a CORRUPT alarm, reads work and see no expired key", async () => {
  const cluster = await Scenario.start();
  await put(cluster, "expired", 2);
  await put(cluster, "kept", 600);
  const alarm = { member: 1n, kind: "corrupt" } as const;
  await cluster.operate((replica, call) =>
    replica.propose({ kind: "alarm", action: "activate", alarm }, call),
  );

  await cluster.run(5_000);

  expect(await keysOf(cluster)).toEqual(["kept"]);
});

/** Two voters are down until a key has been overdue for ten seconds. */
async function afterOutage(seed: number, earlierKeys = 0) {
  const cluster = await Scenario.start({ writeMs: 10 }, seed);
  const client = cluster.connect();
  for (let first = 0; first < earlierKeys; first += 100) {
    const putOf = (_: unknown, at: number) =>
      ({ kind: "put", key: `earlier/${first + at}`, value: "", ttlSeconds: 20 }) as const;
    await cluster.call(client.txn({ then: Array.from({ length: 100 }, putOf) }));
  }
  await cluster.call(client.put("session/1", "ada", { ttlSeconds: 20 }));
  for (const machine of cluster.followers) cluster.turnOff(machine, false);
  await cluster.run(30_000);
  return { cluster, client };
}

test.each([1, 2, 3])(
  "requests that wait out an outage see no expired key; seed %i",
  async (seed) => {
    const { cluster, client } = await afterOutage(seed);
    const waiting = Promise.all([
      client.get("session/1"),
      client.range({ prefix: "session/" }, { countOnly: true }).then(({ count }) => count),
      client.expire("session/1", { ttlSeconds: 3_600 }),
    ]);

    cluster.startAll();

    expect(await cluster.call(waiting)).toEqual([undefined, 0, false]);
  },
);

test("neither does a read whose key is behind more due keys than two expiries delete", async () => {
  const { cluster, client } = await afterOutage(1, 21_000);
  const waiting = client.get("session/1");

  cluster.startAll();

  expect(await cluster.call(waiting)).toBeUndefined();
});

test.each([
  ["a key", (tx: Transaction) => tx.get("session/1")],
  ["a range", async (tx: Transaction) => (await tx.list({ prefix: "session/" }).next()).value],
])(
  "nor does a transaction that writes nothing, and reads %s after another key",
  async (_, read) => {
    const { cluster, client } = await afterOutage(1, 21_000);
    const seen: unknown[] = [];
    const waiting = client.transaction(async (tx) => {
      await tx.get("settings");
      seen.push(await read(tx));
    });

    cluster.startAll();
    await cluster.call(waiting);

    expect(seen).toEqual([undefined]);
  },
);

test.each([0, 24, -24])(
  "keys expire on time before, during and after an upgrade from level 6; a clock is off by %i h",
  async (hours) => {
    const cluster = await Scenario.start({}, 1, OLDEST_LEVEL);
    cluster.followers[0].wallClockOffsetMs = hours * HOUR_MS;
    await expectExpiry(cluster, "before", await put(cluster, "before", 15), SKEW_MS);
    const deadlines: number[] = [];

    for (const [at, machine] of cluster.machines.entries()) {
      deadlines.push(await put(cluster, `during/${at}`, 30 + 10 * at));
      cluster.turnOff(machine, false);
      machine.readsLevel = SEVENTH_LEVEL;
      cluster.start(machine);
      await cluster.untilSettled();
    }
    await cluster.run(1_000);
    await expectExpiry(cluster, "after", await put(cluster, "after", 2));

    for (const [at, deadline] of deadlines.entries())
      await expectExpiry(cluster, `during/${at}`, deadline, SKEW_MS);
  },
);

test("the windows of a rate limiter last at most 1.05 s", async () => {
  const cluster = await Scenario.start();
  const client = cluster.connect();
  const starts: number[] = [];

  while (starts.length < 6) {
    const { value: calls } = await cluster.call(client.add("calls", 1, { ttlSeconds: 1 }));
    if (calls === 1) starts.push(cluster.timeline.now);
    await cluster.run(10);
  }

  const windows = starts.slice(1).map((at, before) => at - (starts[before] ?? 0));
  expect(Math.min(...windows)).toBeGreaterThan(990);
  expect(Math.max(...windows)).toBeLessThan(1_050);
});

test("a key expires although its node restarts with an uncommitted membership change", async () => {
  const cluster = await Scenario.start({ nodes: 1, writeMs: 30 });
  const deadline = await put(cluster, "token", 40);
  await cluster.run(5_000);
  // The node stops before it has stored the commit index.
  await cluster.operate((replica, call) =>
    replica.changeMembership({ kind: "pause-healing" }, call),
  );

  await restartAfter(cluster, 1_000);

  await expectExpiry(cluster, "token", deadline, SKEW_MS);
});

test("keys with different deadlines take no leases", async () => {
  const cluster = await Scenario.start();
  const client = cluster.connect();

  const ttls = Array.from({ length: 500 }, (_, at) => 1_000 * (at + 1));
  await cluster.call(Promise.all(ttls.map((ttl) => client.put(`${ttl}`, "", { ttlSeconds: ttl }))));

  expect(cluster.leader.process?.replica?.leases.counts().leases).toBe(0);
});
