import { eventually } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { holdfast, RunningCommand } from "../support/run-command.ts";
import { repair, sharedCluster } from "../support/shared-cluster.ts";

const cluster = sharedCluster();

test("a surviving node explains the end of the leader, and the leader's own events remain", async () => {
  const leader = await cluster().leader();
  const [other] = cluster().others(leader);
  const endpoints = ["--endpoints", other?.client ?? ""];
  await using follow = new RunningCommand([...endpoints, "events", "--follow"]);
  await follow.prints(new RegExp(`${leader.id} +leader +became the leader`));

  await leader.kill();

  const cause = `former leader ${leader.id}\\): the leader's process has exited`;
  await follow.prints(new RegExp(`election +started an election \\(term \\d+, ${cause}`), {
    within: 15_000,
  });
  const ofLeader = await holdfast([...endpoints, "events", "--node", leader.id, "--json"]);
  const kinds = ofLeader.stdout
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line).kind);
  expect(kinds).toEqual(expect.arrayContaining(["start", "election", "leader"]));

  await repair(cluster());
  await follow.prints(new RegExp(`${leader.id} +crash +unclean shutdown`));
});

test("the leader records membership changes", async () => {
  const { client } = await cluster().leader();
  const run = (...args: readonly string[]) => holdfast(["--endpoints", client, ...args]);
  await run("heal", "pause");
  await run("heal", "resume");

  await eventually(async () => {
    const { stdout } = await run("events", "--since", "5m");
    expect(stdout).toMatch(/healing +healing is paused\n.*healing +healing is resumed/s);
    return true;
  });
  expect((await run("events", "--since", "2099-01-01")).stderr).toBe("no events\n");
  expect((await run("events", "--since", "2")).stderr).toContain("--since expects a duration");
  expect(await run("events", "--since", "soon")).toMatchObject({
    code: 1,
    stderr: expect.stringContaining("--since expects a duration such as 30m"),
  });
});
