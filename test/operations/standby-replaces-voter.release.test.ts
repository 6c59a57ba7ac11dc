import { eventually, type NodeProcess } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { sharedCluster, untilAllCaughtUp } from "../support/shared-cluster.ts";
import { members, operate, voterNames } from "./operator.ts";

const DEAD_AFTER_MS = 3_000;
const REPLACED_WITHIN_MS = 30_000;
const cluster = sharedCluster({
  nodes: 5,
  // n1 has the smallest name, so it forms the cluster.
  roles: { n1: "standby", n5: "read-replica" },
  zones: ["b", "a", "b", "c", "a"],
  leaderZone: "c",
  electionTimeoutMs: 500,
  heartbeatMs: 100,
  healing: { deadAfterMs: DEAD_AFTER_MS },
});

/** Waits until the leader explains a decision about the node. */
async function decisionAbout({ id }: NodeProcess): Promise<string> {
  const find = async () =>
    (await operate(cluster(), "cluster", "heal", "explain"))
      .split("\n")
      .find((line) => line.includes(id));
  return (await eventually(find, { within: REPLACED_WITHIN_MS })).replace(id, "NODE");
}

test("the leadership moves to the leader zone", async () => {
  const isInZone = async (): Promise<boolean> => (await cluster().leader()).id === "n4";
  await eventually(isInZone, { within: 30_000, what: "the only voter of zone c leads" });
});

test("a standby replaces a killed voter, which returns as a standby, and a read replica does not", async () => {
  expect(await voterNames(cluster())).toEqual(["n2", "n3", "n4"]);
  expect(await operate(cluster(), "status")).toMatch(/ b +standby /);
  expect(await members(cluster())).toContainEqual(
    expect.objectContaining({ name: "n5", isReadReplica: true }),
  );
  await using store = await cluster().connect();
  await store.put("kept", "before");
  const leader = await cluster().leader();
  const killed = cluster().nodes.find((node) => node !== leader && node.id !== "n1") as NodeProcess;

  await operate(cluster(), "cluster", "heal", "pause");
  await killed.kill();
  expect(await decisionAbout(killed)).toMatchInlineSnapshot(
    `"NODE is not being replaced: healing is paused"`,
  );
  await operate(cluster(), "cluster", "heal", "resume");
  const isReplaced = async (): Promise<boolean> =>
    !(await voterNames(cluster())).includes(killed.id);
  await eventually(isReplaced, { within: REPLACED_WITHIN_MS, what: `${killed.id} is replaced` });

  const others = ["n1", "n2", "n3", "n4"].filter((id) => id !== killed.id);
  expect(await voterNames(cluster())).toEqual(others);
  await killed.start();
  await untilAllCaughtUp(cluster());
  await expect
    .poll(() => members(cluster()))
    .toContainEqual(
      expect.objectContaining({ name: killed.id, isLearner: true, isConnected: true }),
    );
  expect((await store.get("kept"))?.text()).toBe("before");
});
