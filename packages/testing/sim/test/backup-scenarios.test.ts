import {
  drillWithoutCluster,
  type History,
  readHistories,
  withRestoredState,
} from "@holdfast/backup";
import { SETTINGS } from "@holdfast/keyspaces";
import { expect, test } from "vitest";
import type { SimulatedBackups } from "../src/backup/simulated-backups.ts";
import type { HeldRequest } from "../src/backup/simulated-target.ts";
import type { Machine } from "../src/machine/machine.ts";
import { Scenario } from "./scenario.ts";

const HOUR_MS = 3_600_000;
const MONTH_MS = 720 * HOUR_MS;
const BACKUP = {
  ...{ isOn: true, snapshotEveryMs: 10_000, retentionMs: HOUR_MS, drillEveryMs: HOUR_MS },
  ...{ latencyMs: 1, faultProbability: 0, lossProbability: 0, disasters: 0, isAppendOnly: false },
};

/** A cluster with a backup, and the true times of its revisions. */
async function start(nodes: number, changes: Partial<typeof BACKUP> = {}) {
  const scenario = await Scenario.start({ nodes, backup: { ...BACKUP, ...changes } });
  const { checker, clocks, target } = scenario.backups as SimulatedBackups;
  const { host } = checker;
  const client = scenario.connect();
  const history = async () => (await scenario.call(readHistories(host.store)))[0] as History;
  await scenario.run(1_000);
  return {
    scenario,
    clocks,
    target,
    history,
    /** Returns the revision, and a time between it and the next one. */
    async write() {
      const { revision } = await scenario.call(client.put("key", "value"));
      await scenario.run(1_000);
      const time = host.wallTime();
      await scenario.run(4_000);
      return { revision, time };
    },
    /** Returns the revision, or the message of the rejection. */
    async restore(time: number) {
      const request = { history: await history(), point: { time, now: host.wallTime() } };
      return scenario
        .call(withRestoredState(host, request, async ({ state }) => state.point.revision))
        .catch((failure: Error) => failure.message);
    },
    async restart(machine: Machine, change: () => void) {
      scenario.turnOff(machine, false);
      change();
      scenario.start(machine);
      await scenario.untilSettled();
    },
  };
}

test.for([-MONTH_MS, MONTH_MS])(
  "a start with a clock that is off by %i ms leaves the times before and after it restorable",
  async (ms) => {
    const { scenario, clocks, write, restore, restart } = await start(1);
    const machine = scenario.leader;
    const good = await write();
    await write();
    await restart(machine, () => clocks.jump(machine, ms));
    const during = await write();
    await write();
    await write();
    await restart(machine, () => clocks.jump(machine, 0));
    const later = await write();
    await write();

    expect(await restore(good.time)).toBe(good.revision);
    expect(await restore(during.time)).toContain("--revision");
    expect(await restore(later.time)).toBe(later.revision);
  },
);

const CASES = [-2 * HOUR_MS, -12_000, 12_000, 2 * HOUR_MS].flatMap((ms) =>
  (["a running node", "a starting node", "one leader of three"] as const).map(
    (who) => [who, ms] as const,
  ),
);

test.for(CASES)(
  "if the clock of %s is off by %i ms, a restore is right or rejected",
  async ([who, ms]) => {
    const { scenario, clocks, write, restore, restart } = await start(
      who.includes("three") ? 3 : 1,
    );
    const first = scenario.leader;
    const setClock = async (errorMs: number) => {
      if (who === "a running node") return clocks.jump(first, errorMs);
      if (who === "a starting node") return restart(first, () => clocks.jump(first, errorMs));
      const next = errorMs === 0 ? first : scenario.followers[0];
      clocks.jump(next, errorMs);
      const id = next.process?.replica?.status().memberId;
      await scenario.operate((replica, call) => replica.transferLeadership(id, call));
    };
    const writes = [await write(), await write()];
    const check = async () => {
      for (const { revision, time } of writes)
        expect(await restore(time)).toBeOneOf([revision, expect.stringContaining("--revision")]);
    };

    await setClock(ms);
    for (let left = 4; left > 0; left--) writes.push(await write());
    await check();
    await setClock(0);
    for (let left = 3; left > 0; left--) writes.push(await write());
    await check();
  },
);

test("snapshots expire by the time that leaders have run, also if each one ends soon", async () => {
  const { scenario, write, history, restart } = await start(1, { retentionMs: 20_000 });
  const { revision } = await write();

  for (let left = 10; left > 0; left--) {
    await restart(scenario.leader, () => undefined);
    await write();
    await write();
  }

  expect((await history()).ranges()[0]?.from.revision).toBeGreaterThan(revision);
});

test("a drill with a date in the future does not put off the next one", async () => {
  const { scenario, clocks, history } = await start(1, { drillEveryMs: 10_000 });
  const drilledAt = async () => (await history()).all("drills").at(-1)?.time ?? 0;
  clocks.jump(scenario.leader, MONTH_MS, 30_000);
  await scenario.run(29_000);
  const ahead = await drilledAt();

  await scenario.run(40_000);

  expect(await drilledAt()).toBeLessThan(ahead - MONTH_MS / 2);
});

test("the plan of a recovery names the later writes of the backup", async () => {
  const { scenario, write } = await start(3);
  const [survivor, other] = scenario.followers;
  const lost = [scenario.leader, other];
  scenario.turnOff(survivor, false);
  const { revision } = await write();
  for (const machine of lost) scenario.turnOff(machine, false);
  scenario.start(survivor);
  await scenario.run(3_000);

  const planning = survivor.process?.node?.recovery.plan(lost.map(({ name }) => name));
  const plan = await scenario.call(Promise.resolve(planning));

  expect(plan?.keyspaces[0]?.problems.join().split(" ")).toEqual(
    expect.arrayContaining(["--revision", `${revision}`, "--prefix", "''"]),
  );
});

test("the plan of a recovery says that the backup has later jobs, which have no revision", async () => {
  const { scenario } = await start(3);
  const [survivor, other] = scenario.followers;
  const lost = [scenario.leader, other];
  scenario.turnOff(survivor, false);
  await scenario.call(scenario.connect().queue("jobs").add(1));
  await scenario.run(5_000);
  for (const machine of lost) scenario.turnOff(machine, false);
  scenario.start(survivor);
  await scenario.run(3_000);

  const planning = survivor.process?.node?.recovery.plan(lost.map(({ name }) => name));
  const plan = await scenario.call(Promise.resolve(planning));

  expect(plan?.keyspaces[0]?.problems).toEqual([expect.stringContaining("changes of jobs")]);
});

/** Three nodes whose target holds the first upload and the first removal of a merged object. */
async function startBeforeMerge() {
  const { scenario, target, write, restore } = await start(3, { snapshotEveryMs: 60_000 });
  const [upload, removal] = [target.hold("write", /\/log\//), target.hold("remove", /\/log\//)];
  const { revision, time } = await write();
  await write();
  await write();
  return {
    ...{ scenario, target, upload, removal },
    transfer: () =>
      scenario.operate((replica, call) => replica.transferLeadership(undefined, call)),
    /** Releases the requests in this order, with enough time for the effects of each. */
    async expectNoLossAfter(...requests: readonly HeldRequest[]) {
      for (const request of requests) {
        request.release();
        await scenario.run(200);
      }
      expect(await restore(time)).toBe(revision);
    },
  };
}

test("no entry is lost if a new leader takes a running merge for a failed one", async () => {
  const { scenario, upload, removal, transfer, expectNoLossAfter } = await startBeforeMerge();
  await scenario.until(() => upload.hasArrived);

  await transfer();
  await scenario.until(() => removal.hasArrived);

  await expectNoLossAfter(upload, removal);
});

test("no entry is lost if a former leader takes a running merge for a failed one", async () => {
  const { scenario, target, upload, removal, transfer, expectNoLossAfter } =
    await startBeforeMerge();
  const list = target.hold("list", /\/$/);
  await scenario.until(() => list.hasArrived);

  await transfer();
  await scenario.until(() => upload.hasArrived);

  await expectNoLossAfter(list, upload, removal);
});

test("the late removal of a failed upload does not delete its repetition", async () => {
  const { scenario, upload, removal, transfer, expectNoLossAfter } = await startBeforeMerge();
  // No merge crosses a leader change, so all later leaders merge the same objects.
  await transfer();
  await scenario.until(() => upload.hasArrived);
  await transfer();
  await scenario.until(() => removal.hasArrived);

  await transfer();
  await scenario.run(5_000);

  await expectNoLossAfter(removal);
});

test("an append-only target loses no object, and its lists omit merged parts", async () => {
  const changes = { isAppendOnly: true, retentionMs: 15_000 };
  const { scenario, target, history, write, restore } = await start(1, changes);
  const writes = [];
  for (let left = 6; left > 0; left--) writes.push(await write(), await write());
  const before = target.names;
  await scenario.run(30_000);

  expect(target.names).toEqual(expect.arrayContaining([...before]));
  const stored = target.names.filter((name) => name.includes("/recent/"));
  expect((await history()).all("recent").length).toBeLessThan(stored.length / 2);
  for (const { revision, time } of writes) expect(await restore(time)).toBe(revision);
  expect(scenario.leader.process?.node?.replicas.default?.backup?.health().isFailing).toBe(false);
});

test("an idle cluster adds one record every five minutes to an append-only target", async () => {
  const changes = { isAppendOnly: true, snapshotEveryMs: 24 * HOUR_MS, drillEveryMs: 24 * HOUR_MS };
  const { scenario, clocks, target, write, restart } = await start(1, changes);
  await write();
  await write();
  const machine = scenario.leader;
  await restart(machine, () => clocks.jump(machine, MONTH_MS));
  await scenario.run(70_000);
  clocks.jump(machine, 0);
  await scenario.run(900_000);
  const before = target.names;

  await scenario.run(600_000);

  const added = target.names.filter((name) => !before.includes(name));
  expect(added.map((name) => name.split("/")[1])).toEqual(["ages", "ages"]);
});

test("a failed merge in an append-only target does not hide its parts", async () => {
  const changes = { isAppendOnly: true, snapshotEveryMs: 60_000 };
  const { scenario, target, write, restore, restart } = await start(1, changes);
  const upload = target.hold("write", /\/log\//);
  const writes = [await write(), await write(), await write()];
  await scenario.until(() => upload.hasArrived);

  await restart(scenario.leader, () => undefined);
  for (let left = 8; left > 0; left--) writes.push(await write());

  for (const { revision, time } of writes) expect(await restore(time)).toBe(revision);
});

test("the records that a lifecycle rule deletes from an append-only target come back", async () => {
  const { scenario, target } = await start(3, { isAppendOnly: true });
  const settings = SETTINGS.parse({ name: "shop", replicas: 3 });
  await scenario.operate(async (_, call) =>
    scenario.leader.process?.node?.keyspaces.create(settings, call),
  );
  await scenario.run(5_000);
  const records = () => target.names.filter((name) => /^inventories|(origin|settings)$/.test(name));
  target.lose(records());

  await scenario.run(15_000);

  const kinds = records().map((name) => /inventories|origin|settings/.exec(name)?.[0]);
  expect(kinds.toSorted()).toEqual(["inventories", "origin", "origin", "settings"]);
});

test("the origin in an append-only target is rewritten before a lifecycle rule deletes it", async () => {
  const { scenario, target } = await start(1, { isAppendOnly: true });
  await scenario.run(5_000);
  const rewrite = target.hold("write", /origin$/);

  await scenario.run(1.5 * BACKUP.snapshotEveryMs);

  expect(rewrite.hasArrived).toBe(true);
});

test("the leader replaces a corrupted merged object in an append-only target", async () => {
  const { scenario, target, history, write, restore } = await start(1, { isAppendOnly: true });
  const { host } = (scenario.backups as SimulatedBackups).checker;
  const drill = async () => scenario.call(drillWithoutCluster(host, await history()));
  const merged = () => target.names.findLast((name) => name.includes("/log/"));
  const writes = [await write()];
  while (merged() === undefined) writes.push(await write());
  await scenario.run(4_000);
  target.corrupt(merged() as string);
  await expect(drill()).rejects.toMatchObject({ file: merged() });

  for (let left = 4; left > 0; left--) writes.push(await write());

  expect(await drill()).toBe(writes.at(-1)?.revision);
  for (const { revision, time } of writes) expect(await restore(time)).toBe(revision);
});
