import { expect, test } from "vitest";
import { leaderOf, statusOf } from "../src/cluster-status.ts";
import { Operator } from "../src/faults/operator.ts";
import type { Machine } from "../src/machine/machine.ts";
import { Scenario } from "./scenario.ts";

/** Returns whether the node forces its cluster. After a rejection it starts without the flag. */
async function force(scenario: Scenario, machine: Machine): Promise<boolean> {
  scenario.turnOff(machine, false);
  machine.forcesNewCluster = true;
  scenario.start(machine);
  await scenario.until(() => !machine.forcesNewCluster || statusOf(machine)?.role === "leader");
  return machine.forcesNewCluster;
}

test.for([0, 1])(
  "a member refuses to force a cluster in which %i other nodes are down",
  async (down) => {
    const scenario = await Scenario.start();
    const [machine, other] = scenario.followers;
    if (down > 0) scenario.turnOff(other, false);

    expect(await force(scenario, machine)).toBe(false);
  },
);

test("a flag that stays does not force the cluster again after it has grown", async () => {
  const scenario = await Scenario.start();
  const { leader, followers, machines } = scenario;
  for (const machine of machines) scenario.turnOff(machine, false);
  expect(await force(scenario, leader)).toBe(true);
  for (const machine of followers) scenario.wipe(machine);
  scenario.startAll();
  new Operator(scenario).requestAll(scenario.stream("test"));
  await scenario.until(() => scenario.voters.length === 3);
  await scenario.untilSettled();
  for (const machine of machines) scenario.turnOff(machine, false);

  expect(await force(scenario, leader)).toBe(false);

  await scenario.until(() => statusOf(leader)?.memberId !== undefined);
  await scenario.run(1_000);
  expect(await force(scenario, leader)).toBe(true);
});

test("a recovery raises the revision if the log ends with an alarm that is not applied", async () => {
  const scenario = await Scenario.start();
  const { leader, followers, machines } = scenario;
  const { replica, time } = leader.process ?? {};
  const alarm = { kind: "corrupt", member: 7n } as const;
  // The first proposal of a node opens its session, which needs the quorum.
  await scenario.operate((one, call) =>
    one.propose({ kind: "alarm", action: "deactivate", alarm }, call),
  );
  for (const machine of followers) scenario.pause(machine, 60_000);
  replica
    ?.propose(
      { kind: "alarm", action: "activate", alarm },
      { deadline: (time?.now() ?? 0) + 1_000 },
    )
    .catch(() => undefined);
  await scenario.run(200);
  for (const machine of machines) scenario.turnOff(machine, false);

  await force(scenario, leader);
  await scenario.until(() => leaderOf(machines) === leader);
  await scenario.untilSettled();

  expect(statusOf(leader)?.revision).toBeGreaterThan(1e9);
  expect(statusOf(leader)?.alarms).toEqual([alarm]);
});

test("a corrupted store that a recovery has left out is kept, also after a restart", async () => {
  const scenario = await Scenario.start();
  const { leader: lost, machines } = scenario;
  const [corrupted, survivor] = scenario.followers;
  scenario.turnOff(lost, false);
  scenario.corrupt(corrupted, "the log disappears", (disk) => disk.remove("wal"));
  await scenario.run(20_000);
  const { recovery } = survivor.process?.node ?? {};
  const plan = await scenario.call(Promise.resolve(recovery?.plan([lost.name])));
  recovery?.run([lost.name], plan?.id ?? "").catch(() => undefined);
  await scenario.until(() => survivor.process?.replica?.status().role === "stopped");
  scenario.turnOff(corrupted, false);
  await scenario.until(() => leaderOf(machines) === survivor);
  scenario.turnOff(survivor, false);
  expect(corrupted.rebuild).toBeUndefined();

  for (const machine of [survivor, corrupted]) scenario.start(machine);
  await scenario.until(() => corrupted.rebuild !== undefined);

  expect(corrupted.rebuild).toMatchObject({ isKept: true });
});
