import { expect, test } from "vitest";
import { hasEmptyStore, statusOf } from "../src/cluster-status.ts";
import type { Machine } from "../src/machine/machine.ts";
import { Scenario } from "./scenario.ts";

test("a wiped node rejoins, and the cluster then survives the loss of another node", async () => {
  const cluster = await Scenario.start();
  const client = cluster.connect();
  await cluster.call(client.put("kept", "before"));
  const [wiped, other] = cluster.followers;
  const formerId = statusOf(wiped)?.memberId;

  cluster.wipe(wiped);
  await cluster.until(() => cluster.voters.includes(wiped));
  await cluster.untilSettled();
  cluster.turnOff(other, true);

  expect(statusOf(wiped)?.memberId).not.toBe(formerId);
  expect(await cluster.call(client.put("after", "1"))).toMatchObject({ revision: 3 });
  expect((await cluster.call(client.get("kept")))?.text()).toBe("before");
});

test("two wiped nodes create no cluster, whether the third runs, is down or restarts", async () => {
  const cluster = await Scenario.start();
  // The uninitialized node with the lowest name would create the cluster.
  const [first, survivor, third] = cluster.machines as [Machine, Machine, Machine];
  await cluster.call(cluster.connect().put("kept", "by the survivor"));
  await cluster.untilSettled();

  for (const machine of [first, third]) cluster.wipe(machine);
  for (let restart = 0; restart < 3; restart++) {
    await cluster.run(10_000);
    cluster.turnOff(survivor, false);
    await cluster.run(10_000);
    cluster.start(survivor);
  }
  await cluster.run(10_000);

  expect([first, third].map(hasEmptyStore)).toEqual([true, true]);
  expect(statusOf(survivor)?.revision).toBe(2);
});

test("a standby replaces a dead voter unless healing is paused, and the voter returns as a standby", async () => {
  const deadAfterMs = 30_000;
  const cluster = await Scenario.start({ standbys: 1, deadAfterMs });
  const [dead] = cluster.followers;
  const standby = cluster.machines[3] as Machine;
  await cluster.operate((replica, call) =>
    replica.changeMembership({ kind: "pause-healing" }, call),
  );

  cluster.turnOff(dead, true);
  await cluster.run(3 * deadAfterMs);
  expect(cluster.voters).toContain(dead);
  await cluster.operate((replica, call) =>
    replica.changeMembership({ kind: "resume-healing" }, call),
  );
  await cluster.until(() => !cluster.voters.includes(dead));
  cluster.start(dead);
  await cluster.untilSettled();

  expect(cluster.voters).toContain(standby);
  expect(cluster.voters).toHaveLength(3);
  expect(statusOf(dead)?.membership.learners).toEqual([statusOf(dead)?.memberId]);
});

test("a member that was down follows a leader that was added in the meantime", async () => {
  // Four nodes, because a member can only be added while enough members run.
  const cluster = await Scenario.start({ nodes: 4, spares: 1 });
  const [away] = cluster.followers;
  const added = cluster.machines[4] as Machine;
  const { name, peerAddress } = added;
  cluster.turnOff(away, false);
  await cluster.operate((replica, call) =>
    replica.changeMembership(
      { kind: "add", name, peerAddress, clientAddress: "", learner: false },
      call,
    ),
  );
  await cluster.until(() => cluster.voters.includes(added));
  await cluster.run(1000);
  const addedId = statusOf(added)?.memberId;
  await cluster.operate((replica, call) => replica.transferLeadership(addedId, call));

  cluster.start(away);

  await cluster.until(() => statusOf(away)?.leader !== undefined);
  expect(statusOf(away)?.leader).toBe(addedId);
});

test("nodes that have all moved elect a leader, and record their new addresses", async () => {
  const cluster = await Scenario.start();
  await cluster.call(cluster.connect().put("kept", "before"));
  const addresses = cluster.machines.map(({ name }) => `${name}:9999`);

  cluster.move(new Map(cluster.machines.map((machine, at) => [machine, addresses[at] ?? ""])));

  await cluster.untilSettled();
  const recorded = () =>
    statusOf(cluster.leader)?.membership.profiles.map((one) => one.peerAddress);
  await cluster.until(() => String(recorded()?.sort()) === String(addresses));
  expect((await cluster.call(cluster.connect().get("kept")))?.text()).toBe("before");
});
